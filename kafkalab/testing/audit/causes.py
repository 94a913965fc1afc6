"""Explains in one sentence why an audit case is missing records."""

from collections.abc import Mapping
from dataclasses import replace

from kafkalab.common.texts import counted
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.runs import Injection, Run
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


def with_cause(case: Case, unsafe_acks: Mapping[str, int]) -> Case:
    """Add the cause to a case in which output is missing, or input was never fetched.

    :param unsafe_acks: see :attr:`Run.unsafe_acks`. Pass those of the baseline, because a fault may keep every write from completing.
    """
    run = case.run
    if case.verdict is not AuditVerdict.FAILED or run is None or run.strike is None:
        return case
    # An uncommitted record is not lost.
    if not any(comparison.missing and comparison.action != "committed" for comparison in case.comparisons):
        return case
    return replace(case, cause=_cause_in_brokers(case, run, run.strike, unsafe_acks) or _cause_in_application(case, run, run.strike))


def _cause_in_brokers(case: Case, run: Run, strike: Injection, unsafe_acks: Mapping[str, int]) -> str:
    """Explain the loss of records that the application's client reported as written."""
    for comparison in case.comparisons:
        if comparison.action != "wrote" or not comparison.missing:
            continue
        topic = comparison.topic
        acks = unsafe_acks.get(topic)
        lost = sum(writes.lost for summary in run.applications for writes in summary.writes if writes.topic == topic)
        if lost and acks == 1:
            return f"The application writes to {topic} with acks=1, so the leader acknowledged records that no follower had; use acks=all."
        if acks == 0 and (strike.has_outage or strike.work is Work.PRODUCE):
            return f"The application writes to {topic} with acks=0, so it never learns that a write was lost; use acks=all."
        if lost:
            return f"The cluster lost {counted(lost, 'acknowledged record', ',')} in {topic}; check the topic's replication configs."
    return ""


def _cause_in_application(case: Case, run: Run, strike: Injection) -> str:
    if run.status:
        return "The application exited with an error before it had finished its work."
    inputs = [comparison for comparison in case.comparisons if comparison.action != "wrote"]
    if strike.has_restarted_application and strike.recovery_s is not None:
        if inputs:
            return "The restarted application skipped unfinished input; it probably commits too early or starts at the latest offset."
        return "The restarted application did not repeat its unfinished writes."
    if any(comparison.missing for comparison in inputs):
        return "After the fault, the application did not process all of its input."
    if strike.work is Work.PRODUCE and (strike.recovery_s is not None or run.status == 0):
        return "Writes failed during the fault, and the application did not send those records again."
    return "After the fault, the application stopped writing, or skipped part of its work."
