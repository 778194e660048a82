# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw the steps of a round from a seed. Pure.

A step is written as ``+5 off primary``: five seconds after the previous step has begun, switch the primary's host off.
Targets are the roles before the first fault. Each step is possible in every state, so any part of a round is a round.
"""

from __future__ import annotations

import random
import typing as t

MEMBERS = ("primary", "near", "far")
HOSTS = (*MEMBERS, "repository", "store", "observer")
#: Clients that stay until the faults end.
CLIENTS = ("migration", "bulk_load", "report", "consumer", "open_transaction")
#: With their weights.
OPERATIONS = {
    "switchover": 14, "restore": 10, "restore_table": 3, "failback": 3, "rejoin": 2, "backup": 2, "failover": 2,
    "configure": 2, "verify": 1, "restore_commit": 1, "site": 1, "rotate_certificates": 1, "rotate_passwords": 1,
    "rotate_repository_key": 2,
}  # fmt: skip
TABLES = ("item", "purchase", "reading")
#: A restore goes back this many rounds before the beginning of its own.
ARGUMENTS = {"restore": ("0", "1", "1", "2"), "restore_table": TABLES, "configure": ("reload", "restart")}
#: How a fault ends.
ENDS = {"off": "on", "freeze": "thaw", "cut": "heal", "part": "heal", "fill": "free"}
PAUSES = (0, 0, 1, 3, 6, 10, 15, 25)


class Step(t.NamedTuple):
    after: int
    verb: str
    targets: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join([*([f"+{self.after}"] if self.after else []), self.verb, *self.targets])


def written(steps: t.Iterable[Step]) -> str:
    return "; ".join(map(str, steps))


def parsed(text: str) -> list[Step]:
    """The inverse of :func:`written`."""
    steps = []
    for words in filter(None, map(str.split, text.split(";"))):
        after = int(words.pop(0)) if words[0].startswith("+") else 0
        steps.append(Step(after, words[0], tuple(words[1:])))
    return steps


def counts(step: Step) -> bool:
    """Whether it is a fault, an operation or a mistake."""
    return step.verb not in ("client", "delay", "wait", *ENDS.values())


def drawn(seed: int, number: int) -> list[Step]:
    """A round: clients, planned work, then two or three episodes. Nobody repairs the cluster between the episodes."""
    dice = random.Random(f"{seed}/{number}")
    steps = [Step(0, "delay")] if dice.random() < 0.25 else []
    steps += [Step(0, "client", (name,)) for name in CLIENTS if dice.random() < 0.65]
    for episode, chance in ((mistake, 0.5), (planned, 1), (planned, 0.5), (lost_disk, 0.15)):
        steps += episode(dice) if dice.random() < chance else []
    for episode in dice.sample([lost_primary, lost_primary, operation, fault, fault, blackout], dice.randint(2, 3)):
        steps += episode(dice)
    # The judge follows one restore in each round.
    restores = [place for place, step in enumerate(steps) if step.verb == "restore"]
    return [step for place, step in enumerate(steps) if place not in restores[1:]]


def fault(dice: random.Random) -> list[Step]:
    verb = dice.choice(["off", "off", "freeze", "freeze", "cut", "part", "crash", "fill"])
    targets = tuple(dice.sample(MEMBERS if verb == "crash" else HOSTS, 2 if verb == "part" else 1))
    verbs = [verb, ENDS[verb]] if verb in ENDS and dice.random() < 0.4 else [verb]
    return [Step(dice.choice(PAUSES), one, targets) for one in verbs]


def lost_primary(dice: random.Random) -> list[Step]:
    verb = dice.choice(["off", "off", "off", "off", "cut", "cut", "freeze", "crash", "fill"])
    target = "region" if verb in ("off", "cut") and dice.random() < 0.3 else "primary"
    answer = [Step(dice.choice(PAUSES), "advice")] if dice.random() < 0.3 else operation(dice, "failover")
    aftershock = blackout(dice) if dice.random() < 0.4 else []
    return [Step(dice.choice(PAUSES), verb, (target,)), *answer, *aftershock]


def planned(dice: random.Random) -> list[Step]:
    """An operation on a cluster whose members are healthy."""
    steps = [operation(dice)[0]._replace(after=dice.choice(PAUSES[4:7])), Step(0, "wait")]
    return [Step(0, "freeze", ("store",)), *steps, Step(0, "thaw", ("store",))] if dice.random() < 0.3 else steps


def operation(dice: random.Random, name: str = "") -> list[Step]:
    """The operation ends, is killed, or still runs when the next episode begins."""
    verb = name or dice.choices(list(OPERATIONS), list(OPERATIONS.values()))[0]
    begin = Step(dice.choice(PAUSES[:4]), verb, (dice.choice(ARGUMENTS[verb]),) if verb in ARGUMENTS else ())
    return [begin, *dice.choice([[Step(0, "wait")]] * 2 + [[Step(dice.randint(3, 30), "cancel")], []])]


def blackout(dice: random.Random) -> list[Step]:
    """The order of the members matters most, and the first one is alone for a while."""
    first = dice.choice(["primary", *MEMBERS])
    others = dice.sample([host for host in HOSTS if host != first], dice.randint(1, 4))
    boots = [Step(0, "on", (first,)), Step(dice.choice([0, 15, 40]), "on", (others[0],))]
    boots += [Step(dice.choice(PAUSES[:5]), "on", (host,)) for host in others[1:]]
    return [Step(dice.choice(PAUSES), "off", HOSTS), *boots]


def lost_disk(dice: random.Random) -> list[Step]:
    """At most one disk is lost, before any failover has reduced the number of copies."""
    return [Step(dice.choice(PAUSES[3:]), dice.choice(["wipe", "old_disk"]), (dice.choice(MEMBERS),))]


def mistake(dice: random.Random) -> list[Step]:
    return [Step(0, "mistake", (dice.choice(["item", "reading"]),))]


def shortest(steps: list[Step], shows: t.Callable[[list[Step]], bool]) -> list[Step]:
    """Leave out each step that the finding does not need. The next step inherits its pause."""
    for place in reversed(range(len(steps))):
        rest = [step._replace(after=step.after + steps[place].after) for step in steps[place + 1 : place + 2]]
        shorter = [*steps[:place], *rest, *steps[place + 2 :]]
        if shorter and shows(shorter):
            steps = shorter
    return steps
