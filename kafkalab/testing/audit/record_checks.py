"""Updates the result of an audit test case after its records have been compared and the --verify command has run."""

from dataclasses import replace

from kafkalab.testing.audit.application_faults import DUPLICATE_RECORD, ApplicationFault
from kafkalab.testing.audit.comparison import Expectation, Reference, RunRecords, reference_from, violations
from kafkalab.testing.audit.finite_feed import Stage, numbers_in
from kafkalab.testing.audit.matching import ANY_TOPIC
from kafkalab.testing.audit.plans import AuditSetup, TrialPlan
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


def check_verification(case: Case) -> Case:
    """Mark an audit test case as failed if its --verify command failed."""
    result = case.run.verification if case.run else None
    if result is None or result.status == 0:
        return case
    return case.amended(AuditVerdict.FAILED, f"The --verify command {result.ending}.")


def without_records(setup: AuditSetup, baseline: Case) -> tuple[Case, Reference | None]:
    """Evaluate the baseline (fault-free) run when there are no records to compare, because the application wrote none or never finished.
    The result is inconclusive if the user asked for a comparison.
    """
    if baseline.run is not None and baseline.run.records is not None:
        reason = "It had no records to read, and wrote none. Supply input with --feed."
    elif setup.feeds:
        reason = "It never became idle. Increase --time-limit, or use --output to compare only the topics that depend on the feed."
    else:
        reason = "It was still writing. If it writes a finite set of records, increase --watch."
    if setup.requires_comparison:
        return baseline.amended(AuditVerdict.INCONCLUSIVE, reason), Reference(RunRecords(), (reason,))
    return baseline.amended(baseline.verdict, f"{reason} Only recovery is checked, because records cannot be compared."), None


def check_repeatability(setup: AuditSetup, baseline: Case, records: RunRecords, repeated: Case) -> tuple[Case, Reference]:
    """Check that two fault-free runs read and wrote the same records. Return the result of the ``no-fault`` test case, and the records that
    the other test cases should expect.
    """
    assert repeated.run is not None and repeated.run.records is not None, "a run with a reference collects its records"
    if repeated.verdict is AuditVerdict.FAILED:
        advice = "This was the second fault-free run. If the application keeps state between runs, use --reset."
        return repeated.amended(AuditVerdict.FAILED, advice), Reference(RunRecords())
    reference = reference_from(records, repeated.run.records)
    for topic, progress in reference.records.inputs.items():
        if unread := progress.fed - progress.fetched:
            note = f"It never fetched {len(unread):,} of the {len(progress.fed):,} records fed to {topic}, so those are not checked."
            baseline = baseline.amended(baseline.verdict, note)
    doubts = [f"It never stopped writing to {topic}." for topic in sorted(records.endless_topics)] + list(reference.doubts)
    for topic in sorted({*setup.output_topics, *setup.matchers} - {ANY_TOPIC, *records.outputs}):
        doubts.append(f"No output was found in {topic}. Check the topic names in --output and --match.")
    if not (records.outputs or records.endless_topics or setup.verify):
        advice = "It wrote no records, so the audit sees only what it fetched and committed. Use --verify to check its effects."
        if setup.expectation is Expectation.EXACTLY_ONCE:
            doubts.append(advice)
        else:
            baseline = baseline.amended(baseline.verdict, advice)
    baseline = replace(baseline, comparisons=reference.compare(records))
    # A --verify command that passed shows that the work was done.
    if baseline.run is not None and baseline.run.stall and not setup.verify:
        doubts.append(f"{baseline.run.stall} If it is only slow, increase --watch.")
    if doubts and setup.requires_comparison:
        return baseline.amended(AuditVerdict.INCONCLUSIVE, " ".join(doubts)), replace(reference, doubts=tuple(doubts))
    if doubts:
        baseline = baseline.amended(baseline.verdict, " ".join([*doubts, "Those records are not compared."]))
    return baseline, replace(reference, doubts=())


def check_records(setup: AuditSetup, plan: TrialPlan, case: Case) -> Case:
    """Mark an audit test case as failed if its records violate the expected delivery guarantee, or if the --verify command failed."""
    run, reference = case.run, plan.reference
    if run is None or run.strike is None or case.verdict is AuditVerdict.STOPPED:
        return case
    if reference is None or run.records is None:
        return check_verification(case)
    adds_records = isinstance(plan.fault, ApplicationFault) and plan.fault.adds_bad_record
    comparisons = reference.compare(run.records, len(setup.feeds) if adds_records else 0)
    case = replace(case, comparisons=comparisons)
    # Duplicate output is expected if the fault duplicates an input record, even in a transactional application. Transactions guarantee one
    # result per input offset, and the two copies have different offsets.
    is_duplicate_expected = plan.fault is DUPLICATE_RECORD and "EndTxn" in plan.baseline.apis
    allows_duplicates = setup.expectation is not Expectation.EXACTLY_ONCE or is_duplicate_expected
    # An uncommitted record is not lost, so every offset must be committed only if a requested comparison has no other evidence. Otherwise,
    # the application must commit at least once after the fault.
    is_lenient = reference.records.outputs or setup.verify or not setup.requires_comparison
    uncommitted_max = {feed.topic: max(1, len(numbers_in(feed, Stage.AFTER_FAULT)) - 1) for feed in setup.feeds if is_lenient}
    if found := violations(comparisons, allows_duplicates=allows_duplicates, uncommitted_max=uncommitted_max):
        case = case.amended(AuditVerdict.FAILED, " ".join(found))
    case = check_verification(case)
    if reference.doubts and case.verdict is AuditVerdict.RECOVERED:
        return case.amended(AuditVerdict.INCONCLUSIVE, "The application recovered, but not all of its records could be checked.")
    return case
