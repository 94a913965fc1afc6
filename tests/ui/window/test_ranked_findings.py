"""Tests that the Findings page, the top bar, the sidebar, Flow and the time strip all follow one ranked list."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QAbstractButton

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry import ledger as lg
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, InstanceSummary, TopicReads
from kafkalab.analysis.telemetry.findings import FindingsKey, FindingsLevel, QuickFix
from kafkalab.ui.features.flow.caption import Subject
from kafkalab.ui.features.flow.caption_order import captions_of
from kafkalab.ui.features.flow.project_scene import NodeId, project_graph
from kafkalab.ui.features.topics.fresh_start import FreshStartDialog
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import UNPROVEN
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.model.ranking.health import shown_health
from kafkalab.ui.model.ranking.of_cluster import loss_words
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from tests.support.window import telemetry_samples as samples
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click_in_sidebar
from tests.ui.model.listings.test_findings import finding
from tests.ui.window.test_main_window import gateway, host, make_window, model

__all__ = ["gateway", "host", "make_window", "model"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

FLIGHTS = Link.application("flights")
BAD_RECORD = replace(
    finding("quits-after-batch", "billing", application="flights"), text="It failed.", topic="orders", partition=1, offset=10**6
)


@pytest.fixture
def cluster(model):
    return samples.running(model)


@pytest.fixture
def findings(model, cluster):
    return RankedList(model)


def tell(model: ClusterModel, status, *found, name="flights", **fields):
    ended_ms = model.now_ms if status == "exited" else None
    instances = (InstanceSummary("7", ended_ms=ended_ms, known_by="process"),)
    reads = (TopicReads("orders", "billing", lag=9),)
    fields = {"instances": instances, "reads": reads} | fields
    summary = ApplicationSummary(name=name, status=status, status_reason="Why.", ended_ms=ended_ms, **fields)
    return model.apply([], {ApplicationKey(name): summary, FindingsKey(): FindingsLevel(findings=found)}, 0, model.now_ms + 1)


def outline(findings):
    return [(entry.rank, entry.title) for entry in findings.entries]


def test_a_healthy_cluster_has_no_entries(findings):
    assert not findings.entries
    assert not findings.resolved()


def test_a_broker_kill_is_one_entry_that_marks_only_the_broker(model, cluster, findings):
    cluster.kill(2)
    cluster.run(model, 500)
    tell(model, "stuck", is_certain=False)
    assert outline(findings) == [(Rank.ERROR, "Broker 2")]
    assert set(findings.marks) == {Link.node(2)}


def test_an_outage_absorbs_the_errors_that_it_causes(model, cluster, findings):
    cluster.kill(2)
    cluster.run(model, 500)
    tell(model, "failing", replace(finding("rejected-request", application="flights"), error="NOT_ENOUGH_REPLICAS"))
    assert outline(findings) == [(Rank.ERROR, "Broker 2")]


def test_a_crash_outranks_an_outage_once_the_leaders_have_moved(model, cluster, findings):
    cluster.kill(2)
    cluster.run(model, 15_000)
    tell(model, "exited", BAD_RECORD)
    assert outline(findings) == [(Rank.ERROR, "flights"), (Rank.WARNING, "Broker 2")]


@pytest.mark.integration
def test_an_outage_in_which_work_continues_does_not_hide_a_possible_hang(model, cluster, findings):
    cluster.kill(2)
    cluster.run(model, 15_000)
    tell(model, "stuck", is_certain=False)
    assert outline(findings) == [(Rank.WARNING, "Broker 2"), (Rank.UNCERTAIN, "flights")]


@pytest.mark.integration
@pytest.mark.parametrize("lost", [0, 5])
def test_a_resolved_outage_says_how_many_records_it_lost(model, cluster, findings, lost, snapshot):
    def count(records):
        counts = (lg.ProducerCounts("shop", acknowledged=100, lost=records),)
        model.apply([], {lg.LedgerKey("orders"): lg.LedgerLevel(producers=counts)}, 0, model.now_ms)

    count(3)
    cluster.kill(2)
    cluster.run(model, 15_000)
    count(3 + lost)
    cluster.restart(2)
    cluster.run(model, 10_000)
    (outage,) = findings.resolved()
    assert (outage.rank, model.episodes.past_outages[0].lost) == (Rank.ERROR, lost)
    assert outage.text == snapshot


@pytest.mark.integration
def test_the_banner_and_the_caption_of_an_outage_say_whether_anything_was_lost(model, cluster, findings):
    counts = (lg.ProducerCounts("shop", acknowledged=100),)
    model.apply([], {lg.LedgerKey("orders"): lg.LedgerLevel(producers=counts)}, 0, model.now_ms)
    cluster.kill(2)
    cluster.run(model, 15_000)
    verdict = loss_words(model.episodes.outage)
    assert verdict
    assert findings.about([Link.cluster()])[0].cause.endswith(verdict)
    assert verdict in captions_of(Subject(model, [], model.now_ms))[0].text


@pytest.mark.integration
def test_an_outage_claims_no_safety_without_a_ledger(model, cluster):
    cluster.kill(2)
    cluster.run(model, 15_000)
    assert not model.episodes.outage.is_loss_known


def test_an_error_that_ends_is_resolved_once(model, findings):
    tell(model, "stuck", finding("no-progress", application="flights"))
    tell(model, "ok", finding("no-progress", application="flights", is_resolved=True))
    assert not findings.entries
    assert [entry.rank for entry in findings.resolved()] == [Rank.ERROR]
    findings.clear()
    assert not findings.resolved()


@pytest.mark.parametrize("is_resolved", [False, True])
def test_a_partitioner_mismatch_is_one_row(model, findings, is_resolved):
    kinds = ("keys-not-copartitioned", "key-in-two-partitions")
    tell(model, "ok", *(finding(kind, application="flights", is_resolved=is_resolved) for kind in kinds))
    assert len([*findings.entries, *findings.resolved()]) == 1


def test_a_finding_marks_only_its_own_group_of_an_application(model, findings):
    tell(model, "stuck", finding("no-progress", "billing", application="flights"))
    model.applications["flights"].groups = ("audit", "billing")
    findings.invalidate()
    assert set(findings.marks) == {FLIGHTS, Link.group("billing")}


def test_a_doubt_that_ends_leaves_nothing(model, findings):
    tell(model, "stuck", is_certain=False)
    assert findings.marks[FLIGHTS].rank is Rank.UNCERTAIN
    tell(model, "ok")
    assert not findings.resolved()


def test_advice_appears_only_on_its_application(model, findings):
    tell(model, "ok", replace(finding("tiny-batches", application="flights"), severity="hint"))
    assert not findings.marks
    assert not findings.about([Link.cluster()])
    assert [entry.rank for entry in findings.about([FLIGHTS])] == [Rank.ADVICE]


def test_dead_letters_stay_dismissed_until_more_arrive(model, cluster, findings):
    tell(model, "ok", dead_letter_topics=("orders",))
    findings.dismiss(findings.marks[Link.topic("orders")])
    assert not findings.entries
    cluster.run(model, 2_000)
    assert outline(findings) == [(Rank.WARNING, "orders")]


@pytest.mark.parametrize(("offset", "is_offered"), [(10**6, True), (0, False)])
def test_a_record_can_be_skipped_unless_the_group_is_past_it(model, findings, offset, is_offered):
    tell(model, "exited", replace(BAD_RECORD, offset=offset))
    assert ("skip" in [action.action for action in findings.entries[0].actions]) is is_offered


@pytest.mark.integration
def test_every_mark_shows_a_crash_and_one_click_reaches_its_record(model, cluster, make_window):
    window = make_window()
    assert not window.sidebar.tree.counts
    window.apply(tell(model, "exited", BAD_RECORD))
    window.stage.show_page(CLUSTER, "main")
    window.refresh()
    row = window.sidebar.model.index_of(FLIGHTS)
    mark = window.sidebar.tree_of(row).marks[FLIGHTS]
    node = project_graph(window.cluster, window.context.findings).nodes[NodeId("application", "flights")]
    assert (mark.sign.tone, node.tone, window.stage.diagnosis.shown.tone) == (Tone.ERROR,) * 3
    assert mark.label == node.short_warning
    assert window.strip.newest.whole_text() == window.stage.diagnosis.shown.headline

    assert [(count.sign.tone, count.label) for count in window.sidebar.tree.counts] == [(Tone.ERROR, "1")]
    window.top_bar.pill.click()
    assert window.stage.page.subject == FLIGHTS

    click_in_sidebar(window, Link.place(FINDINGS))
    window.refresh()
    page = window.context.content(FINDINGS)
    assert not obstacles(page)
    (card,) = page.current.widgets
    assert (card.main.objectName(), card.remedy.objectName()) == ("record", "skip")
    card.main.click()
    assert (window.stage.current, window.selection.link) == (TOPIC, Link.of_partition("orders", 1))


@pytest.mark.integration
def test_a_mystery_lesson_hides_the_list(model, cluster, make_window):
    window = make_window()
    window.apply(tell(model, "exited", BAD_RECORD))
    window.context.hide_diagnoses(True)
    assert "flights" not in window.top_bar.pill.text() + window.top_bar.pill.toolTip()
    assert not window.sidebar.tree.counts
    assert "It failed." not in window.strip.newest.whole_text()


def test_a_crash_loop_is_one_entry_and_is_not_also_resolved(model, findings):
    tell(model, "exited", BAD_RECORD)
    since_ms = findings.entries[0].since_ms
    tell(model, "ok", replace(BAD_RECORD, is_resolved=True))
    tell(model, "ok", is_certain=False)
    tell(model, "stuck", replace(BAD_RECORD, is_resolved=True), finding("same-records-each-start", application="flights"))
    assert [entry.since_ms for entry in findings.entries] == [since_ms]
    assert not findings.resolved()


def test_a_slow_consumer_that_crashes_has_crashed_since_its_exit(model, cluster, findings):
    tell(model, "falling-behind")
    cluster.run(model, 2_000)
    exited_ms = model.now_ms
    tell(model, "exited", BAD_RECORD)
    assert [entry.since_ms for entry in findings.entries] == [exited_ms]


def test_a_hung_consumer_that_leaves_its_group_has_stopped_since_it_left(model, cluster, findings):
    tell(model, "ok", is_certain=False)
    cluster.run(model, 2_000)
    left = replace(finding("max-poll-interval", "billing", application="flights"), first_ms=model.now_ms)
    tell(model, "stopped", left)
    assert [entry.since_ms for entry in findings.entries] == [left.first_ms]


@pytest.mark.parametrize(("began_ms", "count"), [(1, 1), (-60_000, 2)], ids=["during", "before"])
def test_a_symptom_that_was_hidden_is_not_resolved_separately(model, findings, began_ms, count):
    cause = replace(finding("same-offset", "billing", application="flights"), first_ms=model.now_ms)
    symptom = finding("no-progress", "billing", application="flights", is_resolved=True)
    symptom = replace(symptom, first_ms=model.now_ms + began_ms, last_ms=model.now_ms + began_ms)
    tell(model, "stuck", cause)
    tell(model, "ok", symptom)
    assert len(findings.resolved()) == count


def test_a_crash_is_resolved_although_the_restarted_consumer_has_yet_to_prove_itself(model, findings):
    tell(model, "exited", BAD_RECORD)
    tell(model, "ok", is_certain=False)
    assert not findings.entries
    assert [entry.rank for entry in findings.resolved()] == [Rank.ERROR]


@pytest.mark.integration
def test_lag_without_evidence_of_keeping_up_becomes_uncertain(model, cluster, findings):
    tell(model, "ok", is_certain=False)
    assert not findings.entries
    cluster.run(model, 21_000)
    assert outline(findings) == [(Rank.UNCERTAIN, "flights")]


def test_a_misspelled_topic_is_marked_and_leads_to_its_records(model, findings):
    tell(model, "ok", replace(finding("topic-by-typo", application="flights"), topic="clicks"))
    assert set(findings.marks) == {FLIGHTS, Link.topic("clicks")}
    assert findings.entries[0].actions[0].subject == ("clicks",)


INJECTED = replace(
    finding("injected-fault", application="flights"), severity="hint", action=QuickFix("End the fault", "remove_rule", (("rule_id", 1),))
)


@pytest.mark.parametrize(("status", "symptoms"), [("waiting", ()), ("stuck", (replace(BAD_RECORD, kind="no-progress"),))])
def test_an_injected_fault_is_one_entry_that_offers_to_end_it_and_points_at_no_record(model, findings, status, symptoms):
    tell(model, status, *symptoms, INJECTED)
    (entry,) = findings.entries
    actions = [action.action for action in entry.actions]
    assert entry.findings[0] == INJECTED
    assert actions[0] == "fix"
    assert not {"skip", "record", "oldest_waiting"} & set(actions)


def test_a_rebalance_that_waits_for_a_rule_has_no_entry_of_its_own(model, findings):
    group = model.groups["billing"]
    group.state = "PreparingRebalance"
    group.rebalance_began_ms = model.now_ms - 60_000
    assert outline(findings) == [(Rank.WARNING, "billing")]
    tell(model, "waiting", INJECTED)
    model.applications["flights"].groups = ("billing",)
    assert outline(findings) == [(Rank.WARNING, "flights")]


def test_a_service_that_failed_to_start_is_a_warning_until_it_is_dismissed(model, findings):
    rejection = replace(finding("rejected-request", application="flights", is_resolved=True), last_ms=model.now_ms)
    tell(model, "exited", rejection, has_ended_before_work=True)
    assert outline(findings) == [(Rank.WARNING, "flights")]
    assert not findings.resolved()
    findings.clear()
    assert not findings.entries


def test_dead_letters_follow_a_doubt_once_they_have_stopped_arriving(model, cluster, findings):
    cluster.run(model, 2_000)
    tell(model, "stopped", is_certain=False, dead_letter_topics=("orders",))
    assert outline(findings) == [(Rank.WARNING, "orders"), (Rank.UNCERTAIN, "flights")]
    for partition in model.topics["orders"].partitions.values():
        partition.records.rate = 0.0
    findings.invalidate()
    assert outline(findings) == [(Rank.UNCERTAIN, "flights"), (Rank.WARNING, "orders")]


@pytest.mark.parametrize(
    ("status", "found", "fields"),
    [
        pytest.param("ok", (), {"is_certain": False}, marks=pytest.mark.integration),
        ("stuck", (finding("max-poll-interval", application="flights"),), {"is_certain": False}),
        ("waiting", (INJECTED,), {}),
        ("exited", (BAD_RECORD,), {}),
        ("exited", (), {"has_abandoned_group": True}),
        ("exited", (), {"was_service": True}),
    ],
)
def test_the_page_of_an_application_repeats_its_mark(model, cluster, findings, status, found, fields):
    tell(model, status, *found, **fields)
    cluster.run(model, 21_000 if status == "ok" else 0)
    mark = findings.marks[FLIGHTS]
    sign = findings.status_of(model.applications["flights"]).sign
    assert (sign.glyph, sign.word, sign.tone) == (mark.sign.glyph, mark.label, mark.sign.tone)


def test_a_warning_that_is_not_about_the_status_leaves_the_status(model, findings):
    tell(model, "ok", finding("keys-ignored", application="flights"))
    assert findings.status_of(model.applications["flights"]).sign.tone is Tone.OK


def test_waiting_records_are_never_called_possibly_ok(model, findings):
    tell(model, "ok", is_certain=False)
    status = model.applications["flights"].shown_status()
    assert status.sign is UNPROVEN
    assert not status.is_notable


@pytest.mark.integration
@pytest.mark.parametrize(("after_ms", "link"), [(500, Link.node(2)), (15_000, FLIGHTS)], ids=["offline", "degraded"])
def test_the_pill_names_the_worse_of_an_outage_and_a_crash(model, cluster, findings, after_ms, link, snapshot):
    cluster.kill(2)
    cluster.run(model, after_ms)
    tell(model, "exited", BAD_RECORD)
    shown = shown_health(model, findings)
    assert (shown.sign.tone, shown.link, shown.others) == (Tone.ERROR, link, 1)
    assert shown.text == snapshot


@pytest.mark.integration
@pytest.mark.parametrize("width", [820, 1366])
def test_a_long_pill_moves_no_button(cluster, make_window, width):
    window = make_window()
    bar = window.top_bar

    def places():
        bar.resize(width, bar.height())
        bar.layout().activate()
        return [button.pos() for button in bar.findChildren(QAbstractButton) if button.isVisible()]

    before = places()
    short = bar.pill.width()
    bar.pill.say("✕", "error", "long " * 50, others=3)
    assert places() == before
    assert bar.pill.width() > short


@pytest.mark.parametrize("status", ["falling-behind", "ok"])
def test_a_resolved_problem_keeps_its_present_tense_and_its_rates_for_the_details(model, findings, status, snapshot):
    slow = replace(finding("falling-behind", application="flights"), title="Slow", text="flights is slow. It processes 2 per second.")
    tell(model, status, slow)
    tell(model, "ok", replace(slow, is_resolved=True))
    summary, details = findings.resolved()[0].text.splitlines()
    assert summary == snapshot
    assert details == slow.text


@pytest.mark.integration
@pytest.mark.parametrize("remedy", ["skip", "dead_letters.resend"])
def test_the_banner_above_the_records_offers_their_remedy(model, cluster, make_window, remedy):
    window = make_window()
    window.apply(tell(model, "exited", BAD_RECORD) if remedy == "skip" else tell(model, "ok", dead_letter_topics=("orders",)))
    window.context.take_notice_action(window.context.findings.entries[0].actions[0])
    window.refresh()
    assert window.stage.diagnosis.shown.actions[0].action == remedy
    window.stage.show_page(TOPIC, "partitions")
    window.refresh()
    assert window.stage.diagnosis.shown.actions[0].action == "record"


@pytest.mark.integration
def test_a_click_on_trace_focuses_its_empty_field(cluster, make_window):
    window = make_window()
    click_in_sidebar(window, Link.place(TRACE))
    assert window.focusWidget() is window.context.content(TRACE).search


@pytest.mark.integration
def test_deleting_all_records_dismisses_the_exits(model, cluster, make_window):
    window = make_window()
    window.apply(tell(model, "exited", was_service=True, runs=1))
    cluster.run(model, 21_000)
    assert outline(window.context.findings) == [(Rank.UNCERTAIN, "flights")]
    FreshStartDialog(window.context).succeed({})
    assert not window.context.findings.entries
