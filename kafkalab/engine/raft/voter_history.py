"""Tracks the voter sets and kraft.version levels in the metadata log, and the offset at which each takes effect.

A voter set takes effect as soon as its record is appended, even before it is committed. Raft relies on this to stay safe when one voter
change follows another (KIP-853). When the log is truncated, the voter sets in the removed range are dropped. When the log start offset
advances, the last voter set before the new start offset is kept.
"""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from typing import Final, Protocol

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.voters import KRAFT_VERSION_MAX, KRAFT_VERSION_MIN, Voter, VoterKey, VoterSet
from kafkalab.engine.record.batch import iter_headers, records_of
from kafkalab.engine.record.control import ControlType, decode_key
from kafkalab.engine.record.quorum_records import (
    VoterRecord,
    decode_kraft_version,
    decode_voters,
    encode_kraft_version,
    encode_voters,
)

READ_BYTES_MAX: Final = 1_048_576
BOOTSTRAP_OFFSET: Final = -1
"""The offset assigned to the initial voters from the bootstrap snapshot. It precedes every log offset."""


class ReadableMetadataLog(Protocol):
    """The log interface needed to read the voter history."""

    @property
    def log_start_offset(self) -> int: ...

    @property
    def log_end_offset(self) -> int: ...

    def read(self, offset: int, max_bytes: int, *, max_offset: int | None = None) -> bytes: ...


class OffsetHistory[T]:
    """A history of values, sorted by the offset at which each value takes effect."""

    __slots__ = ("_offsets", "_values")

    def __init__(self) -> None:
        self._offsets: list[int] = []
        self._values: list[T] = []

    def add(self, offset: int, value: T) -> None:
        assert not self._offsets or offset > self._offsets[-1], "history goes forward"
        self._offsets.append(offset)
        self._values.append(value)

    @property
    def last(self) -> tuple[int, T] | None:
        return (self._offsets[-1], self._values[-1]) if self._offsets else None

    def at_or_before(self, offset: int) -> T | None:
        index = bisect_right(self._offsets, offset)
        return self._values[index - 1] if index else None

    def from_offset(self, offset: int) -> list[T]:
        """Return the value in effect at ``offset``, followed by all later values."""
        return self._values[max(0, bisect_right(self._offsets, offset) - 1) :]

    def truncate_from(self, offset: int) -> None:
        """Drop the values recorded at or after ``offset``."""
        while self._offsets and self._offsets[-1] >= offset:
            self._offsets.pop()
            self._values.pop()

    def forget_before(self, offset: int) -> None:
        """Drop all values older than the value in effect at ``offset``."""
        dropped = max(0, bisect_right(self._offsets, offset) - 1)
        del self._offsets[:dropped]
        del self._values[:dropped]

    def clear(self) -> None:
        self._offsets.clear()
        self._values.clear()


