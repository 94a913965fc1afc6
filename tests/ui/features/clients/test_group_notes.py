"""Tests for the notes that explain a group's offset lag."""

import pytest

from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.clients.group_notes import LASTING_LAG_MS, group_note
from tests.support.window.large_cluster import attached_model
from tests.support.window.telemetry_samples import START_MS


def note_after(span_ms, *, assigned, committed):
    """Return the note about a group that has committed an offset in ``orders-0``, which ends at 10."""
    member = lv.GroupMemberLevel(member_id="a", instance_id=None, client_id="c", client_host="", assignment=((assigned, 0),))
    details = {"coordinator_id": 1, "generation": -1, "protocol_type": "consumer", "protocol": "", "leader_id": ""}
    levels = {
        lv.GroupKey("billing"): lv.GroupLevel(state="Stable", members=(member,), **details),
        lv.GroupOffsetKey("billing", "orders", 0): lv.GroupOffsetLevel(offset=committed, leader_epoch=0, metadata="", commit_ms=-1),
    }
    for topic in ("orders", "refunds"):
        levels[lv.TopicKey(topic)] = lv.TopicLevel(
            topic_id=topic, partitions=1, replication_factor=1, internal=False, min_insync_replicas=1, order=0
        )
        levels[lv.PartitionKey(topic, 0)] = lv.PartitionLevel(1, 0, 0, (1,), (1,))
        levels[lv.ReplicaKey(1, topic, 0)] = lv.ReplicaLevel(True, 0, 0, 10, 10, 0, 1)
    model = attached_model()
    model.apply([], levels, 0, START_MS)
    model.apply([], {}, 0, START_MS + 1_000)
    model.apply([], {}, 0, START_MS + 1_000 + span_ms)
    return group_note(model, model.groups["billing"])


@pytest.mark.parametrize(("assigned", "committed"), [("refunds", 4), ("orders", 9), ("hidden", 10)], ids=["left", "marker", "hidden"])
def test_a_misleading_lag_is_explained(assigned, committed, snapshot):
    assert note_after(LASTING_LAG_MS, assigned=assigned, committed=committed).headline == snapshot


@pytest.mark.parametrize(("span_ms", "committed"), [(5_000, 9), (LASTING_LAG_MS, 4), (LASTING_LAG_MS, 10)], ids=["new", "real", "none"])
def test_an_ordinary_lag_has_no_note(span_ms, committed):
    assert note_after(span_ms, assigned="orders", committed=committed) is None
