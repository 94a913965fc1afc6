"""Tests that the simulator finds each planted bug with a seed that passes without the bug."""

from functools import cache
from itertools import chain
from typing import Any

import pytest

from kafkalab.simulator.run import RunSettings, run_seed
from tests.support.thorough import thorough
from tests.unit.simulator.planted import BUGS, SHORT, PlantedBug, findings, planted
from tests.unit.simulator.planted_groups import GROUP_BUGS
from tests.unit.simulator.planted_shares import SHARE_BUGS
from tests.unit.simulator.planted_transactions import TRANSACTION_BUGS
from tests.unit.simulator.planted_zookeeper import ZOOKEEPER_BUGS

pytestmark = pytest.mark.usefixtures("quiet_nodes")

ALL_BUGS = (*BUGS, *TRANSACTION_BUGS, *GROUP_BUGS, *SHARE_BUGS, *ZOOKEEPER_BUGS)
SEEDS_MAX = 40
"""After an engine change, the recorded seed may no longer expose the bug. In that case, up to this many other seeds are tried."""


class _Settings:
    """Hashable settings, for the cache."""

    def __init__(self, settings: RunSettings) -> None:
        self.settings = settings

    def __hash__(self) -> int:
        return hash(repr(self.settings))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Settings) and other.settings == self.settings


@cache
def _detail_without_bugs(seed: int, settings: _Settings) -> str:
    """Run a seed without planted bugs. Returns the failure description, or an empty string if the run passes."""
    return run_seed(seed, settings.settings).detail


def _case(bug: PlantedBug) -> Any:
    """The usual run covers only the bugs that one particular seed exposes, so that a single bug-free baseline run is enough."""
    name = bug.name.replace(" ", "-")
    is_cheap = (bug.seed, bug.settings) == (1, SHORT)
    return pytest.param(bug, id=name, marks=pytest.mark.integration) if is_cheap else thorough(bug, id=name)


@pytest.mark.parametrize("bug", [_case(bug) for bug in ALL_BUGS])
def test_planted_bug_is_found(bug: PlantedBug) -> None:
    for seed in chain([bug.seed], range(1, SEEDS_MAX + 1)):
        with planted(bug):
            outcomes = run_seed(seed, bug.settings)
        if not outcomes.is_right:
            break
    else:
        pytest.fail(f"{SEEDS_MAX} seeds do not find that {bug.what}")
    assert bug.found_by & set(findings(outcomes)), f"seed {seed}: {outcomes.detail}"
    assert _detail_without_bugs(seed, _Settings(bug.settings)) == "", f"seed {seed} is wrong without the bug, too"


def test_planted_bugs_are_removed_afterwards() -> None:
    for bug in ALL_BUGS:
        before = [(owner, name, getattr(owner, name)) for owner, name, _ in bug.changes()]
        with planted(bug):
            assert all(getattr(owner, name) is not was for owner, name, was in before)
        assert all(getattr(owner, name) is was for owner, name, was in before)
    assert len({bug.name for bug in BUGS}) == len(BUGS) >= 12
