"""Runs an audit. The application is first run without faults, and then once for each applicable fault."""

import threading
from collections.abc import Callable, Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import replace

from kafkalab.testing.audit.causes import with_cause
from kafkalab.testing.audit.comparison import Expectation, Reference, reference_from
from kafkalab.testing.audit.explanations import with_library_note
from kafkalab.testing.audit.faults import AnyFault, Fault
from kafkalab.testing.audit.instances import Interrupted
from kafkalab.testing.audit.plans import NO_FAULT, AuditSetup, TrialPlan
from kafkalab.testing.audit.record_checks import check_records, check_repeatability, check_verification, without_records
from kafkalab.testing.audit.recordings import Recordings
from kafkalab.testing.audit.runs import Run
from kafkalab.testing.audit.trial import run_once
from kafkalab.testing.audit.verdicts import AuditVerdict, Case, judge, judge_baseline, not_applicable, trigger_api


def audit_cases(
    setup: AuditSetup,
    faults: Sequence[AnyFault],
    interrupted: threading.Event,
    *,
    is_strict: bool = False,
    on_start: Callable[[str], None] = lambda name: None,
) -> Generator[Case]:
    """Run the audit, and yield the result of each test case in order. Stops if the fault-free baseline run fails. Exceptions from
    ``run_once`` propagate.

    :param interrupted: an event that stops all runs when it is set. If an exception aborts the audit, the audit sets the event itself.
    :param is_strict: fail a case if the client diagnostics report a warning.
    :param on_start: called whenever a run starts, with the name of the test case. The call may come from another thread.
    """
    with closing(Recordings(setup.options.record)) as recordings, ThreadPoolExecutor(setup.jobs, "kafkalab-audit") as pool:

        def finish(case: Case) -> Case:
            return recordings.attach(_failed_by_warning(case) if is_strict else case)

        auditor = _Auditor(setup, recordings, interrupted, on_start)
        first, reference = auditor.run_without_fault()
        yield finish(first)
        if first.verdict is AuditVerdict.FAILED or (baseline := first.run) is None:
            return
        try:
            yield from map(finish, pool.map(lambda fault: auditor.run_fault(fault, baseline, reference), faults))
        except BaseException:
            interrupted.set()
            raise


class _Auditor:
    """Runs and evaluates the test cases of an audit."""

    def __init__(self, setup: AuditSetup, recordings: Recordings, interrupted: threading.Event, on_start: Callable[[str], None]) -> None:
        self._setup, self._recordings, self._interrupted, self._on_start = setup, recordings, interrupted, on_start

    def run_without_fault(self) -> tuple[Case, Reference | None]:
        baseline = self._run_baseline()
        case = judge_baseline(baseline)
        if case.verdict is AuditVerdict.PASSED:
            case = check_verification(case)
        elif baseline.status and baseline.has_connected and self._setup.finite_feeds and not self._setup.requires_comparison:
            return self._retry_with_endless_feed(), None
        if case.verdict is AuditVerdict.FAILED or not self._setup.checks_records:
            return case, None
        records = baseline.records
        if records is None or not (records.inputs or records.outputs):
            return without_records(self._setup, case)
        repeated = self._run(self._setup, NO_FAULT, TrialPlan(None, "", baseline, reference_from(records, records)))
        return check_repeatability(self._setup, case, records, check_verification(judge_baseline(repeated)))

    def run_fault(self, fault: AnyFault, baseline: Run, reference: Reference | None) -> Case:
        api = None
        if isinstance(fault, Fault):
            if (api := trigger_api(fault, baseline)) is None:
                return not_applicable(fault)
        elif obstacle := fault.obstacle(baseline):
            return Case(fault.name, AuditVerdict.NOT_APPLICABLE, obstacle)
        plan = TrialPlan(fault, api or "", baseline, reference)
        case = check_records(self._setup, plan, judge(fault, self._run(self._setup, fault.name, plan), baseline))
        return with_library_note(with_cause(case, baseline.unsafe_acks), baseline.apis)

    def _retry_with_endless_feed(self) -> Case:
        """Check only recovery from now on. The application may have failed because it needs more records, or cannot read text keys."""
        self._setup = replace(self._setup, expectation=Expectation.RECOVERY, preloads_feed=False)
        case = judge_baseline(self._run(self._setup, NO_FAULT, None))
        if case.verdict is AuditVerdict.FAILED:
            return case
        note = "It fails with a fixed set of keyed records, so it got an endless feed instead. Records are not compared."
        return check_verification(case.amended(case.verdict, note))

    def _run_baseline(self) -> Run:
        """Run the application without a fault, and decide when the input records should be written in later runs.

        An application that exits on its own might not wait for input, so all input is written before it starts. The exception is an
        application that starts reading at the end of the log, because it would miss that input.
        """
        run = self._run(self._setup, NO_FAULT, None)
        if run.status is None or not run.has_connected or not self._setup.finite_feeds:
            return run
        preloading = replace(self._setup, preloads_feed=True)
        preloaded = self._run(preloading, NO_FAULT, None)
        if preloaded.records is None or not any(progress.fetched for progress in preloaded.records.inputs.values()):
            return run
        self._setup = preloading
        return preloaded

    def _run(self, setup: AuditSetup, name: str, plan: TrialPlan | None) -> Run:
        if self._interrupted.is_set():
            raise Interrupted
        self._on_start(name)
        options = replace(setup.options, record=self._recordings.options_for(name))
        return run_once(replace(setup, options=options), plan, self._interrupted)


def _failed_by_warning(case: Case) -> Case:
    if case.verdict is AuditVerdict.FAILED or not any(finding.is_warning for finding in case.findings):
        return case
    return case.amended(AuditVerdict.FAILED, "With --strict, a warning fails the case.")
