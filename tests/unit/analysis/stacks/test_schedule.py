"""Which processes are sampled, and when."""

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.analysis.stacks.schedule import SampleSchedule
from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary, TopicReads

INSTANCE = InstanceSummary("123", known_by="process")
HEALTHY = ApplicationSummary(name="billing", status="ok", instances=(INSTANCE,), reads=(TopicReads("orders", lag=5),))
STUCK = replace(HEALTHY, status="stuck")
DOUBTFUL = replace(HEALTHY, is_certain=False)


def sample_times(summaries: list[ApplicationSummary], *findings: Any) -> list[int]:
    """Return the seconds at which a sample is taken, given one summary for each second."""
    schedule = SampleSchedule()
    times = []
    for now_s, summary in enumerate(summaries):
        schedule.update([summary], findings, now_s)
        if process := schedule.due(now_s):
            times.append(now_s)
            schedule.mark_sampled(process, now_s)
    return times


def test_samples_a_stall_immediately_and_then_ever_more_rarely() -> None:
    assert sample_times([STUCK] * 400) == [0, 5, 15, 35, 75, 155, 275, 395]


def test_a_new_stall_starts_over() -> None:
    assert sample_times([STUCK] * 20 + [HEALTHY] + [STUCK] * 6) == [0, 5, 15, 21, 26]


def test_waits_while_a_stall_is_only_suspected() -> None:
    assert sample_times([DOUBTFUL] * 12 + [STUCK]) == [10, 12]


@pytest.mark.parametrize(("is_resolved", "times"), [(False, [0]), (True, [])])
def test_an_active_finding_is_a_stall(is_resolved: bool, times: list[int]) -> None:
    assert sample_times([HEALTHY], SimpleNamespace(kind="max-poll-interval", application="billing", is_resolved=is_resolved)) == times


@pytest.mark.parametrize(
    "summary",
    [
        HEALTHY,
        replace(DOUBTFUL, reads=()),
        replace(STUCK, instances=(INSTANCE._replace(ended_ms=1),)),
        replace(STUCK, instances=(INSTANCE._replace(known_by="container"),)),
    ],
    ids=["healthy", "no consumer", "exited", "a container with a number as its name"],
)
def test_leaves_other_processes_alone(summary: ApplicationSummary) -> None:
    assert sample_times([summary] * 30) == []
