"""Tests for how a follower's requests update its fetch session."""

import uuid

from kafkalab.engine.replica.fetch_session import INITIAL_EPOCH, NO_SESSION
from kafkalab.engine.replica.fetch_session_handler import FetchSessionHandler

TOPIC = uuid.UUID(int=1)
A, B = (TOPIC, 0), (TOPIC, 1)


def started() -> FetchSessionHandler:
    """A session with both partitions, after its first request."""
    session = FetchSessionHandler()
    session.add(A)
    session.add(B)
    assert session.sent() == {}
    session.succeeded(7)
    return session


def test_a_request_contains_what_has_changed_and_what_to_remove() -> None:
    session = started()
    assert (session.session_id, session.epoch, list(session.changed)) == (7, 1, [])
    session.add(B)
    session.remove(A)
    assert list(session.changed) == [B]
    assert session.sent() == {TOPIC: [0]}
    assert session.partitions == {B}
    session.succeeded(7)
    assert session.epoch == 2


def test_a_partition_that_comes_back_before_the_next_request_is_not_removed() -> None:
    session = started()
    session.remove(A)
    session.add(A)
    assert session.sent() == {}
    assert session.partitions == {A, B}


def test_a_partition_that_was_never_sent_need_not_be_removed() -> None:
    session = FetchSessionHandler()
    session.add(A)
    session.remove(A)
    assert session.will_be_empty()
    assert session.sent() == {}


def test_a_session_without_partitions_ends() -> None:
    session = started()
    session.remove(A)
    assert not session.will_be_empty()
    session.remove(B)
    assert session.will_be_empty()


def test_a_restart_sends_all_partitions_again() -> None:
    session = started()
    session.remove(A)
    session.restart(NO_SESSION, [B])
    assert (session.session_id, session.epoch, list(session.changed)) == (NO_SESSION, INITIAL_EPOCH, [B])
    assert session.sent() == {}
