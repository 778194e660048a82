# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared by all tests: fixture ``lab`` is the running lab in the directory RESILIENCE_LAB, by default ``.lab``."""

from __future__ import annotations

import os
import sys
import typing as t
from pathlib import Path

import pytest

if t.TYPE_CHECKING:
    from lab_hosts import Lab

TOP = Path(__file__).resolve().parents[1]
# testinfra starts ansible-inventory by its bare name.
os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--unproven", action="store_true", help="leave out tests with a recorded pass on this product")


def pytest_configure(config: pytest.Config) -> None:
    """`make acceptance` names the file for its verdicts. Workers report to the main process, which alone writes."""
    if (path := os.environ.get("RESILIENCE_VERDICTS")) and not hasattr(config, "workerinput"):
        import verdicts
        from saved_lab import product

        config.pluginmanager.register(verdicts.Verdicts(Path(path), verdicts.commit(TOP), product))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if config.getoption("unproven"):
        import verdicts

        items[:] = verdicts.unproven(items, verdicts.of_checkout())
    # Reports name the reported cases that a test repeats.
    for item in items:
        if cases := [case for mark in item.iter_markers("reported") for case in mark.args]:
            item.user_properties.append(("reported", " ".join(cases)))


@pytest.fixture(scope="session")
def lab() -> Lab:
    # Unit tests do without testinfra.
    from lab_hosts import Lab

    directory = Path(os.environ.get("RESILIENCE_LAB", TOP / ".lab"))
    if not (directory / "inventory.yml").exists():
        pytest.exit(f"No lab is up: {directory}/inventory.yml does not exist. Next: make site", returncode=2)
    return Lab(directory)
