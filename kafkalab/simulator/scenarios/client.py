"""The client that scenario scripts use to send requests for one partition."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record, build_batch, iter_headers, records_of
from kafkalab.simulator.scenarios.stage import REQUEST_WITHIN_S, RETRY_S, WITHIN_S, PartitionState, Pending, ReplicaState, ScenarioStage

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        FetchRequest,
        InitProducerIdRequest,
        ListOffsetsRequest,
        OffsetForLeaderEpochRequest,
    )

PRODUCE_VERSION: Final = 11
FETCH_VERSION: Final = 17
FETCH_BYTES: Final = 8 * 1024 * 1024
ACKS_ALL: Final = -1


class ReadRecord(NamedTuple):
    """A record that a scenario script has read from a partition."""

    offset: int
    value: bytes
    leader_epoch: int


class Written(NamedTuple):
    """A broker's response to a produced batch."""

    error: Errors
    base_offset: int

    def __str__(self) -> str:
        return f"{self.error.name} at {self.base_offset}" if self.error is Errors.NONE else self.error.name


class PartitionClient:
    """Produces to and consumes from one partition, and tracks the acknowledged records."""

    def __init__(self, stage: ScenarioStage, topic: str, index: int = 0) -> None:
        self.stage = stage
        self.topic = topic
        self.index = index
        self.acknowledged: list[tuple[int, bytes]] = []
        """The offset and value of each record that was acknowledged with acks=all. If two records were acknowledged at the same offset,
        both are listed.
        """
        self._written = 0

    def __str__(self) -> str:
        return f"{self.topic}-{self.index}"

    # --- state -----------------------------------------------------------------------------------------

    @property
    def state(self) -> PartitionState:
        """The partition's state according to the latest metadata."""
        state = self.stage.partition(self.topic, self.index)
        assert state is not None, f"{self} is there"
        return state

    @property
    def leader(self) -> int | None:
        """The leader; None if there is none."""
        return self.state.leader

    @property
    def isr(self) -> frozenset[int]:
        return frozenset(self.state.isr)

    def replica(self, node_id: int) -> ReplicaState | None:
        """Return a replica's state as reported by its broker, or None if the broker has no such replica."""
        return self.stage.replica(node_id, self.topic, self.index)

    def end(self, node_id: int) -> int:
        """A replica's log end offset; -1 if there is no replica."""
        replica = self.replica(node_id)
        return -1 if replica is None else replica.log_end_offset

    def high_watermark(self, node_id: int) -> int:
        """A replica's high watermark; -1 if there is no replica."""
        replica = self.replica(node_id)
        return -1 if replica is None else replica.high_watermark

    def wait_leader(self, *node_ids: int, within_s: float = WITHIN_S) -> int:
        """Wait until one of the given brokers is acting as leader, and return its id. If no brokers are given, any leader is accepted."""

        def is_led() -> bool:
            leader = self.leader
            replica = None if leader is None else self.replica(leader)
            return (
                replica is not None
                and (leader in node_ids or not node_ids)
                and replica.is_leader
                and replica.leader_epoch == self.state.leader_epoch
            )

        self.stage.wait(is_led, f"{self} is led by {' or '.join(f'broker {node_id}' for node_id in node_ids) or 'a broker'}", within_s)
        leader = self.leader
        assert leader is not None
        return leader

    def wait_isr(self, *node_ids: int, within_s: float = WITHIN_S) -> None:
        """Wait until the ISR consists of exactly these brokers."""
        self.stage.wait(lambda: self.isr == set(node_ids), f"{self} has the ISR {sorted(node_ids)}", within_s)

    # --- writing ---------------------------------------------------------------------------------------

    def send(
        self,
        node_id: int,
        values: Sequence[bytes],
        *,
        acks: int = ACKS_ALL,
        producer_id: int = -1,
        epoch: int = -1,
        sequence: int = -1,
        transactional_id: str | None = None,
        version: int = PRODUCE_VERSION,
        within_s: float = REQUEST_WITHIN_S,
    ) -> Pending:
        """Send one batch to one broker, without retries.

        :param transactional_id: if set, the batch is sent as part of this producer's transaction.
        """
        # Use the current time, because retention would delete records with old timestamps.
        timestamp_ms = self.stage.wall_ms()
        records = build_batch(
            [Record(number, timestamp_ms, None, value, ()) for number, value in enumerate(values)],
            producer_id=producer_id,
            producer_epoch=epoch,
            base_sequence=sequence,
            transactional=transactional_id is not None,
        )
        body = produce_body(self.topic, {self.index: records}, int(within_s * 1000.0), acks=acks, transactional_id=transactional_id)
        return self.stage.send(node_id, ApiKey.PRODUCE, version, body, within_s)

    @staticmethod
    def written(pending: Pending) -> Written | None:
        """Return the Produce response for a batch, or None if no response has arrived."""
        if pending.response is None:
            return None
        result = pending.response.responses[0].partition_responses[0]
        return Written(Errors(result.error_code), result.base_offset)

    def put(self, node_id: int, values: Sequence[bytes], **options: Any) -> Written | None:
        """Send one batch to one broker, without retries. Returns the response, or None if no response arrives."""
        pending = self.send(node_id, values, **options)
        within_s = options.get("within_s", REQUEST_WITHIN_S)
        self.stage.holds_within(lambda: pending.is_done, within_s + 1.0)
        written = self.written(pending)
        if written is not None and written.error is Errors.NONE and options.get("acks", ACKS_ALL) == ACKS_ALL:
            self.acknowledged += enumerate(values, written.base_offset)
        return written

    def values(self, count: int) -> list[bytes]:
        """Generate ``count`` unique record values."""
        first, self._written = self._written, self._written + count
        return [b"%s-%d" % (self.topic.encode(), number) for number in range(first, first + count)]

    def write(self, count: int = 1, *, acks: int = ACKS_ALL, within_s: float = WITHIN_S) -> None:
        """Write records one at a time. Each record is resent to the current leader until it is acknowledged.

        :raises Violated: if a record is not acknowledged in time.
        """
        for value in self.values(count):

            def attempt(value: bytes = value) -> bool | None:
                leader = self.leader
                written = None if leader is None else self.put(leader, [value], acks=acks, within_s=min(within_s, 5.0))
                return True if written is not None and written.error is Errors.NONE else None

            self.stage.ask_until(attempt, f"a record is acknowledged by {self}", within_s)

    # --- reading ---------------------------------------------------------------------------------------

    def fetch(
        self,
        node_id: int,
        offset: int,
        *,
        current_leader_epoch: int = -1,
        last_fetched_epoch: int = -1,
        as_replica: int | None = None,
        broker_epoch: int | None = None,
        is_committed: bool = False,
        within_s: float = REQUEST_WITHIN_S,
    ) -> Any | None:
        """Send one Fetch request to a broker, and return this partition's data from the response.

        :param as_replica: fetch as the follower with this broker id.
        :param broker_epoch: the broker epoch to send. Defaults to the current epoch.
        :param is_committed: fetch with ``isolation.level=read_committed``.
        """
        partition: FetchRequest.Partition.Body = {
            "partition": self.index,
            "current_leader_epoch": current_leader_epoch,
            "fetch_offset": offset,
            "last_fetched_epoch": last_fetched_epoch,
            "log_start_offset": -1,
            "partition_max_bytes": FETCH_BYTES,
        }
        body: FetchRequest.Body = {
            "max_wait": 0,
            "min_bytes": 0,
            "max_bytes": FETCH_BYTES,
            "isolation_level": int(is_committed),
            "session_id": 0,
            "session_epoch": -1,
            "topics": [{"topic_id": self.stage.topic_id(self.topic), "partitions": [partition]}],
            "forgotten_topics_data": [],
            "rack_id": "",
        }
        if as_replica is not None:
            told = self.stage.broker_epoch(as_replica) if broker_epoch is None else broker_epoch
            body["replica_state"] = {"replica_id": as_replica, "replica_epoch": told}
        response = self.stage.ask(node_id, ApiKey.FETCH, FETCH_VERSION, body, within_s)
        if response is None or not response.responses:
            return None
        return response.responses[0].partitions[0]

    def read(self, node_id: int | None = None) -> list[ReadRecord]:
        """Read all records visible to consumers, from the leader or from the given broker's replica.

        :raises Violated: when there is no successful response in time.
        """
        found: list[ReadRecord] = []
        offset = 0
        replica = None if node_id is None else self.replica(node_id)
        if replica is not None:
            offset = replica.log_start_offset
        while True:

            def attempt(offset: int = offset) -> Any | None:
                at = self.leader if node_id is None else node_id
                part = None if at is None else self.fetch(at, offset)
                return part if part is not None and Errors(part.error_code) is Errors.NONE else None

            part = self.stage.ask_until(attempt, f"{self} can be read at {offset} from {f'broker {node_id}' if node_id else 'its leader'}")
            if not part.records:
                return found
            for at, header in iter_headers(part.records):
                if not header.is_control:
                    found += [
                        ReadRecord(record.offset, record.value or b"", header.partition_leader_epoch)
                        for record in records_of(part.records, at, header)
                        if record.offset >= offset
                    ]
                next_offset = header.next_offset
            offset = next_offset

    def lost(self) -> list[tuple[int, bytes]]:
        """Return the records that were acknowledged with acks=all but are no longer at their offset in the log."""
        there = {record.offset: record.value for record in self.read()}
        return [(offset, value) for offset, value in self.acknowledged if there.get(offset) != value]

    def check_nothing_lost(self) -> None:
        """Check that all acknowledged records still exist.

        :raises Violated: if a record is missing.
        """
        lost = self.lost()
        self.stage.check(not lost, f"{self} keeps all acknowledged records; missing are {lost[:5]}")
        self.stage.look_at(self.topic, self.index)
        self.stage.tell(
            translatable("all {count} acknowledged records in {partition} still have their original offsets").format(
                count=len(set(self.acknowledged)), partition=self
            )
        )

    def check_equal(self, *node_ids: int) -> None:
        """Wait until the given replicas have the same log end offset and all their records are committed, then check that they hold the
        same records.

        :raises Violated: if the replicas differ.
        """

        different: object = None

        def is_even() -> bool:
            nonlocal different
            ends = {node_id: self.end(node_id) for node_id in node_ids}
            logs = {node_id: self.read(node_id) for node_id in node_ids}
            different = ends
            first = logs[node_ids[0]]
            for node_id, log in logs.items():
                if log != first:
                    pair = next((pair for pair in zip(first, log, strict=False) if pair[0] != pair[1]), (len(first), len(log)))
                    different = f"{node_ids[0]} and {node_id}: {pair}"
                    return False
            return len(set(ends.values())) == 1 and bool(first) and first[-1].offset == ends[node_ids[0]] - 1

        deadline_s = self.stage.now_s + WITHIN_S
        while not (equal := is_even()) and self.stage.now_s < deadline_s:
            self.stage.sleep(RETRY_S)
        self.stage.check(equal, f"the replicas of {self} become equal; they differ: {different}")
        self.stage.look_at(self.topic, self.index)
        self.stage.tell(
            translatable("brokers {brokers} have identical records and leader epochs for {partition} up to offset {end}").format(
                partition=self, brokers=", ".join(map(str, node_ids)), end=self.end(node_ids[0])
            )
        )


