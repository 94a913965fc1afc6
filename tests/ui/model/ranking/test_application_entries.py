"""Tests for what the entry of an application shows and offers in each state."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from kafkalab.analysis.ranking import UNPROVEN_MS, Rank
from kafkalab.analysis.telemetry.applications import InstanceSummary
from kafkalab.analysis.telemetry.findings import QuickFix
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups.skip_dialog import _proven_offsets
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.ranked_list import RankedList
from tests.support.window.findings import entry_on
from tests.support.window.telemetry_samples import START_MS
from tests.ui.model.listings.test_findings import finding
from tests.ui.model.ranking.described import described_list
from tests.ui.model.ranking.test_incidents import skip
from tests.ui.window.test_ranked_findings import FLIGHTS, tell


def found(kind, group="billing", **fields):
    texts = {"text": f"Text of {kind}.", "advice": f"Advice of {kind}.", "title": f"Title of {kind}"}
    times = {"first_ms": START_MS + 1_000, "last_ms": START_MS + 2_000}
    return replace(finding(kind, group, application="flights"), **(texts | times | fields))


def at_record(kind, offset=10**6, **fields):
    return found(kind, **({"topic": "orders", "partition": 0, "offset": offset} | fields))


UNCERTAIN = {"is_certain": False}
FIX = QuickFix("Abort transaction", "abort_transaction", ())
STATES = {
    "stuck": ("stuck", [], {}, Rank.ERROR),
    "possibly stuck": ("stuck", [at_record("no-progress", severity="hint")], UNCERTAIN, Rank.UNCERTAIN),
    "stuck at a record": ("stuck", [at_record("same-offset", 10**6), at_record("no-progress")], {}, Rank.ERROR),
    "stuck with proof": ("stuck", [found("no-progress", request_ids=((1, 2),), lesson="offsets")], {}, Rank.ERROR),
    "stuck at offset 0 of a lost topic": ("stuck", [at_record("no-progress", 0, topic="gone")], {}, Rank.ERROR),
    "stuck in an unknown group": ("stuck", [at_record("no-progress", 0, group="gone")], {}, Rank.ERROR),
    "stopped": ("stopped", [found("stopped-consuming")], {}, Rank.ERROR),
    "falling behind": ("falling-behind", [found("falling-behind")], {}, Rank.WARNING),
    "failing": ("failing", [found("rejected-request", "", action=FIX)], {}, Rank.ERROR),
    "possibly blocked": ("ok", [at_record("never-commits", 0, severity="hint")], UNCERTAIN | {"reads": ()}, Rank.UNCERTAIN),
    "unproven": ("ok", [], UNCERTAIN, Rank.UNCERTAIN),
    "crashed": ("exited", [at_record("quits-after-batch")], {"runs": 3}, Rank.ERROR),
    "vanished": ("exited", [found("never-left", severity="hint")], {"has_abandoned_group": True}, Rank.ERROR),
    "gone": ("exited", [], {"was_service": True}, Rank.UNCERTAIN),
    "failed to start": (
        "exited",
        [found("rejected-request", "", action=FIX, is_resolved=True)],
        {"has_ended_before_work": True},
        Rank.WARNING,
    ),
    "two warnings": ("ok", [found("keys-ignored", ""), found("keys-ignored", "", subject="other", text="Another.")], {}, Rank.WARNING),
    "advice": ("ok", [found("tiny-batches", "", severity="hint")], {}, Rank.ADVICE),
    "misspelled": ("ok", [found("topic-by-typo", "", topic="clicks")], {}, Rank.WARNING),
    "misspelled and deleted": ("ok", [found("topic-by-typo", "", topic="gone")], {}, Rank.WARNING),
    "about the cluster": ("ok", [found("acks-all-one-replica", "", application="", severity="hint")], {}, Rank.ADVICE),
}


@pytest.mark.parametrize("state", STATES)
def test_the_entry_of_each_state_and_what_is_left_of_it(model, findings, state, snapshot):
    status, causes, fields, rank = STATES[state]
    tell(model, status, *causes, **fields)
    model.now_ms += UNPROVEN_MS
    assert [entry.rank for entry in findings.entries] == [rank]
    assert described_list(findings) == snapshot(name="active")
    tell(model, "ok", *(replace(cause, is_resolved=True) for cause in causes))
    assert not findings.entries
    assert described_list(findings) == snapshot(name="resolved")


@pytest.mark.parametrize(("state", "is_named"), [("stuck", True), ("falling behind", True), ("possibly stuck", False), ("advice", False)])
def test_only_an_error_or_a_warning_is_named_as_the_worst_problem(model, findings, state, is_named):
    status, causes, fields, _ = STATES[state]
    tell(model, status, *causes, **fields)
    (entry,) = findings.entries
    expected = entry if is_named else None
    assert findings.worst == expected


@pytest.mark.parametrize(
    ("instance", "rank"), [({"exit_status": 3, "known_by": "process"}, Rank.ERROR), ({"known_by": "address"}, Rank.UNCERTAIN)], ids=str
)
def test_an_exit_is_worded_by_what_is_known_of_the_process(model, findings, instance, rank, snapshot):
    tell(model, "exited", has_abandoned_group=True, instances=(InstanceSummary("7", ended_ms=model.now_ms, **instance),))
    assert [entry.rank for entry in findings.entries] == [rank]
    assert described_list(findings) == snapshot


@pytest.mark.parametrize(
    ("registry", "subject", "expected"),
    [(True, "orders-value", ["schemas.subject", "show"]), (True, "", ["show"]), (False, "orders-value", ["show"])],
)
def test_a_schema_finding_leads_to_its_subject(model, findings, registry, subject, expected, snapshot):
    tell(model, "ok", found("unknown-schema-id", "", subject=subject))
    model.schema_registry = SimpleNamespace(failure="") if registry else None
    assert [action.action for action in findings.entries[0].actions] == expected
    assert described_list(findings) == snapshot


@pytest.mark.parametrize(("partition", "ahead", "is_offered"), [(0, 0, True), (0, -1, False), (9, -1, True)])
def test_only_the_committed_offset_of_its_own_partition_makes_a_skip_needless(model, findings, partition, ahead, is_offered):
    committed = model.groups["billing"].partitions[TopicPartition("orders", 0)].committed
    tell(model, "stuck", at_record("no-progress", committed + ahead, partition=partition))
    assert ("skip" in [action.action for action in findings.entries[0].actions]) is is_offered


@pytest.mark.parametrize("groups", [("billing",), ("audit", "billing"), ("audit", "mail")], ids=str)
def test_the_title_names_the_group_only_if_the_application_has_several(model, findings, groups, snapshot):
    tell(model, "stuck", found("no-progress"))
    model.applications["flights"].groups = groups
    assert len(findings.about([Link.group("billing")])) == 1
    assert described_list(findings) == snapshot


@pytest.mark.parametrize("applications", [1, 6])
def test_skipped_records_lead_with_the_latest_warning(model, findings, applications, snapshot):
    hints = [skip(model, application=f"test-{number}", first_ms=START_MS + number) for number in range(applications)]
    own = [skip(model, subject="a", text="A hint.", first_ms=START_MS + 1_000), skip(model, severity="warning", first_ms=START_MS + 2_000)]
    tell(model, "ok", *hints, *own)
    assert [entry.rank for entry in findings.entries] == [Rank.WARNING, Rank.ADVICE]
    assert described_list(findings) == snapshot


def test_a_dismissal_does_not_apply_to_earlier_times(model, findings):
    tell(model, "exited", at_record("quits-after-batch"))
    findings.dismiss(findings.entries[0])
    assert not findings.entries
    model.now_ms -= 1
    assert len(findings.entries) == 1


def test_clearing_keeps_what_is_still_going_on_and_what_ends_later(model, findings):
    tell(model, "stuck")
    findings.clear()
    assert findings.worst is findings.entries[0]
    model.now_ms += 1_000
    tell(model, "ok")
    assert len(findings.resolved()) == 1


def test_a_hidden_list_shows_nothing_until_it_is_shown_again(model, findings):
    tell(model, "stuck")
    tell(model, "ok", found("keys-ignored", ""))
    assert len(findings.entries) == len(findings.resolved()) == 1
    findings.set_hidden(True)
    assert described_list(findings) == ""
    findings.set_hidden(False)
    assert len(findings.entries) == 1


def test_a_feature_can_add_entries_and_take_them_back(model, findings):
    tell(model, "falling-behind")
    assert len(findings.entries) == 1
    findings.report("connect", [entry_on(FLIGHTS, "A task has failed.")])
    assert findings.marks[FLIGHTS].headline == "A task has failed."
    findings.report("connect", [])
    assert findings.marks[FLIGHTS].is_status


def test_the_list_of_another_time_is_built_from_that_model(model, findings):
    assert findings.of(model) is findings
    tell(model, "stuck")
    other = RankedList(type(model)())
    assert not other.entries
    assert len(other.of(model).entries) == 1
    assert not other.entries


def test_a_stop_keeps_a_record_that_is_still_next_open_and_skippable(model, findings):
    blocking = at_record("repeated-exception", is_record_proven=True)
    tell(model, "stuck", blocking)
    tell(model, "exited", blocking, instances=(InstanceSummary("7", ended_ms=model.now_ms, was_stopped=True),))
    assert "skip" in [action.action for action in findings.worst.actions]
    assert _proven_offsets(model, "billing", TopicPartition("orders", 0)) == {blocking.offset}
    assert not findings.resolved()
    tell(model, "ok", replace(blocking, is_resolved=True))
    assert len(findings.resolved()) == 1
