"""Tests for tracking voter sets by offset, including after truncation and deletion of the log prefix."""

import uuid

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.raft.metadata_log import values_batch
from kafkalab.engine.raft.voter_history import BOOTSTRAP_OFFSET, VoterHistory, voters_value
from kafkalab.engine.raft.voters import Voter, VoterKey, VoterSet
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.record.quorum_records import (
    VoterRecord,
    control_batch,
    decode_kraft_version,
    decode_voters,
    encode_kraft_version,
    encode_voters,
)
from tests.unit.engine.raft.simulation import FakeLog


def voter(node_id: int, disk: int = 0, port: int = 9_093) -> Voter:
    key = VoterKey(node_id, uuid.UUID(int=1_000 + 100 * disk + node_id))
    return Voter(key=key, endpoints={"CONTROLLER": ("h", port)}, min_version=0, max_version=1)


def controls(*node_ids: int, level: int | None = 1) -> list[tuple[ControlType, bytes]]:
    version = [] if level is None else [(ControlType.KRAFT_VERSION, encode_kraft_version(level))]
    return [*version, (ControlType.KRAFT_VOTERS, voters_value(VoterSet(map(voter, node_ids))))]


def append(log: FakeLog, *node_ids: int, level: int | None = 1) -> int:
    batch = control_batch(controls(*node_ids, level=level), base_offset=log.log_end_offset, epoch=1, timestamp_ms=1)
    return log.append_as_leader(batch, 1).last_offset


def filled() -> tuple[FakeLog, VoterHistory, list[frozenset[int]]]:
    """Build a log with a data record at offset 0, the records for voters 1 to 3 at offsets 1 and 2, a data record at offset 3, voters 1 to
    4 at offset 4, and a final data record. Returns the log, its voter history, and the voter sets that the history reported.
    """
    log, history = FakeLog(), VoterHistory(VoterSet([Voter(key=VoterKey(9))]))
    changes: list[frozenset[int]] = []
    history.on_change = lambda: changes.append(history.voters.ids)
    for group in ((1, 2, 3), (1, 2, 3, 4)):
        log.append_as_leader(values_batch([b"x"], base_offset=log.log_end_offset, epoch=1, timestamp_ms=1), 1)
        append(log, *group, level=1 if len(group) == 3 else None)
    log.append_as_leader(values_batch([b"x"], base_offset=log.log_end_offset, epoch=1, timestamp_ms=1), 1)
    history.catch_up(log)
    assert changes == [{1, 2, 3, 4}]
    return log, history, changes


def test_the_voters_in_the_log_replace_those_in_the_settings() -> None:
    log, history, changes = filled()
    assert history.voters.ids == {1, 2, 3, 4} and history.voters_offset == 4
    assert history.kraft_version == 1
    assert history.next_offset == log.log_end_offset
    history.catch_up(log)
    history.handle_appended(b"", log)
    assert len(changes) == 1, "nothing is read twice"


def test_a_truncation_restores_the_earlier_voters() -> None:
    log, history, changes = filled()
    log.truncate_to(4)
    history.truncate_from(4)
    assert changes.pop() == history.voters.ids == {1, 2, 3}
    log.truncate_to(1)
    history.truncate_from(1)
    assert changes.pop() == history.voters.ids == {9} and history.kraft_version == 0
    append(log, 5, 6, 7)
    history.catch_up(log)
    assert changes.pop() == history.voters.ids == {5, 6, 7}


def test_the_current_voters_are_kept_when_the_beginning_of_the_log_is_deleted() -> None:
    _, history, changes = filled()
    # The latest voter set is at offset 4, and that record may not be committed yet.
    history.forget_before(4)
    assert history.kraft_version_at(3) == 1
    assert history.controls_at(3) == controls(1, 2, 3), "a snapshot at an offset contains the voters of that offset"
    assert history.controls_at(5) == controls(1, 2, 3, 4)
    history.truncate_from(5)
    assert len(changes) == 1 and history.voters.ids == {1, 2, 3, 4}


