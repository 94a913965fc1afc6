"""Tests for how long past events are kept."""

import pytest

from kafkalab.analysis.why.history import DELETED_KEPT_MS, EXPIRY_INTERVAL_MS, EventHistory
from kafkalab.engine.telemetry import events as ev


def created(topic, at_ms):
    return ev.TopicCreated(at_ms=at_ms, node_id=1, topic=topic, partitions=1, replication_factor=1)


def changed(group_id, state, at_ms):
    return ev.GroupStateChanged(at_ms=at_ms, node_id=1, group_id=group_id, old_state="", new_state=state, generation=1, members=0, cause="")


@pytest.fixture
def history():
    history = EventHistory()
    for event in (
        created("kept", 1),
        created("orders", 2),
        changed("billing", "Stable", 3),
        changed("orders", "Stable", 4),
        changed("billing", "Dead", 5),
        ev.TopicDeleted(at_ms=6, node_id=1, topic="orders"),
        created("orders", 7),
    ):
        history.add(event)
    return history


def test_events_stay_for_a_while_after_a_deletion(history):
    history.add(created("later", DELETED_KEPT_MS))
    assert len(history.all()) == 8


def test_only_the_events_of_what_was_deleted_expire(history):
    later_ms = DELETED_KEPT_MS + EXPIRY_INTERVAL_MS
    history.add(created("later", later_ms))
    assert [event.at_ms for event in history.all()] == [1, 4, 7, later_ms]
