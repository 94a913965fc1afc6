"""Tests for ranking the statuses and findings of applications."""

from dataclasses import replace

import pytest

from kafkalab.analysis import ranking
from kafkalab.analysis.ranking import Problem, Rank, Source, ranked_problems, worst_first
from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary, TopicReads
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.group_statuses import GroupStatus
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.testing.report import application_lines


def summary(name="billing", status="ok", **fields):
    return ApplicationSummary(name=name, status=status, **fields)


def exited(name="billing", *, lag=0, exit_status=None, known_by="process", **fields):
    instance = InstanceSummary("7", ended_ms=1.0, exit_status=exit_status, known_by=known_by)
    return summary(name, "exited", ended_ms=1.0, instances=(instance,), reads=(TopicReads("orders", lag=lag),), **fields)


def finding(kind, application="billing", severity="warning", **fields):
    empty = dict.fromkeys(("text", "advice", "title", "setting", "library", "group", "topic", "subject"), "")
    times = {"first_ms": 0, "last_ms": 0, "is_resolved": False}
    return Finding(
        kind=kind, client_id="c", application=application, severity=severity, request_ids=(), action=None, **(empty | times | fields)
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


@pytest.mark.parametrize("is_resolved", [False, True])
@pytest.mark.parametrize(("exit_status", "state", "rank"), [(None, "turned-away", Rank.WARNING), (1, "crashed", Rank.ERROR)])
def test_a_rejection_explains_an_exit_before_any_work_even_after_it_has_expired(is_resolved, exit_status, state, rank):
    rejection = finding("rejected-request", severity="hint", is_resolved=is_resolved)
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
@pytest.mark.parametrize(("is_resolved", "expected"), [(False, [Rank.ADVICE]), (True, [])])
def test_other_exits_are_not_blamed_on_a_rejection(fields, changes, is_resolved, expected):
    hint = replace(finding("rejected-request", severity="hint", is_resolved=is_resolved), **changes)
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
    assert ranks([summary()], [finding("keys-ignored", is_resolved=True)]) == []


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


def test_summaries_are_listed_worst_first_and_otherwise_keep_their_order():
    summaries = [summary("z"), summary("a"), summary("slow", "falling-behind"), summary("advised"), exited("dead", exit_status=2)]
    hints = [finding("tiny-batches", "advised", "hint")]
    expected = ["dead", "slow", "advised", "z", "a"]
    assert [each.name for each in worst_first(summaries, hints)] == expected
    assert [line for line in application_lines(summaries, hints) if not line.startswith(" ")] == expected


def test_a_warning_outranks_an_uncertain_status_that_it_explains():
    assert ranks([replace(summary(status="stuck"), is_certain=False)], [finding("max-poll-interval")]) == [Rank.WARNING]


def test_problems_of_one_rank_are_listed_oldest_first_everywhere():
    summaries = [summary(name, "stuck") for name in ("bare", "late", "early")]
    findings = [finding("no-progress", "late", first_ms=2), finding("no-progress", "early", first_ms=1)]
    findings.append(finding("same-offset", "early", first_ms=3))
    assert [problem.application for problem in ranked_problems(summaries, findings)] == ["early", "late", "bare"]
    assert [each.name for each in worst_first(summaries, findings)] == ["early", "late", "bare"]
    assert [each.first_ms for each in ranking.ranked_findings(summaries, findings)] == [3, 1, 2]


def test_findings_follow_the_ranks_of_their_problems_and_resolved_findings_come_last():
    expected = [
        finding("lag-at-exit", "dead", "hint", first_ms=9),
        finding("keys-ignored", first_ms=8),
        finding("dead-lettered", severity="hint", first_ms=1),
        finding("tiny-batches", severity="hint"),
        finding("rejected-request", "dead", is_resolved=True, first_ms=5),
        finding("throttled", is_resolved=True, first_ms=4),
        finding("slow-send", severity="hint", is_resolved=True, first_ms=6),
    ]
    summaries = [summary(), exited("dead", exit_status=1, has_ended_before_work=True)]
    assert ranking.ranked_findings(summaries, expected[::-1]) == expected


@pytest.mark.parametrize(("warned_ms", "expected"), [(5, [["injected-fault", "no-progress"]]), (4, [["no-progress"], ["injected-fault"]])])
def test_a_rule_leads_the_entry_unless_a_warning_is_older(warned_ms, expected):
    findings = [finding("no-progress", first_ms=warned_ms), finding("injected-fault", severity="hint", first_ms=5)]
    assert [[each.kind for each in problem.findings] for problem in ranked_problems([summary(status="stuck")], findings)] == expected


def test_a_warning_leads_an_entry_before_a_more_specific_hint():
    (problem,) = ranked_problems([summary(status="stuck")], [finding("same-offset", severity="hint"), finding("no-progress")])
    assert [each.kind for each in problem.findings] == ["no-progress", "same-offset"]


def test_a_hint_about_a_record_does_not_make_an_exit_a_crash():
    assert ranks([exited()], [finding("quits-after-batch", severity="hint")]) == [Rank.ADVICE]


def test_the_instance_that_ended_last_decides():
    instances = (InstanceSummary("1", ended_ms=2.0, exit_status=0), InstanceSummary("2", ended_ms=1.0, exit_status=1))
    assert ranks([replace(exited(), instances=instances)]) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [({}, True), ({"status": "stuck"}, False), ({"reads": ()}, False), ({"is_certain": True}, False), ({"part_of": "rdkafka"}, False)],
)
def test_only_an_uncertain_ok_with_lag_is_unproven(changes, expected):
    doubted = summary(is_certain=False, reads=(TopicReads("orders", lag=1),))
    assert ranking.is_unproven(replace(doubted, **changes)) is expected


