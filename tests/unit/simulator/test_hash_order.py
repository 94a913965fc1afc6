"""Tests that a consumer protocol run does not depend on set ordering, which differs between processes."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

RUN = """
from kafkalab.simulator.run import RunSettings, run_seed

outcomes = run_seed(4, RunSettings(minutes=1, is_wide=True, transactors=2, group_protocol="consumer"))
print(outcomes.is_right, outcomes.digest)
"""


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_a_member_that_loses_partitions_commits_them_in_one_order() -> None:
    def run(hash_seed: int) -> str:
        environment = {**os.environ, "PYTHONHASHSEED": str(hash_seed)}
        command = [sys.executable, "-c", RUN]
        return subprocess.run(command, cwd=Path(__file__).parents[3], env=environment, capture_output=True, text=True, check=True).stdout

    first = run(1)
    assert first.startswith("True ")
    assert run(2) == first
