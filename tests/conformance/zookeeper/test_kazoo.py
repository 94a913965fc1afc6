"""Tests for the ensemble with the kazoo client."""

from pathlib import Path

import pytest

from tests.conformance.zookeeper import recipes
from tests.support.thorough import thorough


@pytest.mark.expects_warnings
@pytest.mark.parametrize(("seed", "count"), [(1, 1), thorough(2, 5)])
def test_lock_election_and_barrier_hold_through_a_killed_leader(tmp_path: Path, seed: int, count: int) -> None:
    recipes.run(tmp_path, seed, count)
