"""Tests two Connect workers with file connectors while a worker and a broker are killed, in a short run of the Connect checker."""

from pathlib import Path

import pytest

from tests.conformance.connect.judge import judge

pytestmark = [pytest.mark.needs_java, pytest.mark.timeout(900)]


def test_file_connectors_move_to_the_other_worker(tmp_path: Path) -> None:
    assert "none lost, 0 doubled" in judge(tmp_path, ["worker", "config leader"], 1, debezium=False, exactly_once=True)
