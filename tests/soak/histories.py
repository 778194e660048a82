# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw the steps of a round from a seed. Pure.

A step is written as ``+5 off primary``: five seconds after the previous step has begun, switch the primary's host off.
Targets are the roles before the first fault. Each step is possible in every state, so any part of a round is a round.
"""

from __future__ import annotations

import functools
import itertools
import operator
import random
import re
import typing as t

MEMBERS = ("primary", "near", "far")
HOSTS = (*MEMBERS, "repository", "store", "observer")
#: Clients that stay until the faults end, and the chance of each.
CLIENTS = {"migration": 0.8, "bulk_load": 0.6, "consumer": 0.8}
#: The same for clients that can make a switchover refuse.
BLOCKERS = {"report": 0.8, "open_transaction": 0.25}
#: With their weights.
OPERATIONS = {
    "switchover": 6, "restore": 4, "restore_table": 3, "failback": 3, "rejoin": 2, "backup": 2, "failover": 2,
    "configure": 3, "verify": 1, "restore_commit": 2, "site": 1, "rotate_certificates": 2, "rotate_passwords": 2,
    "rotate_repository_key": 6,
}  # fmt: skip
TABLES = ("item", "purchase", "reading")
#: A restore goes back this many rounds before the beginning of its own.
ARGUMENTS = {"restore": ("0", "1", "2"), "restore_table": TABLES, "configure": ("reload", "restart")}
#: One deck of episodes lasts this many rounds. With dice alone, hours could pass without a failover.
ROUNDS = 3
#: How a fault ends.
ENDS = {"off": "on", "freeze": "thaw", "cut": "heal", "part": "heal", "fill": "free"}
ROLES = (*HOSTS, "region")
#: The steps that only a cluster with the fast failover has, and the choices for their targets.
OF_FAST_FAILOVER: dict[str, list[t.Collection[str]]] = {
    "hang_agent": [], "free_agent": [], "kill_at": [("claimed", "fenced", "released")],
}  # fmt: skip
#: For each verb, the choices for each of its targets.
TARGETS: dict[str, list[t.Collection[str]]] = {
    **{verb: [ARGUMENTS[verb]] if verb in ARGUMENTS else [] for verb in OPERATIONS},
    **{verb: [] for verb in ("advice", "cancel", "delay", "wait")},
    **{verb: [MEMBERS] for verb in ("crash", "old_disk", "wipe")},
    **OF_FAST_FAILOVER,
    "part": [HOSTS, HOSTS],
    "client": [[*CLIENTS, *BLOCKERS]],
    "mistake": [TABLES],
}
#: These verbs take one or more roles.
OF_ANY_HOSTS = ("off", "on", "freeze", "thaw", "cut", "heal", "fill", "free")
PAUSES = (0, 0, 1, 3, 6, 10, 15, 25)
STORM_FAULTS, STORM_SECONDS = 12, 75


class Step(t.NamedTuple):
    after: int
    verb: str
    targets: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join([*([f"+{self.after}"] if self.after else []), self.verb, *self.targets])


WAIT = Step(0, "wait")


def written(steps: t.Iterable[Step]) -> str:
    return "; ".join(map(str, steps))


def parsed(text: str) -> list[Step]:
    """The inverse of :func:`written`.

    :raises ValueError: a step cannot be played.
    """
    steps = []
    for words in filter(None, map(str.split, text.split(";"))):
        after = int(words.pop(0)) if words[1:] and re.fullmatch(r"\+\d+", words[0]) else 0
        steps.append(checked(Step(after, words[0], tuple(words[1:]))))
    return steps


def checked(step: Step) -> Step:
    wanted = [ROLES] * max(1, len(step.targets)) if step.verb in OF_ANY_HOSTS else TARGETS.get(step.verb)
    if wanted is None:
        raise ValueError(f"'{step}' has no verb. Possible: {', '.join(sorted([*TARGETS, *OF_ANY_HOSTS]))}")
    if len(wanted) != len(step.targets) or not all(map(operator.contains, wanted, step.targets)):
        form = " ".join([step.verb, *("|".join(choices) for choices in wanted)])
        raise ValueError(f"'{step}' must have the form '{form}'")
    return step


def drawn(seed: int, number: int, *, fast_failover: bool = False) -> list[Step]:
    """Round ``number``, from 1: clients, planned work, then trouble. Nobody repairs the cluster between episodes."""
    deck, place = divmod(number - 1, ROUNDS)
    dice = random.Random(f"{seed}/{deck}")
    # Each pile has one episode for each round of the deck.
    shuffled = functools.partial(dice.sample, k=ROUNDS)
    piles = [
        shuffled(planned_work(dice)),
        restores(dice),
        shuffled([[Step(0, "mistake", ("item",))], [Step(0, "mistake", ("reading",))], []]),
        shuffled([lost_disk(dice), [], []]),
        shuffled(trouble(dice)),
        shuffled(more_trouble(dice)),
    ]
    if fast_failover:
        # Before other faults, after which the service may not act. It is drawn last, so other piles stay the same.
        piles.insert(3, shuffled(temptations(dice)))
    own = random.Random(f"{seed}/{deck}/{place}")
    steps = [Step(0, "delay")] if own.random() < 0.25 else []
    steps += clients(own, CLIENTS) + [step for pile in piles for step in pile[place]]
    # The judge follows one restore in each round.
    surplus = [index for index, step in enumerate(steps) if step.verb == "restore"][1:]
    return [step for index, step in enumerate(steps) if index not in surplus]


def clients(dice: random.Random, chances: t.Mapping[str, float]) -> list[Step]:
    return [Step(0, "client", (name,)) for name, chance in chances.items() if dice.random() < chance]


def planned_work(dice: random.Random) -> list[list[Step]]:
    """A refused switchover tests little, so only one of the three meets the blockers."""
    switchover = functools.partial(planned, dice, Step(0, "switchover"))
    other = planned(dice, operation(dice)[0], store_hangs=dice.random() < 0.2)
    return [
        [*clients(dice, BLOCKERS), *other, *switchover(store_hangs=False)],
        *([*switchover(store_hangs=hangs), *clients(dice, BLOCKERS)] for hangs in (False, True)),
    ]


def restores(dice: random.Random) -> list[list[Step]]:
    """For each round, its restore. The second one regrets the first, and returns to the history that it has left."""
    first, second = sorted(dice.sample(range(ROUNDS), 2))
    back = {first: 1, second: second - first}
    return [
        planned(dice, Step(0, "restore", (str(back[place]),)), store_hangs=dice.random() < 0.15)
        if place in back
        else []
        for place in range(ROUNDS)
    ]


def trouble(dice: random.Random) -> list[list[Step]]:
    replaced = [Step(dice.choice(PAUSES), dice.choice(["off", "cut"]), ("primary",)), Step(0, "failover"), WAIT]
    return [
        [*replaced, *blackout(dice, "primary")],
        [*storm(dice), *fault(dice), *lost_primary(dice)],
        [*storm(dice), *blackout(dice, dice.choice(MEMBERS))],
    ]


def more_trouble(dice: random.Random) -> list[list[Step]]:
    return [[*fault(dice), *operation(dice)], [*operation(dice), *fault(dice)], [*lost_primary(dice), *fault(dice)]]


def temptations(dice: random.Random) -> list[list[Step]]:
    """Try to make the fast failover fence a primary that serves, or promote a member beside it."""
    harmless = (
        "+10 freeze primary; +5 thaw primary; +5 part observer primary; +1 part store primary;"
        " +6 heal primary observer store"
    )
    late = f"+10 hang_agent; cut primary; +{dice.randint(4, 8)} heal primary; +{dice.choice([0, 3, 35])} free_agent"
    killed = f"+10 kill_at {dice.choice([*OF_FAST_FAILOVER['kill_at'][0]])}; +2 cut primary; +35 on primary"
    return [parsed(text) for text in (harmless, late, f"{killed}; heal primary")]


def fault(dice: random.Random) -> list[Step]:
    verb = dice.choice(["off", "off", "freeze", "freeze", "cut", "part", "crash", "fill"])
    targets = tuple(dice.sample(MEMBERS if verb == "crash" else HOSTS, 2 if verb == "part" else 1))
    verbs = [verb, ENDS[verb]] if verb in ENDS and dice.random() < 0.4 else [verb]
    return [Step(dice.choice(PAUSES), one, targets) for one in verbs]


def storm(dice: random.Random) -> list[Step]:
    """Short faults that overlap, while operations run and the operator follows the advice."""
    timed = [(dice.randrange(STORM_SECONDS), one) for one in (operation(dice)[0], Step(0, "advice"))]
    for _one in range(STORM_FAULTS):
        second, begin = dice.randrange(STORM_SECONDS), fault(dice)[0]
        timed.append((second, begin))
        if begin.verb in ENDS:
            timed.append((second + dice.choice(PAUSES[2:]), begin._replace(verb=ENDS[begin.verb])))
    pairs = itertools.pairwise([(0, WAIT), *sorted(timed)])
    return [step._replace(after=second - before) for (before, _earlier), (second, step) in pairs]


def lost_primary(dice: random.Random) -> list[Step]:
    verb = dice.choice(["off", "off", "cut", "cut", "freeze", "crash", "fill"])
    target = "region" if verb in ("off", "cut") and dice.random() < 0.6 else "primary"
    answer = [Step(dice.choice(PAUSES), "advice")] if dice.random() < 0.4 else operation(dice, "failover")
    return [Step(dice.choice(PAUSES), verb, (target,)), *answer]


def planned(dice: random.Random, begin: Step, *, store_hangs: bool) -> list[Step]:
    """An operation on a cluster whose members are healthy."""
    steps = [begin._replace(after=dice.choice(PAUSES[4:7])), WAIT]
    return [Step(0, "freeze", ("store",)), *steps, Step(0, "thaw", ("store",))] if store_hangs else steps


def operation(dice: random.Random, name: str = "") -> list[Step]:
    """The operation ends, is killed, or still runs when the next episode begins."""
    verb = name or dice.choices(list(OPERATIONS), list(OPERATIONS.values()))[0]
    begin = Step(dice.choice(PAUSES[:4]), verb, (dice.choice(ARGUMENTS[verb]),) if verb in ARGUMENTS else ())
    return [begin, *dice.choice([[WAIT], [Step(dice.randint(3, 30), "cancel")], []])]


def blackout(dice: random.Random, first: str) -> list[Step]:
    """The order of the members matters most, and the first one is alone for a while."""
    others = dice.sample([host for host in HOSTS if host != first], dice.randint(1, 4))
    boots = [Step(0, "on", (first,)), Step(dice.choice([15, 40, 40]), "on", (others[0],))]
    boots += [Step(dice.choice(PAUSES[:5]), "on", (host,)) for host in others[1:]]
    return [Step(dice.choice(PAUSES), "off", HOSTS), *boots]


def lost_disk(dice: random.Random) -> list[Step]:
    """At most one disk is lost, before any failover has reduced the number of copies."""
    return [Step(dice.choice(PAUSES[3:]), dice.choice(["wipe", "old_disk"]), (dice.choice(MEMBERS),))]


def shortest(steps: list[Step], shows: t.Callable[[list[Step]], bool]) -> list[Step]:
    """Leave out each step that the finding does not need. The next step inherits its pause."""
    for place in reversed(range(len(steps))):
        rest = [step._replace(after=step.after + steps[place].after) for step in steps[place + 1 : place + 2]]
        shorter = [*steps[:place], *rest, *steps[place + 2 :]]
        if shorter and shows(shorter):
            steps = shorter
    return steps
