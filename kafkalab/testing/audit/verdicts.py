"""Evaluates whether an application works under normal conditions, and whether it recovers from an injected fault."""

from dataclasses import dataclass, replace
from enum import StrEnum
from pathlib import Path
from typing import Final

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.telemetry.rules import Effect
from kafkalab.testing.audit.comparison import Comparison
from kafkalab.testing.audit.counts import Counts
from kafkalab.testing.audit.faults import AnyFault, Fault
from kafkalab.testing.audit.plans import NO_FAULT
from kafkalab.testing.audit.progress import WRITING, Work
from kafkalab.testing.audit.runs import Injection, Run

EARLY_EXIT_FRACTION: Final = 0.8
"""The threshold for an early exit, as a fraction of the time that the fault-free run took. If the application exits sooner, the fault is
assumed to be the cause. The threshold applies only if the application was still running at the end of the fault-free run.
"""


class AuditVerdict(StrEnum):
    """The result of an audit test case."""

    PASSED = "passed"
    RECOVERED = "recovered"
    STOPPED = "stopped"
    FAILED = "failed"
    INCONCLUSIVE = "inconclusive"
    NOT_APPLICABLE = "not applicable"


@dataclass(frozen=True, slots=True)
class Case:
    """The outcome of testing one fault, or of the baseline run."""

    name: str
    verdict: AuditVerdict
    text: str
    run: Run | None = None
    """The result of running the application, or None if it was not run for this test case."""
    comparisons: tuple[Comparison, ...] = ()
    recording: Path | None = None
    rerun: str = ""
    """The command line for rerunning a failed test case."""
    cause: str = ""
    """One sentence that explains why records are missing. Empty if none are."""

    def amended(self, verdict: AuditVerdict, reason: str) -> Case:
        """Return a copy of this test case with a new verdict, and with ``reason`` appended to its text."""
        return replace(self, verdict=verdict, text=f"{self.text} {reason}")

    @property
    def applications(self) -> tuple[ApplicationSummary, ...]:
        return self.run.applications if self.run else ()

    @property
    def verify_output(self) -> str:
        """The output of the --verify command, if that command caused the test case to fail."""
        result = self.run.verification if self.run and self.verdict is AuditVerdict.FAILED else None
        return result.output if result and result.status != 0 else ""

    @property
    def recovery_s(self) -> float | None:
        return self.run.strike.recovery_s if self.verdict is AuditVerdict.RECOVERED and self.run and self.run.strike else None

    @property
    def findings(self) -> tuple[Finding, ...]:
        return self.run.findings if self.run else ()

    @property
    def counts(self) -> Counts:
        return self.run.counts if self.run else {}

    @property
    def output(self) -> str:
        """The application's output. It is provided only if the application failed or stopped, or if the fault was not applicable."""
        return self.run.output if self.run and (self.verdict in (AuditVerdict.FAILED, AuditVerdict.STOPPED) or self.run.obstacle) else ""


def judge_baseline(run: Run) -> Case:
    """Evaluate whether the application works when no fault is injected."""
    ending = f"was still running after {run.duration_s:.1f} s" if run.status is None else _describe_exit(run)
    if not run.has_connected:
        text = (
            f"The application never connected, and {ending}. It must read the cluster address from KAFKA_BOOTSTRAP_SERVERS, from "
            f"a variable named with --env, or from {{bootstrap}} in its arguments."
        )
    elif run.status:
        text = f"The application fails even without a fault: it {ending}."
    elif not run.apis:
        text = f"The application connected, but did not produce, fetch or join a group, and {ending}."
    else:
        return Case(NO_FAULT, AuditVerdict.PASSED, f"The application {ending}.", run)
    return Case(NO_FAULT, AuditVerdict.FAILED, text, run)


def trigger_api(fault: Fault, baseline: Run) -> str | None:
    """Return the API to use as the fault's trigger, or None if the application uses no suitable API. The fault is injected at the first
    request to that API.
    """
    if fault.rule.effect is Effect.DROP_RESPONSE and not baseline.has_acknowledged_produce:
        return None
    return next((api for api in fault.apis if api in baseline.apis), None)


def not_applicable(fault: Fault) -> Case:
    """Return the "not applicable" result for a fault. It is used when the application calls none of the APIs that trigger the fault."""
    return Case(fault.name, AuditVerdict.NOT_APPLICABLE, f"The application {fault.lack}.")


def judge(fault: AnyFault, run: Run, baseline: Run) -> Case:
    """Evaluate whether the application recovered from a fault."""
    verdict, text = _verdict_without_fault(run, baseline) if run.strike is None else _verdict_after_fault(fault, run, run.strike, baseline)
    return Case(fault.name, verdict, text if run.strike is None else f"{run.strike.text} {text}".rstrip(), run)


def _verdict_without_fault(run: Run, baseline: Run) -> tuple[AuditVerdict, str]:
    if run.obstacle:
        return AuditVerdict.NOT_APPLICABLE, run.obstacle
    if run.status is not None:
        return (
            AuditVerdict.FAILED if run.status else AuditVerdict.NOT_APPLICABLE,
            f"The application {_describe_exit(run)}, before the fault could be injected.",
        )
    if baseline.status is not None:
        return (
            AuditVerdict.FAILED,
            f"The application hung before the fault could be injected. It was terminated after {run.duration_s:.1f} s.",
        )
    return AuditVerdict.NOT_APPLICABLE, f"The application sent no request that triggers this fault within {run.duration_s:.1f} s."


def _verdict_after_fault(fault: AnyFault, run: Run, strike: Injection, baseline: Run) -> tuple[AuditVerdict, str]:
    later = f"{strike.watched_s:.1f} s after the fault"
    if run.status is None:
        if strike.recovery_s is None:
            return AuditVerdict.FAILED, f"The application did not {strike.work} again, and was terminated {later}."
        may_await_input = not isinstance(fault, Fault) and run.records is not None and run.records.inputs
        if baseline.status is not None and not may_await_input:
            return (
                AuditVerdict.FAILED,
                f"The application hung, and was terminated {later}. Without a fault it exits after {baseline.duration_s:.1f} s.",
            )
        if strike.missing:
            return (
                AuditVerdict.FAILED,
                f"The application did not continue to {' or '.join(sorted(strike.missing))}, and was terminated {later}.",
            )
        return AuditVerdict.RECOVERED, ""
    exited = f"The application exited with status {run.status}, {later}"
    if run.status:
        if isinstance(fault, Fault) and fault.may_stop:
            return AuditVerdict.STOPPED, f"{exited}. This is acceptable for a fenced producer."
        return AuditVerdict.FAILED, f"{exited}."
    if baseline.status is None and run.worked_s < EARLY_EXIT_FRACTION * baseline.worked_s:
        return AuditVerdict.FAILED, f"{exited}. Without a fault it keeps running."
    # If the job was restarted and then exited cleanly, treat it as recovered. It may simply have had no work left.
    if strike.recovery_s is not None or strike.work is Work.ANY:
        return AuditVerdict.RECOVERED, ""
    if strike.work in WRITING:
        return AuditVerdict.FAILED, f"{exited}, although it did not {strike.work} again."
    return AuditVerdict.NOT_APPLICABLE, f"{exited}: too early to tell whether it would {strike.work} again."


def _describe_exit(run: Run) -> str:
    return f"exited with status {run.status} after {run.duration_s:.1f} s"
