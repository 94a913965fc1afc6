"""Tests for the sentences on the topic diagram's cards."""

from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.requests.transfers import Write
from kafkalab.ui.bridge.programs import PartitionReport, ProgramReport, ProgramSpec, ProgramState, ProgramStatus
from kafkalab.ui.features.flow import card_notes
from kafkalab.ui.features.flow.control_drawing import add_end_links
from kafkalab.ui.features.flow.controls import Button, Press
from kafkalab.ui.features.flow.quick_settings import setting_words
from kafkalab.ui.features.flow.topic_clients import write_trouble
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.widgets.figures.shapes import Box, Drawing
from tests.support.window.flow_samples import rough_width


def test_a_consumer_says_where_it_began(snapshot: SnapshotAssertion) -> None:
    reports = [PartitionReport(number, 1, 0, assigned_at=offset) for number, offset in enumerate((7, -1, -1, None))]
    assert [card_notes.start_note(reports, {}, reset) for reset in ("earliest", "latest")] == snapshot
    assert not card_notes.start_note(reports[:1], {0: 8}, "earliest")


def test_a_consumer_names_the_timeout_that_applies(snapshot: SnapshotAssertion) -> None:
    spec = ProgramSpec("reader", "consumer", "orders", {"max.poll.interval.ms": "15000"})

    def note(state: ProgramState, hung_at_ms: float, now_ms: float, is_member: bool, is_joined: bool = True) -> str:
        status = ProgramStatus(spec, state, "", ProgramReport(is_joined=is_joined, hung_at_ms=hung_at_ms), ())
        return card_notes.timeout_note(status, now_ms, is_member=is_member)

    running, crashed = ProgramState.RUNNING, ProgramState.CRASHED
    hung = [note(running, 1_000, 5_000, True), note(running, 1_000, 17_000, False)]
    assert [*hung, note(crashed, 0, 0, True), note(crashed, 0, 0, False)] == snapshot
    assert not note(running, 0, 0, True) and not note(running, 1_000, 5_000, False)
    assert not note(crashed, 1_000, 17_000, False) and not note(crashed, 0, 0, False, is_joined=False)
    assert note(crashed, 0, 0, True, is_joined=False) == note(crashed, 0, 0, True), "it crashed before it could report its join"


def test_a_producer_shows_a_rejected_or_unanswered_write_until_one_succeeds() -> None:
    good = Write(0, "shop", 1, 0, range(1), 1, 0, {}, -1, None, None, None)
    rejected, pending = good._replace(error="NOT_ENOUGH_REPLICAS"), good._replace(is_pending=True)
    assert write_trouble([rejected, good._replace(partition=1)], 100) == ("✕ NOT_ENOUGH_REPLICAS", Tone.ERROR)
    assert write_trouble([pending], 3_000)[1] is Tone.WARN
    assert not write_trouble([rejected, good], 100) and not write_trouble([rejected], 60_000) and not write_trouble([pending], 100)


def test_the_demo_producer_names_the_partitions_that_no_key_reaches(snapshot: SnapshotAssertion) -> None:
    assert not card_notes.unused_partitions_note(6)
    assert card_notes.unused_partitions_note(7) == snapshot


def test_links_leave_room_for_the_name() -> None:
    buttons = (Button("Stop", Press("stop"), "", labels=("Stop", "Start")), Button("⋯", Press("more"), ""))
    assert add_end_links(Drawing(300), buttons, Box(0, 0, 140, 18), rough_width).width >= 80


def test_a_rate_of_one_is_singular(snapshot: SnapshotAssertion) -> None:
    assert [setting_words("rate", value) for value in ("1", "2")] == snapshot