@pytest.mark.parametrize("status", ["falling-behind", "stuck", "stopped"])
@pytest.mark.parametrize("doubt", ["", "It may be busy."])
def test_an_attached_group_has_the_rank_of_a_local_application(status, doubt):
    assert [ranking.group_rank(GroupStatus(status=status, doubt=doubt))] == ranks([summary(status=status, is_certain=not doubt)])


def test_attached_groups_are_listed_worst_first_and_then_oldest_first():
    statuses = {
        "abandoned": GroupStatus(status="abandoned", doubt="It may return."),
        "fine": GroupStatus(),
        "doubted": GroupStatus(status="stopped", doubt="It may return."),
        "late": GroupStatus(status="stuck", seen_since_ms=2),
        "unstable": GroupStatus(status="rebalancing", seen_since_ms=1),
    }
    expected = [("unstable", Rank.ERROR), ("late", Rank.ERROR), ("doubted", Rank.UNCERTAIN), ("abandoned", Rank.ADVICE)]
    assert list(ranking.ranked_groups(statuses).items()) == expected


def test_the_order_of_the_whole_list():
    expected = [
        (Rank.ERROR, Source.CLUSTER),
        (Rank.ERROR, Source.RECORDS),
        (Rank.ERROR, Source.APPLICATIONS),
        (Rank.WARNING, Source.CLUSTER),
        (Rank.WARNING, Source.SERVICES),
        (Rank.WARNING, Source.APPLICATIONS),
        (Rank.WARNING, Source.GROUPS),
        (Rank.WARNING, Source.DEAD_LETTERS),
        (Rank.WARNING, Source.RECORDS),
        (Rank.UNCERTAIN, Source.GROUPS),
        (Rank.WARNING, Source.IDLE_DEAD_LETTERS),
        (Rank.ADVICE, Source.APPLICATIONS),
        (Rank.ADVICE, Source.IDLE_DEAD_LETTERS),
    ]
    backward = expected[::-1]
    assert sorted(backward, key=lambda pair: ranking.position(*pair)) == expected


@pytest.mark.parametrize(("is_true", "outage", "dead_letters"), [(True, Rank.ERROR, Rank.ADVICE), (False, Rank.WARNING, Rank.WARNING)])
def test_the_ranks_of_outages_and_dead_letters(is_true, outage, dead_letters):
    assert ranking.outage_rank(has_stopped_work=is_true) is outage
    assert ranking.dead_letter_rank(is_handled=is_true) is dead_letters


@pytest.mark.parametrize(
    ("error", "has_status", "expected"),
    [("MESSAGE_TOO_LARGE", False, Rank.WARNING), ("MESSAGE_TOO_LARGE", True, Rank.ADVICE), ("NOT_LEADER_OR_FOLLOWER", False, Rank.ADVICE)],
)
def test_an_error_is_a_warning_only_if_nothing_else_judges_it(error, has_status, expected):
    assert ranking.error_rank(GivenError(error, "Produce", "", "", (), 0, 0), has_status=has_status) is expected


REPLICAS = finding("rejected-request", error="NOT_ENOUGH_REPLICAS")


@pytest.mark.parametrize(
    ("problem", "age_ms", "outage", "expected"),
    [
        (Problem(Rank.UNCERTAIN, "a", "unproven"), 19_999, None, False),
        (Problem(Rank.UNCERTAIN, "a", "unproven"), 20_000, None, True),
        (Problem(Rank.UNCERTAIN, "a", "stopped"), 0, None, True),
        (Problem(Rank.UNCERTAIN, "a", "stopped"), 0, Rank.WARNING, False),
        (Problem(Rank.UNCERTAIN, "a", "stuck"), 0, Rank.WARNING, True),
        (Problem(Rank.UNCERTAIN, "a", "stuck"), 0, Rank.ERROR, False),
        (Problem(Rank.ERROR, "a", "stuck"), 0, Rank.ERROR, True),
        (Problem(Rank.ERROR, "a", "failing", (REPLICAS,)), 0, None, True),
        (Problem(Rank.ERROR, "a", "failing", (REPLICAS,)), 0, Rank.WARNING, False),
        (Problem(Rank.ERROR, "a", "failing", (REPLICAS, finding("unknown-topic"))), 0, Rank.ERROR, True),
    ],
)
def test_young_doubts_and_the_symptoms_of_an_outage_are_not_listed(problem, age_ms, outage, expected):
    assert ranking.is_listed(problem, age_ms, outage) is expected


@pytest.mark.parametrize(("topic", "times"), [("orders", 1), ("payments", 2)])
def test_a_summary_gives_advice_once_for_one_cause(topic, times):
    cause = finding("timestamps-in-seconds", topic="orders", advice="Fix it.")
    expiry = finding("expired-on-arrival", severity="hint", topic=topic, advice="Fix it.")
    assert "\n".join(application_lines([summary()], [cause, expiry])).count("Fix it.") == times
