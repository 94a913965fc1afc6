"""A simulated consumer that uses fetch sessions to read its assigned partitions from the beginning."""

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID, TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, records_of
from kafkalab.simulator.checks.history import History, Poll
from kafkalab.simulator.clients.committed_records import CommittedRecords
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS, SimClient
from kafkalab.simulator.world.environment import SimEnvironment

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchRequest, FetchResponse, ListOffsetsRequest, ListOffsetsResponse

FETCH_WAIT_MS: Final = 500
FETCH_BYTES: Final = 1_048_576
EARLIEST: Final = -2
"""The special timestamp that asks ListOffsets for a partition's earliest offset."""
SESSION_ERRORS: Final = frozenset(
    {Errors.FETCH_SESSION_ID_NOT_FOUND, Errors.INVALID_FETCH_SESSION_EPOCH, Errors.FETCH_SESSION_TOPIC_ID_ERROR}
)


class _FetchSession:
    """The client's copy of the broker's fetch session state."""

    __slots__ = ("epoch", "id", "partitions")

    def __init__(self) -> None:
        self.id = 0
        self.epoch = 0
        self.partitions: dict[TopicPartition, tuple[int, int]] = {}


class SimConsumer(SimClient):
    """Reads its assigned partitions from the beginning.

    :param is_committed: whether it reads with ``isolation.level=read_committed``.
    :param may_reset: whether the consumer resets to the log start offset when its position is out of range (``auto.offset.reset``).
    """

    def __init__(
        self,
        world: SimEnvironment,
        name: str,
        history: History,
        partitions: list[TopicPartition],
        *,
        is_committed: bool = False,
        may_reset: bool = False,
    ) -> None:
        super().__init__(world, name)
        self.history = history
        self.is_committed = is_committed
        self.may_reset = may_reset
        self.positions: dict[TopicPartition, int] = dict.fromkeys(partitions, 0)
        self.high_watermarks: dict[TopicPartition, int] = {}
        self.topics = tuple(sorted({topic for topic, _ in partitions}))
        self.is_assigned = True
        self.run_number = 0
        self.out_of_range: list[str] = []
        self._fetching: set[int] = set()
        self._sessions: dict[int, _FetchSession] = {}
        self._is_waiting = False
        self._resetting: set[TopicPartition] = set()

    def start(self) -> None:
        self.loop.run(lambda: self.refresh(self._fetch_all))

    def _fetch_all(self) -> None:
        by_leader: dict[int, dict[TopicPartition, tuple[int, int]]] = {}
        leaders = self.leaders
        for tp, position in self.positions.items():
            known = leaders.get(tp)
            if known is None or known[0] < 0 or (self._resetting and tp in self._resetting):
                self._wait()
            elif known[0] not in self._fetching:
                by_leader.setdefault(known[0], {})[tp] = (position, known[1])
        for leader, wanted in by_leader.items():
            self._fetch(leader, wanted)

    def _wait(self) -> None:
        if not self._is_waiting:
            self._is_waiting = True
            self.later(BACKOFF_MS * (0.5 + self.rng.random()), lambda: self.refresh(self._resume))

    def _resume(self) -> None:
        self._is_waiting = False
        self._fetch_all()

    def _fetch(self, leader: int, wanted: dict[TopicPartition, tuple[int, int]]) -> None:
        """Send a fetch request to a leader.

        ``wanted`` holds the position and leader epoch of each partition to read. A fetch session (KIP-227) avoids resending unchanged
        values.
        """
        session = self._sessions.get(leader) or self._sessions.setdefault(leader, _FetchSession())
        topics: dict[str, list[FetchRequest.Partition.Body]] = {}
        forgotten: dict[str, list[int]] = {}
        known = session.partitions
        for tp, what in wanted.items():
            if known.get(tp) != what:
                topics.setdefault(tp[0], []).append(
                    {
                        "partition": tp[1],
                        "current_leader_epoch": what[1],
                        "fetch_offset": what[0],
                        "last_fetched_epoch": -1,
                        "log_start_offset": -1,
                        "partition_max_bytes": FETCH_BYTES,
                    }
                )
        for tp in known:
            if tp not in wanted:
                forgotten.setdefault(tp[0], []).append(tp[1])
        session.partitions = wanted
        body: FetchRequest.Body = {
            "max_wait": FETCH_WAIT_MS,
            "min_bytes": 1,
            "max_bytes": 50 * FETCH_BYTES,
            "isolation_level": int(self.is_committed),
            "session_id": session.id,
            "session_epoch": session.epoch,
            "topics": [{"topic_id": self.topic_ids[topic], "partitions": partitions} for topic, partitions in topics.items()],
            "forgotten_topics_data": [
                {"topic_id": self.topic_ids[topic], "partitions": partitions} for topic, partitions in forgotten.items()
            ],
            "rack_id": "",
        }
        self._fetching.add(leader)
        run = self.run_number

        def answered(response: FetchResponse | None) -> None:
            self._fetching.discard(leader)
            if response is None or response.error_code:
                # Drop the fetch session, so that the next request opens a new session.
                del self._sessions[leader]
            else:
                session.id = response.session_id
                session.epoch = (session.epoch + 1) & 0x7FFFFFFF if session.id else 0
                if not session.id:
                    session.partitions = {}
            if run == self.run_number:
                self._on_fetch_response(response)
            else:
                # Also fetch any partitions that were assigned while this request was in flight.
                self._fetch_all()

        self.ask(leader, ApiKey.FETCH, body, answered, REQUEST_TIMEOUT_MS)

    def _on_fetch_response(self, response: FetchResponse | None) -> None:
        if response is None or response.error_code:
            if response is not None and Errors(response.error_code) in SESSION_ERRORS:
                self._fetch_all()
            else:
                self._wait()
            return
        for topic in response.responses:
            name = self.topic_names.get(topic.topic_id or ZERO_UUID, "")
            for partition in topic.partitions:
                tp = TopicPartition(name, partition.partition_index)
                error = partition.error_code
                if error and error == Errors.OFFSET_OUT_OF_RANGE:
                    if self.may_reset:
                        self._reset_position(tp)
                        continue
                    self.out_of_range.append(f"{name}-{tp[1]}@{self.positions.get(tp)} at {self.clock.now_ms():.0f} ms")
                    self.forget_leader(tp)
                    self._wait()
                elif error:
                    self.forget_leader(tp)
                    self._wait()
                elif tp in self.positions:
                    self.high_watermarks[tp] = partition.high_watermark
                    if partition.records:
                        self._read(tp, partition.records, partition.aborted_transactions or ())
        self._fetch_all()

    def _read(self, tp: TopicPartition, data: bytes, aborted: Sequence[FetchResponse.AbortedTransaction]) -> None:
        position = self.positions[tp]
        parse = _parse if aborted else _parse_shared
        next_offset, records, epochs = parse(data, position, aborted)
        if next_offset > position:
            self.positions[tp] = next_offset
            for check in self.world.read_checks:
                check(self.name, *tp, next_offset)
            poll = Poll(self.name, self.run_number, self.is_assigned, tp, self.clock.now_ms(), records, epochs)
            self.history.polls.append(poll)

    def _reset_position(self, tp: TopicPartition) -> None:
        """Reset the consumer's position to the log start offset. Later polls are recorded separately from earlier ones, so that the jump in
        offsets is not reported as an anomaly.
        """
        leader = self.leader_of(tp)
        if leader is None or tp in self._resetting:
            self._wait()
            return
        topic, partition = tp
        body: ListOffsetsRequest.Body = {
            "replica_id": -1,
            "isolation_level": 0,
            "topics": [{"name": topic, "partitions": [{"partition_index": partition, "current_leader_epoch": -1, "timestamp": EARLIEST}]}],
        }
        self._resetting.add(tp)

        def answered(response: ListOffsetsResponse | None) -> None:
            self._resetting.discard(tp)
            found = None if response is None else response.topics[0].partitions[0]
            if found is not None and not found.error_code:
                self.positions[tp] = found.offset
                self.run_number += 1
            else:
                self.forget_leader(tp)
            self._wait()

        self.ask(leader, ApiKey.LIST_OFFSETS, body, answered, REQUEST_TIMEOUT_MS)


def _parse(
    data: bytes, position: int, aborted: Sequence[FetchResponse.AbortedTransaction]
) -> tuple[int, tuple[tuple[int, bytes], ...], tuple[int, ...]]:
    """Parse fetched data. Returns the next position, the records visible to the application, and their leader epochs."""
    next_offset = position
    records: list[tuple[int, bytes]] = []
    epochs: list[int] = []
    for at, header, is_returned in CommittedRecords(aborted).batches(data):
        # Also advance past batches in which compaction has removed every record.
        next_offset = max(next_offset, header.next_offset)
        for record in records_of(data, at, header) if is_returned else ():
            if record.offset >= position:
                records.append((record.offset, _identity(record)))
                epochs.append(header.partition_leader_epoch)
    return next_offset, tuple(records), tuple(epochs)


_parse_shared: Final = lru_cache(maxsize=32)(_parse)
"""A cached version of ``_parse``. Consumers of the same partition usually fetch the same bytes in quick succession."""


def _identity(record: Record) -> bytes:
    """Return the bytes that identify a record. These are normally the record's value. A tombstone has no value, so its single header is
    used instead.
    """
    if record.value is None and record.headers:
        return record.headers[0][1] or b""
    return record.value or b""