class VoterHistory:
    """Tracks the voter set by reading the log's control records. The statically configured voters are used until a KRAFT_VOTERS record is
    found.
    """

    def __init__(self, static: VoterSet) -> None:
        self.static: Final = static
        self._voters: Final[OffsetHistory[VoterSet]] = OffsetHistory()
        self._versions: Final[OffsetHistory[int]] = OffsetHistory()
        self._last_voters = static
        self.next_offset = 0
        """All records before this offset have been read."""
        self.on_change: Callable[[], None] = lambda: None
        """Called after the voters have changed."""

    # --- questions -----------------------------------------------------------------------------

    @property
    def voters(self) -> VoterSet:
        """The latest voter set in the log."""
        return self._last_voters

    @property
    def voters_offset(self) -> int | None:
        """The offset of the current voter set: :data:`BOOTSTRAP_OFFSET` if it came from the bootstrap snapshot, or None for
        static voters.
        """
        last = self._voters.last
        return None if last is None else last[0]

    def may_be_voter(self, key: VoterKey, high_watermark: int) -> bool:
        """Whether a replica belongs to the last known committed voter set or to any later voter set."""
        if self._last_voters.is_voter(key):
            return True
        committed = self._voters.at_or_before(high_watermark - 1)
        sets = self._voters.from_offset(high_watermark - 1)
        return any(voters.is_voter(key) for voters in sets) or (committed is None and self.static.is_voter(key))

    @property
    def kraft_version(self) -> int:
        """The latest kraft.version in the log."""
        last = self._versions.last
        return 0 if last is None else last[1]

    def kraft_version_at(self, offset: int) -> int:
        """The kraft.version that applies at an offset."""
        return self._versions.at_or_before(offset) or 0

    def controls_at(self, offset: int) -> list[tuple[ControlType, bytes]]:
        """Return the control records for a snapshot whose last offset is ``offset``. The list is empty for a static quorum."""
        version, voters = self.kraft_version_at(offset), self._voters.at_or_before(offset)
        if version == 0:
            return []
        controls = [(ControlType.KRAFT_VERSION, encode_kraft_version(version))]
        if voters is not None:
            controls.append((ControlType.KRAFT_VOTERS, voters_value(voters)))
        return controls

    # --- what happens to the log ---------------------------------------------------------------

    def reload(self, log: SnapshottedLog) -> None:
        """Rebuild the history from the latest snapshot and the log records that follow it."""
        snapshot = log.latest_snapshot()
        if snapshot is not None:
            self._read_snapshot(snapshot.controls(), snapshot.end_offset)
        self.catch_up(log)

    def load_snapshot(self, controls: Iterable[tuple[ControlType, bytes]], end_offset: int) -> None:
        """Replace the history with the contents of a snapshot's control records. The next read from the log starts at ``end_offset``."""
        self._read_snapshot(controls, end_offset)
        self._update_voters()

    def _read_snapshot(self, controls: Iterable[tuple[ControlType, bytes]], end_offset: int) -> None:
        self._voters.clear()
        self._versions.clear()
        for kind, value in controls:
            self._apply_control_record(kind, value, end_offset - 1)
        self.next_offset = end_offset

    def catch_up(self, log: ReadableMetadataLog) -> None:
        """Read new records from the log."""
        self._read_to_end(log)
        self._update_voters()

    def _read_to_end(self, log: ReadableMetadataLog) -> None:
        end_offset = log.log_end_offset
        self.next_offset = max(self.next_offset, log.log_start_offset)
        while self.next_offset < end_offset:
            self._read(log.read(self.next_offset, READ_BYTES_MAX))

    def handle_appended(self, data: bytes, log: ReadableMetadataLog) -> None:
        """Scan newly appended batches for changes to the voter set."""
        has_news = self._read(data)
        if self.next_offset != log.log_end_offset:
            # ``data`` does not match what was added to the log. Either only part of it was appended, or some earlier records have not been
            # read yet. Catch up by reading from the log itself.
            self._read_to_end(log)
            has_news = True
        if has_news:
            self._update_voters()

    def skip_to(self, end_offset: int) -> None:
        """Advance to ``end_offset`` without reading the log. The skipped range must not contain voter set changes."""
        self.next_offset = end_offset

    def truncate_from(self, offset: int) -> None:
        """Drop the history at or after ``offset``, following a log truncation."""
        self._voters.truncate_from(offset)
        self._versions.truncate_from(offset)
        self.next_offset = min(self.next_offset, offset)
        self._update_voters()

    def forget_before(self, offset: int) -> None:
        """Drop old voter sets and kraft.version levels after the log start offset has advanced to ``offset``.

        The values in effect at ``offset - 1`` are kept. They take effect again if the record at ``offset`` is uncommitted and is later
        truncated.
        """
        self._voters.forget_before(offset - 1)
        self._versions.forget_before(offset - 1)

    def _read(self, data: bytes) -> bool:
        found = False
        for pos, header in iter_headers(data):
            if header.base_offset < self.next_offset:
                continue
            if header.is_control:
                try:
                    for record in records_of(data, pos, header):
                        kind = decode_key(record.key)
                        if kind is not None:
                            found = self._apply_control_record(kind, record.value, record.offset) or found
                except ApiError as error:
                    # This error is fatal, because a member that cannot determine the voter set must not participate in the quorum.
                    raise AssertionError(f"the metadata log cannot be decoded at offset {header.base_offset}: {error.message}") from error
            self.next_offset = header.next_offset
        return found

    def _apply_control_record(self, kind: ControlType, value: bytes | None, offset: int) -> bool:
        try:
            if kind is ControlType.KRAFT_VERSION:
                self._versions.add(offset, self._known_version(decode_kraft_version(value), offset))
            elif kind is ControlType.KRAFT_VOTERS:
                self._voters.add(offset, voter_set(decode_voters(value)))
            else:
                return False
        except ApiError as error:
            # This error is fatal, because a member that cannot determine the voter set must not participate in the quorum.
            raise AssertionError(f"the metadata log cannot be decoded at offset {offset}: {error.message}") from error
        return True

    @staticmethod
    def _known_version(level: int, offset: int) -> int:
        known = f"{KRAFT_VERSION_MIN} to {KRAFT_VERSION_MAX} are supported"
        assert KRAFT_VERSION_MIN <= level <= KRAFT_VERSION_MAX, f"the metadata log has kraft.version {level} at offset {offset}; {known}"
        return level

    def _update_voters(self) -> None:
        before, last = self._last_voters, self._voters.last
        self._last_voters = self.static if last is None else last[1]
        if self._last_voters != before:
            self.on_change()


def voter_set(records: Sequence[VoterRecord]) -> VoterSet:
    """The voters in a KRAFT_VOTERS record."""
    return VoterSet(
        Voter(
            key=VoterKey.of(record.voter_id, record.directory_id),
            endpoints={name: (host, port) for name, host, port in record.endpoints},
            min_version=record.min_version,
            max_version=record.max_version,
        )
        for record in records
    )


def voters_value(voters: VoterSet) -> bytes:
    """Encode the voters as a KRAFT_VOTERS record value."""
    return encode_voters(
        [
            VoterRecord(
                voter.key.id,
                voter.key.directory_id or ZERO_UUID,
                tuple((name, host, port) for name, (host, port) in voter.endpoints.items()),
                voter.min_version,
                voter.max_version,
            )
            for voter in voters
        ]
    )