def test_a_snapshot_replaces_the_history() -> None:
    _, history, _ = filled()
    history.load_snapshot(controls(7), 0)
    assert history.voters.ids == {7} and history.voters_offset == BOOTSTRAP_OFFSET
    history.load_snapshot((), 40)
    assert history.voters.ids == {9} and history.next_offset == 40
    assert history.controls_at(39) == [], "static voters are only in the settings"


def test_voters_of_all_voter_sets_that_may_be_committed_count() -> None:
    _, history, _ = filled()
    assert not history.may_be_voter(VoterKey(9), 3), "the log has replaced the settings"
    assert history.may_be_voter(VoterKey(9), -1), "but perhaps the records with the new voters are not committed"
    log, history = FakeLog(), VoterHistory(VoterSet())
    append(log, 1, 2)
    append(log, 2, level=None)
    history.catch_up(log)
    assert history.may_be_voter(voter(1).key, -1) and history.may_be_voter(voter(1).key, 2), "its removal may never be committed"
    assert not history.may_be_voter(voter(1).key, 3), "its removal is committed"
    assert not history.may_be_voter(voter(1, disk=1).key, -1)


def test_an_unsupported_kraft_version_is_fatal() -> None:
    log, history = FakeLog(), VoterHistory(VoterSet())
    append(log, 1, level=2)
    with pytest.raises(AssertionError, match=r"kraft\.version 2 at offset 0; 0 to 1 are supported"):
        history.catch_up(log)


def test_voters_are_identified_by_node_and_directory() -> None:
    voters = VoterSet([voter(1), voter(2)])
    assert voters == VoterSet([voter(2), voter(1)]) and voters != VoterSet([voter(1), voter(2, disk=1)])
    assert voters.with_voter(voter(1, disk=1)) is None, "each node id occurs once"
    assert voters.without_voter(voter(1, disk=1).key) is None
    assert voters.without_voter(VoterKey(1)) is None
    remaining = voters.without_voter(voter(1).key)
    assert remaining is not None and remaining.ids == {2} and remaining.without_voter(voter(2).key) is None, (
        "the last voter cannot be removed"
    )
    assert voters.needs_change(voter(1, port=1)) and not voters.needs_change(voter(1)) and not voters.needs_change(voter(1, disk=1))
    moved = voters.with_changed(voter(1, port=1))
    assert moved is not None and moved.address(1, "CONTROLLER") == ("h", 1)
    assert voters.with_changed(voter(1, disk=1)) is None
    assert voters.with_changed(voter(1, disk=1), ignore_directory=True) is not None


def test_the_records_have_the_format_of_kafka() -> None:
    # These bytes were written by Kafka 4.3.1 when formatting a directory with --standalone.
    value = bytes.fromhex("00000200000001d4899d1ac7174ff58460afb9236c73f1020b434f4e54524f4c4c45520a3132372e302e302e314a950000000001000000")
    (record,) = decode_voters(value)
    assert record == VoterRecord(1, uuid.UUID("d4899d1a-c717-4ff5-8460-afb9236c73f1"), (("CONTROLLER", "127.0.0.1", 19_093),), 0, 1)
    assert encode_voters([record]) == value
    assert encode_kraft_version(1) == bytes.fromhex("0000000100")


@given(st.binary(max_size=200))
def test_any_bytes_are_decoded_or_rejected(data: bytes) -> None:
    for decode in (decode_voters, decode_kraft_version):
        try:
            decode(data)
        except ApiError:
            continue


@given(
    st.lists(
        st.builds(
            VoterRecord,
            st.integers(0, 2**31 - 1),
            st.uuids(),
            st.lists(st.tuples(st.text(max_size=5), st.text(max_size=200), st.integers(0, 65_535)), max_size=3).map(tuple),
            st.integers(0, 3),
            st.integers(0, 3),
        ),
        max_size=4,
    )
)
def test_encoded_voters_are_decoded_unchanged(voters: list[VoterRecord]) -> None:
    assert decode_voters(encode_voters(voters)) == voters
