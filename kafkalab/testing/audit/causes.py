"""Explains in one sentence why an audit case is missing records."""

from __future__ import annotations

from dataclasses import replace

from kafkalab.engine.common.texts import counted
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.runs import Run, Strike
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


def with_cause(case: Case) -> Case:
    """Add the cause to a case in which output is missing, or input was never fetched."""
    run = case.run
    if case.verdict is not AuditVerdict.FAILED or run is None or run.strike is None:
        return case
    # An uncommitted record is not lost.
    if not any(comparison.missing and comparison.action != "committed" for comparison in case.comparisons):
        return case
    return replace(case, cause=_cause_in_brokers(case, run) or _cause_in_application(case, run, run.strike))


def _cause_in_brokers(case: Case, run: Run) -> str:
    """Explain the loss of records that the application had every reason to consider written."""
    for topic in _incomplete_outputs(case):
        lost = sum(writes.lost for summary in run.applications for writes in summary.writes if writes.topic == topic)
        if lost and run.unsafe_acks.get(topic) == 1:
            return f"With acks=1, the leader acknowledged records in {topic} that no follower had, and they died with it; use acks=all."
        if lost:
            return f"The cluster lost {counted(lost, 'acknowledged record', ',')} in {topic}; check its replication settings."
    return ""


def _cause_in_application(case: Case, run: Run, strike: Strike) -> str:
    if run.status:
        return "The application exited with an error before it had finished its work."
    is_input_unfinished = any(comparison.missing for comparison in case.comparisons if comparison.action != "wrote")
    if strike.has_restarted_application and strike.recovery_s is not None:
        if any(comparison.action == "fetched" for comparison in case.comparisons):
            return "After its restart, the application skipped unfinished input, so it commits too early or starts at the latest offset."
        return "After its restart, the application did not repeat the writes that it had not finished."
    if is_input_unfinished:
        return "After the fault, the application did not process all of its input."
    for topic in _incomplete_outputs(case):
        if run.unsafe_acks.get(topic) == 0:
            return f"With acks=0, the application does not notice when the brokers fail to keep its records in {topic}; use acks=all."
    if strike.work is Work.PRODUCE and (strike.recovery_s is not None or run.status == 0):
        return "Writes failed during the fault, and the application did not send those records again."
    return "After the fault, the application stopped writing, or skipped part of its work."


def _incomplete_outputs(case: Case) -> list[str]:
    return [comparison.topic for comparison in case.comparisons if comparison.action == "wrote" and comparison.missing]
