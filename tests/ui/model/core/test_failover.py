"""Tests for the leadership history and its markers."""

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone

TP = TopicPartition("orders", 1)


def test_bands_touch_each_other_and_gaps_are_measured() -> None:
    history = FailoverHistory()
    assert history.lead(TP, 2, 4, 1_000) == -1
    history.lose(TP, 4_113)
    history.lose(TP, 4_500)
    assert history.longest_gap(0, 5_000) == (887, TP)
    assert history.lead(TP, 3, 5, 5_652) == 1_539
    assert history.lead(TP, 3, 6, 9_000) == -1, "the same leader in a new epoch goes on"
    assert [(band.leader, band.start_ms, band.end_ms) for band in history.bands[TP]] == [
        (2, 1_000, 4_113),
        (-1, 4_113, 5_652),
        (3, 5_652, -1),
    ]
    assert history.longest_gap(6_000, 9_000) == (0.0, None)


def test_the_mark_of_a_fencing_has_its_elections_and_the_recovery_of_its_broker() -> None:
    history = FailoverHistory()
    history.mark_fenced(1_000, "fenced", Link.node(2))
    for at_ms in (1_010, 1_011, 1_012, 1_013):
        history.count_election(at_ms)
        assert history.take_changed()
    history.count_election(9_000)
    assert not history.take_changed()
    history.note_resumed_writes(Link.node(3), "writes resumed")
    assert not history.take_changed(), "another broker's outage"
    history.note_resumed_writes(Link.node(2), "writes resumed")
    assert history.take_changed()
    assert history.marks[-1].label == "fenced, 4 elections, writes resumed"


def test_a_wait_does_not_reach_back_into_the_gap_before_its_leader() -> None:
    history = FailoverHistory()
    history.lead(TP, 2, 4, 1_000)
    history.lose(TP, 2_000)
    history.lead(TP, 3, 5, 11_000)
    history.hold(TP, (), 1_900)
    assert history.longest_wait(0, 12_000, [TP]) == 1_000


def test_changed_marker_text_counts_as_a_change() -> None:
    history = FailoverHistory()
    mark = history.mark(1_000, "broker 1 – broker 2 cut", Tone.ERROR, Link.between(1, 2))
    assert history.take_changed() and not history.take_changed()
    history.relabel(mark, "broker 1 cut off", Link.node(1))
    assert history.take_changed() and mark.link == Link.node(1)