def producer_id(stage: ScenarioStage, node_id: int) -> int:
    """Get a new producer id."""
    body: InitProducerIdRequest.Body = {"transactional_id": None, "transaction_timeout": 60_000, "producer_id": -1, "producer_epoch": -1}

    def attempt() -> int | None:
        response = stage.ask(node_id, ApiKey.INIT_PRODUCER_ID, 4, body)
        return response.producer_id if response is not None and not response.error_code else None

    found: int = stage.ask_until(attempt, "a producer id is allocated")
    return found


def epoch_end(partition: PartitionClient, node_id: int, epoch: int, *, current_leader_epoch: int = -1) -> tuple[Errors, int, int]:
    """Ask a broker for the end offset of a leader epoch. Returns the error, epoch and end offset from the response."""
    row: OffsetForLeaderEpochRequest.Partition.Body = {
        "partition": partition.index,
        "current_leader_epoch": current_leader_epoch,
        "leader_epoch": epoch,
    }
    body: OffsetForLeaderEpochRequest.Body = {"replica_id": -1, "topics": [{"topic": partition.topic, "partitions": [row]}]}
    response = partition.stage.ask_until(
        lambda: partition.stage.ask(node_id, ApiKey.OFFSET_FOR_LEADER_EPOCH, 4, body),
        f"broker {node_id} returns the end offset of epoch {epoch}",
    )
    part = response.topics[0].partitions[0]
    return Errors(part.error_code), part.leader_epoch, part.end_offset


def latest_offset(partition: PartitionClient, node_id: int, *, current_leader_epoch: int = -1) -> tuple[Errors, int]:
    """Request the latest offset with ListOffsets. Returns the error and offset from the response."""
    row: ListOffsetsRequest.Partition.Body = {
        "partition_index": partition.index,
        "current_leader_epoch": current_leader_epoch,
        "timestamp": -1,
    }
    body: ListOffsetsRequest.Body = {"replica_id": -1, "isolation_level": 0, "topics": [{"name": partition.topic, "partitions": [row]}]}
    response = partition.stage.ask_until(
        lambda: partition.stage.ask(node_id, ApiKey.LIST_OFFSETS, 8, body), f"broker {node_id} returns the end of {partition}"
    )
    part = response.topics[0].partitions[0]
    return Errors(part.error_code), part.offset
