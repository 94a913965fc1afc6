"""Tests for the captions of a built-in client's charts."""

import pytest

from kafkalab.lab.workload.programs.program import ProgramState, ProgramStatus
from kafkalab.lab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.ui.features.programs.gauges import gauges_of


@pytest.mark.parametrize(("lag", "caption"), [(7, "7 left to fetch"), (0, "nothing left to fetch"), (-1, "")])
def test_a_consumer_shows_its_lag_only_when_it_is_known(lag: int, caption: str) -> None:
    report = ProgramReport(partitions=(PartitionReport(0, leader=1, done=0, lag=lag),))
    status = ProgramStatus(ProgramSpec("billing", "consumer", "orders"), ProgramState.RUNNING, "", report, (report,))
    captions = {gauge.title: gauge.detail for gauge in gauges_of(status)}
    assert captions["Consumed but uncommitted"] == caption
