"""Tests for share session epochs, closing and limits."""

import uuid
from types import SimpleNamespace
from typing import TYPE_CHECKING

import pytest

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.share.state import ShareState
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord
from tests.support.clients.share_member import acquired, rows

if TYPE_CHECKING:
    from tests.unit.engine.share.conftest import ShareWorld

ACCEPT = AcknowledgeType.ACCEPT


def test_requests_out_of_turn_are_rejected_and_leave_the_session_as_it_is(world: ShareWorld) -> None:
    world.add(1)
    a = world.member("a")
    assert a.fetch(share_session_epoch=1).error_code == a.acknowledge(share_session_epoch=-1) == Errors.SHARE_SESSION_NOT_FOUND
    assert a.fetch((0, 0, ACCEPT), share_session_epoch=0).error_code == Errors.INVALID_REQUEST
    a.take()
    for epoch in (0, 2, -2):
        assert a.acknowledge((0, 0, ACCEPT), share_session_epoch=epoch) is Errors.INVALID_SHARE_SESSION_EPOCH
    for fields in ({"member_id": ""}, {"member_id": "x" * 37}, {"group_id": None}, {"is_renew_ack": True}, {"share_acquire_mode": 2}):
        assert a.fetch(share_session_epoch=1, **fields).error_code == Errors.INVALID_REQUEST
    assert a.acknowledge((0, 0, ACCEPT)) is Errors.NONE


def test_an_empty_partition_is_listed_only_when_it_joins_the_session(world: ShareWorld) -> None:
    a = world.member("a")
    assert [list(rows(a.fetch())) for _ in range(2)] == [[0], []]


@pytest.mark.parametrize("how", ["fetch", "acknowledge", "disconnect"])
def test_the_end_of_a_session_releases_its_records(world: ShareWorld, how: str) -> None:
    world.add(2)
    a, b = world.member("a"), world.member("b")
    a.take(), b.take()
    a.disconnect() if how == "disconnect" else getattr(a, how)((0, 0, ACCEPT), share_session_epoch=-1)
    assert b.take() == [(0 if how == "disconnect" else 1, 1, 2)]
    assert a.fetch().error_code == Errors.SHARE_SESSION_NOT_FOUND


def test_a_member_keeps_its_locks_in_a_new_session(world: ShareWorld) -> None:
    world.add(2)
    before, again = world.member("a"), world.member("a")
    assert (before.take(), again.take()) == ([(0, 1, 1)], [])
    before.disconnect()
    assert again.acknowledge((0, 1, ACCEPT)) is Errors.NONE


def test_the_fetch_of_a_client_that_has_gone_acquires_nothing(world: ShareWorld) -> None:
    a, b = world.member("a", waits=False), world.member("b")
    a.fetch(max_wait=4_000), b.take(), a.disconnect()
    world.add(1)
    assert b.take() == [(0, 0, 1)]


def test_the_offsets_of_a_group_without_sessions_can_be_altered(world: ShareWorld) -> None:
    world.add(4)
    a = world.member("a")
    a.take(), a.disconnect()
    assert world.level() is None and world.states[0].batches[0].delivery_count == 1
    world.states[0] = ShareState(1, 2)
    assert world.member("b").take() == [(2, 3, 1)]


def test_partitions_that_are_forgotten_or_unknown(world: ShareWorld) -> None:
    a = world.member("a", partitions=(0, 1, 7))
    assert {index: row.error_code for index, row in rows(a.fetch()).items()} == {0: 0, 1: 0, 7: Errors.UNKNOWN_TOPIC_OR_PARTITION}
    world.add(1, index=1)
    assert a.take(topics=[], forgotten_topics_data=[{"topic_id": a.topic_id, "partitions": [1, 7]}]) == []
    world.add(2)
    response = a.fetch(topics=[{"topic_id": uuid.UUID(int=77), "partitions": [{"partition_index": 5}]}])
    assert rows(response)[5].error_code == Errors.UNKNOWN_TOPIC_ID and acquired(response) == [(0, 1, 1)]
    world.delete("t")
    assert world.level() is None and a.acknowledge((0, 1, ACCEPT)) is Errors.UNKNOWN_TOPIC_ID


def test_the_permission_for_a_topic_is_checked_for_each_request(world: ShareWorld) -> None:
    world.add(1, 1)
    a = world.member("a")
    a.take(max_records=1)
    a.access = SimpleNamespace(allows=lambda operation, resource_type, name: name != "t")
    response = a.fetch(topics=[])
    assert rows(response)[0].error_code == Errors.TOPIC_AUTHORIZATION_FAILED and not rows(response)[0].records
    assert a.acknowledge((0, 0, ACCEPT)) is Errors.TOPIC_AUTHORIZATION_FAILED
    a.access = None
    assert a.take((0, 0, ACCEPT)) == [(1, 1, 1)]


@pytest.mark.parametrize("world", [{"group.share.max.share.sessions": "1", "group.share.max.size": "1"}], indirect=True)
def test_the_limit_of_sessions(world: ShareWorld) -> None:
    a = world.member("a")
    a.take()
    assert world.member("b").fetch().error_code == Errors.SHARE_SESSION_LIMIT_REACHED
    a.disconnect()
    assert world.member("b").take() == []


def test_share_groups_need_their_feature_level(world: ShareWorld) -> None:
    world.commit(FeatureLevelRecord(name="share.version", feature_level=0))
    world.settle()
    response = world.member("a").fetch()
    assert response.error_code == Errors.UNSUPPORTED_VERSION and "share.version" in response.error_message
