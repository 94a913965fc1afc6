"""Tests for ranking the statuses and findings of applications."""

from dataclasses import replace

import pytest

from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.ranking import CAUSES, Problem, Rank, ranked_problems, worst_first
from kafkalab.engine.telemetry.applications import ApplicationSummary, InstanceSummary, TopicReads
from kafkalab.engine.telemetry.findings import Finding
from kafkalab.testing.report import application_lines


def summary(name="billing", status="ok", **fields):
    return ApplicationSummary(name=name, status=status, **fields)


def exited(name="billing", *, lag=0, exit_status=None, known_by="process", **fields):
    instance = InstanceSummary("7", ended_ms=1.0, exit_status=exit_status, known_by=known_by)
    return summary(name, "exited", ended_ms=1.0, instances=(instance,), reads=(TopicReads("orders", lag=lag),), **fields)


def finding(kind, application="billing", severity="warning", **fields):
    empty = dict.fromkeys(("text", "advice", "title", "setting", "library", "group", "topic", "subject"), "")
    times = {"first_ms": 0, "last_ms": 0, "is_over": False}
    return Finding(
        kind=kind, client_id="c", application=application, severity=severity, request_ids=(), deed=None, **(empty | times | fields)
    )


def ranks(summaries, findings=()):
    return [problem.rank for problem in ranked_problems(summaries, findings)]


@pytest.mark.parametrize(
    ("status", "certain", "uncertain"),
    [
        ("ok", [], []),
        ("waiting", [], []),
        ("falling-behind", [Rank.WARNING], [Rank.UNCERTAIN]),
        ("stuck", [Rank.ERROR], [Rank.UNCERTAIN]),
        ("stopped", [Rank.ERROR], [Rank.UNCERTAIN]),
        ("failing", [Rank.ERROR], [Rank.UNCERTAIN]),
    ],
)
def test_each_status_has_its_rank(status, certain, uncertain):
    assert ranks([summary(status=status)]) == certain
    assert ranks([summary(status=status, is_certain=False)]) == uncertain


@pytest.mark.parametrize(
    ("ended", "expected"),
    [
        pytest.param(exited(lag=50), [], id="left its group"),
        pytest.param(exited(lag=50, exit_status=0, has_abandoned_group=True), [], id="succeeded"),
        pytest.param(exited(exit_status=143), [], id="terminated"),
        pytest.param(exited(has_abandoned_group=True), [], id="nothing waits"),
        pytest.param(exited(exit_status=1), [Rank.ERROR], id="failed"),
        pytest.param(exited(lag=50, has_abandoned_group=True), [Rank.ERROR], id="killed"),
        pytest.param(exited(lag=50, has_abandoned_group=True, known_by="address"), [Rank.UNCERTAIN], id="no process"),
    ],
)
def test_only_an_unclean_exit_is_a_problem(ended, expected):
    assert ranks([ended]) == expected


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        pytest.param({}, [Rank.UNCERTAIN], id="producer"),
        pytest.param({"milestones": ("joined",), "has_abandoned_group": True}, [Rank.UNCERTAIN], id="did not leave"),
        pytest.param({"milestones": ("joined",), "lag": 1}, [Rank.UNCERTAIN], id="left, and records wait"),
        pytest.param({"milestones": ("joined",)}, [], id="left, and nothing waits"),
        pytest.param({"lag": 1, "exit_status": 130}, [], id="interrupted"),
        pytest.param({"lag": 1, "has_abandoned_group": True}, [Rank.ERROR], id="killed"),
    ],
)
def test_a_service_that_ends_without_an_explanation_is_uncertain(fields, expected):
    assert ranks([exited(was_service=True, **fields)]) == expected


@pytest.mark.parametrize("is_over", [False, True])
@pytest.mark.parametrize(("exit_status", "state", "rank"), [(None, "turned-away", Rank.WARNING), (1, "crashed", Rank.ERROR)])
def test_a_rejection_explains_an_exit_before_any_work_even_after_it_has_expired(is_over, exit_status, state, rank):
    rejection = finding("rejected-request", severity="hint", is_over=is_over)
    (problem,) = ranked_problems([exited(has_ended_before_work=True, exit_status=exit_status)], [rejection])
    assert problem == Problem(rank, "billing", state, (rejection,))
    assert problem.is_exit


