# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of `make acceptance`. Every test in this folder gets the marker ``acceptance``.

The fixture ``lab`` creates one lab for the tests of each file, or uses the lab in RESILIENCE_LAB:

    RESILIENCE_LAB=.lab .venv/bin/pytest tests/acceptance -k plans

After a failed test, this lab is repaired before the next test. ``fresh_lab`` is a new lab for one test. Both start
from a saved copy (saved_lab.py).
"""

from __future__ import annotations

import contextlib
import fcntl
import functools
import os
import typing as t
from pathlib import Path

import following
import pytest
from lab_hosts import Lab
from labs import FOLDER, FRESH, FRESH_PATRONI, LAB, own_lab
from rounds import Bench
from saved_lab import SavedLab
from small_site import build

HERE = Path(__file__).parent
#: The file of the last failed test.
FAILED = pytest.StashKey[Path | None]()


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if HERE in item.path.parents:
            item.add_marker(pytest.mark.acceptance)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> object:
    report = yield
    if report.failed:
        item.session.stash[FAILED] = item.path
    return report


@functools.cache
def claim(name: str) -> None:
    """Keep this name until the tests end. Tests of a second checkout would remove the lab in the middle of a test."""
    lock = os.open(f"/run/lock/fraiseql-resilience-lab-{name}", os.O_RDONLY | os.O_CREAT, 0o644)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        pytest.exit(f"Other tests use the lab {name}. Nothing was changed. Next: wait for them, and run this again")


def created(lab: dict[str, t.Any]) -> t.Iterator[Lab]:
    if given := os.environ.get("RESILIENCE_LAB"):
        yield Lab(Path(given))
        return
    claim(lab["lab_name"])
    saved = SavedLab.of(lab)
    try:
        saved.ensure()
        yield saved.restore()
    finally:
        saved.remove_lab()


@pytest.fixture(scope="module")
def lab() -> t.Iterator[Lab]:
    yield from created(LAB)


@pytest.fixture
def fresh_lab() -> t.Iterator[Lab]:
    """A lab that the test may leave broken."""
    yield from created(FRESH)


@pytest.fixture
def fresh_patroni_lab() -> t.Iterator[Lab]:
    """The same with the engine Patroni."""
    yield from created(FRESH_PATRONI)


@pytest.fixture(scope="module")
def plain_lab() -> t.Iterator[Lab]:
    """The same lab for the tests of one file, which must leave it healthy."""
    yield from created(FRESH)


@pytest.fixture(scope="module")
def application_lab() -> t.Iterator[Lab]:
    """A lab with the application. A lab in RESILIENCE_LAB needs ``lab_application`` for these tests."""
    yield from created(own_lab("application", 176, lab_monitoring=True, lab_application=True))


@pytest.fixture(scope="module")
def patroni_lab() -> t.Iterator[Lab]:
    """A lab with the engine Patroni for the tests of one file, which must leave it healthy."""
    for lab in created(FRESH_PATRONI):
        # The lab's inventory names the engine only with the fast failover.
        (lab.directory / "group_vars/all/engine.yml").write_text("resilience_ha_engine: patroni\n", encoding="utf-8")
        yield lab


@pytest.fixture(scope="session")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The collection's tarball."""
    return build(tmp_path_factory.mktemp("built"))


@pytest.fixture
def bench(lab: Lab) -> Bench:
    """Runs playbooks on the lab. Their logs and evidence stay in ``FOLDER``."""
    (FOLDER / "evidence").mkdir(parents=True, exist_ok=True)
    return Bench(lab, FOLDER, runs=len(list(FOLDER.glob("*.log"))))


@pytest.fixture(autouse=True)
def repaired(request: pytest.FixtureRequest) -> None:
    """Repair the lab after a failed test, so that the next test starts with a healthy one."""
    if "lab" in request.fixturenames and request.session.stash.get(FAILED, None) == request.path:
        bench: Bench = request.getfixturevalue("bench")
        bench.play("lab_up")
        scene = following.Scene(bench.lab, FOLDER, contextlib.ExitStack(), {})
        # If this does not help, the next playbook fails.
        with contextlib.suppress(AssertionError):
            following.follow(scene, following.command(scene, following.play("rejoin")))
        bench.play("site")
        request.session.stash[FAILED] = None