@pytest.mark.parametrize(
    ("fields", "changes"),
    [
        pytest.param({"has_ended_before_work": False}, {}, id="it had worked"),
        pytest.param({"exit_status": 0}, {}, id="it succeeded"),
        pytest.param({"is_certain": False}, {}, id="it may connect again"),
        pytest.param({}, {"last_ms": -1}, id="an earlier run"),
        pytest.param({}, {"kind": "never-sent"}, id="no rejection"),
        pytest.param({}, {"application": "shop"}, id="another application"),
    ],
)
@pytest.mark.parametrize(("is_over", "expected"), [(False, [Rank.ADVICE]), (True, [])])
def test_other_exits_are_not_blamed_on_a_rejection(fields, changes, is_over, expected):
    hint = replace(finding("rejected-request", severity="hint", is_over=is_over), **changes)
    assert ranks([exited(**{"has_ended_before_work": True} | fields)], [hint]) == expected


def test_an_exit_at_a_bad_record_is_a_crash_although_the_consumer_was_closed():
    (problem,) = ranked_problems([exited()], [finding("quits-after-batch")])
    assert (problem.rank, problem.state) == (Rank.ERROR, "crashed")


def test_a_status_absorbs_the_findings_that_explain_it_and_no_others():
    findings = [finding("tiny-batches", severity="hint"), finding("no-progress"), finding("same-offset"), finding("keys-ignored")]
    problems = ranked_problems([summary(status="stuck")], findings)
    assert [(problem.rank, [each.kind for each in problem.findings]) for problem in problems] == [
        (Rank.ERROR, ["same-offset", "no-progress"]),
        (Rank.WARNING, ["keys-ignored"]),
        (Rank.ADVICE, ["tiny-batches"]),
    ]


def test_a_resolved_finding_is_not_a_problem():
    assert ranks([summary()], [finding("keys-ignored", is_over=True)]) == []


def test_dead_letters_are_a_warning_although_their_finding_is_a_hint():
    assert ranks([summary()], [finding("dead-lettered", severity="hint")]) == [Rank.WARNING]


def test_one_partitioner_mismatch_is_one_problem_of_the_producer_that_differs():
    findings = [
        finding("key-in-two-partitions", "flights", other_application="hotels"),
        finding("key-in-two-partitions", "payments", other_application="hotels"),
        finding("keys-not-copartitioned", "api", "hint", other_application="hotels"),
    ]
    (problem,) = ranked_problems(map(summary, ("api", "flights", "hotels", "payments")), findings)
    assert (problem.application, problem.rank, len(problem.findings)) == ("hotels", Rank.WARNING, 3)


def test_between_two_producers_the_finding_decides():
    (problem,) = ranked_problems([], [finding("key-in-two-partitions", "shop", other_application="api")])
    assert problem.application == "shop"


def test_a_problem_keeps_its_key_when_a_stuck_application_crashes():
    (stuck,) = ranked_problems([summary(status="stuck")], [finding("no-progress")])
    (crashed,) = ranked_problems([exited(exit_status=1)], [])
    assert stuck.key == crashed.key


def test_the_causes_are_kinds_that_exist():
    assert {kind for kinds in CAUSES.values() for kind in kinds} <= {diagnosis.kind for diagnosis in DIAGNOSES}


def test_summaries_are_listed_worst_first_and_otherwise_keep_their_order():
    summaries = [summary("z"), summary("a"), summary("slow", "falling-behind"), summary("advised"), exited("dead", exit_status=2)]
    hints = [finding("tiny-batches", "advised", "hint")]
    expected = ["dead", "slow", "advised", "z", "a"]
    assert [each.name for each in worst_first(summaries, hints)] == expected
    assert [line for line in application_lines(summaries, hints) if not line.startswith(" ")] == expected


def test_a_warning_outranks_an_uncertain_status_that_it_explains():
    assert ranks([replace(summary(status="stuck"), is_certain=False)], [finding("max-poll-interval")]) == [Rank.WARNING]
