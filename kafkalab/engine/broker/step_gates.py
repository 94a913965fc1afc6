"""Keeps back the records that an application has not been stepped to. Kafka has no equivalent.

A gate is a range of open offsets for each partition, not a count, so retries, seeks and failovers need no bookkeeping.
"""

import uuid
from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple, cast

from kafkalab.engine.common.ids import INTERNAL_TOPICS, TopicPartition
from kafkalab.engine.replica.partition_reads import ReadPartition, read
from kafkalab.engine.telemetry.frameworks import is_main_consumer, is_restorer, restores_from
from kafkalab.engine.telemetry.identity import UNRESOLVED_INSTANCE, ClientIdentity, is_named
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.replica.delayed_fetch import FetchOperation
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.replica.reader import ReplicaReader

DELIVERIES_MAX: Final = 10_000
"""How many deliveries of one gate are kept until the host collects them."""
_KAFKA_GO_FETCH_MAX: Final = 10


class OpenRange(NamedTuple):
    """The offsets of a partition that some instances may fetch. A process that starts later has not received them, so it waits."""

    topic_id: uuid.UUID
    start_offset: int
    end_offset: int
    instances: frozenset[str]

    def admits(self, topic_id: uuid.UUID, instance: str, offset: int) -> bool:
        return topic_id == self.topic_id and instance in self.instances and self.start_offset <= offset <= self.end_offset


class Gate(NamedTuple):
    name: str
    """Selects the application, as in a rule."""
    ranges: Mapping[TopicPartition, OpenRange]
    hides_backlog: bool = False
    """Whether Kafka Streams is told that its partitions end at the gate. A task processes nothing while another of its inputs has lag."""


class GatedReader(NamedTuple):
    """Where a connection stands in a partition."""

    partition: TopicPartition
    topic_id: uuid.UUID
    application: str
    instance: str
    offset: int
    """The offset that it will fetch next."""
    reads_committed: bool
    idle_ms: float = 0.0
    """For how long it has had no Fetch request."""
    overlooks_backlog: bool = False
    """Whether it is a stream thread that has not been told of the records that wait."""


class Delivery(NamedTuple):
    """The offsets of a partition in one Fetch response."""

    partition: TopicPartition
    start_offset: int
    end_offset: int
    at_ms: float


class GateReport(NamedTuple):
    readers: Sequence[GatedReader] = ()
    deliveries: Sequence[Delivery] = ()


@dataclass(slots=True)
class _LatestFetch:
    operation: FetchOperation
    read_ms: float
    readers: dict[TopicPartition, GatedReader] = field(default_factory=dict)


@dataclass(slots=True)
class _GateState:
    gate: Gate
    fetches: dict[int, _LatestFetch] = field(default_factory=dict)
    """Keyed by connection id."""
    deliveries: deque[Delivery] = field(default_factory=lambda: deque(maxlen=DELIVERIES_MAX))


class StepGates:
    """The gates of one broker. While there are none, fetches bypass this class."""

    def __init__(self, clock: Clock, reader: ReplicaReader, gates: Sequence[Gate]) -> None:
        self._clock = clock
        self._reader = reader
        self._states: dict[str, _GateState] = {}
        self.set(gates)

    def set(self, gates: Sequence[Gate]) -> None:
        """Replace the gates, and respond to the waiting fetches that now have records."""
        self._states = {gate.name: self._states.get(gate.name) or _GateState(gate) for gate in gates}
        for gate in gates:
            self._states[gate.name].gate = gate
        self._reader.choose_read = self._choose_read if gates else None
        self._reader.wake_consumers()

    def collect(self) -> dict[str, GateReport]:
        """Return each gate's readers, and its deliveries since the last call."""
        return {name: self._report(state) for name, state in self._states.items()}

    def _report(self, state: _GateState) -> GateReport:
        state.fetches = {number: fetch for number, fetch in state.fetches.items() if not _context(fetch.operation).connection.is_closed}
        readers: list[GatedReader] = []
        for fetch in state.fetches.values():
            is_waiting = fetch.operation.host is not None
            idle_ms = 0.0 if is_waiting else self._clock.now_ms() - fetch.read_ms
            readers += (reader._replace(idle_ms=idle_ms) for reader in fetch.readers.values())
        deliveries = tuple(state.deliveries)
        state.deliveries.clear()
        return GateReport(readers, deliveries)

    def _choose_read(self, fetch: FetchOperation) -> ReadPartition:
        if fetch.is_follower or fetch.request is None:
            return read
        ctx = _context(fetch)
        if ctx.client_id.startswith(OWN_CLIENT_PREFIXES) or is_restorer(ctx.client_id):
            return read
        identity = ctx.connection.identity
        state = next((state for name, state in self._states.items() if selects(name, identity)), None)
        if state is None:
            # While its process is being looked up, the client may turn out to be one that is stepping.
            return _read_nothing if identity.instance.startswith(f"{UNRESOLVED_INSTANCE}:") else read
        # One record must be enough for a response.
        fetch.min_bytes = min(fetch.min_bytes, 1)
        state.fetches[ctx.connection.id] = _LatestFetch(fetch, self._clock.now_ms())
        return partial(self._read, state)

    def _read(
        self, state: _GateState, partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool
    ) -> PartitionResponse | None:
        key = partition.topic_partition
        ctx = _context(fetch)
        if key.topic in INTERNAL_TOPICS or restores_from(ctx.client_id, key.topic):
            return read(partition, fetch, item, max_bytes, min_one)
        connection = ctx.connection
        identity = connection.identity
        offset = item.fetch_offset
        opened = state.gate.ranges.get(key)
        end_offset = opened.end_offset if opened is not None and opened.admits(partition.topic_id, identity.instance, offset) else offset
        is_stream_thread = is_main_consumer(ctx.client_id)
        hides_backlog = is_stream_thread and state.gate.hides_backlog
        read_gated = _read_as_if_last if hides_backlog else _read_before
        result = read_gated(end_offset, partition, fetch, item, max_bytes, min_one)
        if result is not None and (records := result["records"]):
            offset = partition.log.end_of_read(offset, records)  # type: ignore[arg-type]
            state.deliveries.append(Delivery(key, item.fetch_offset, offset, self._clock.wall_ms()))
        reader = GatedReader(key, partition.topic_id, identity.application, identity.instance, offset, fetch.read_committed)
        if is_stream_thread and offset < partition.high_watermark:
            reader = reader._replace(overlooks_backlog=hides_backlog or item.sent_high_watermark <= offset)
        state.fetches[connection.id].readers[key] = reader
        return result


def selects(name: str, identity: ClientIdentity) -> bool:
    """Whether a gate with this name applies to a client."""
    return name in identity.aliases or is_named(name, identity.application, tuple)


def _context(fetch: FetchOperation) -> RequestContext:
    return cast("RequestContext", fetch.request)


def _read_nothing(
    partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool
) -> PartitionResponse | None:
    return _read_before(item.fetch_offset, partition, fetch, item, max_bytes, min_one)


def _read_before(
    end_offset: int, partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool
) -> PartitionResponse | None:
    """Read with the true high watermark, because a program that reads to the end would quit at a lower one."""
    result = read(partition, fetch, item, max_bytes, min_one, end_offset)
    if result is not None and not result["records"] and _is_kafka_go(fetch):
        # It takes an empty response below the high watermark for a broken connection.
        _lower_watermarks(result, item.fetch_offset)
    return result


def _read_as_if_last(
    end_offset: int, partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool
) -> PartitionResponse | None:
    """Read as if the partition ended at ``end_offset``."""
    # Repeat the watermark in every response, because the client replaces it with the true one after a ListOffsets request.
    item.sent_high_watermark = -1
    result = read(partition, fetch, item, max_bytes, min_one, end_offset)
    if result is not None:
        _lower_watermarks(result, end_offset)
    return result


def _lower_watermarks(result: PartitionResponse, end_offset: int) -> None:
    result["high_watermark"] = min(result["high_watermark"], end_offset)
    result["last_stable_offset"] = min(result["last_stable_offset"], end_offset)


def _is_kafka_go(fetch: FetchOperation) -> bool:
    """It sends no software name, and its client id can be changed. But it fetches one partition, with the same size for both limits."""
    ctx = _context(fetch)
    return ctx.version <= _KAFKA_GO_FETCH_MAX and len(fetch.items) == 1 and ctx.request.max_bytes == fetch.items[0].max_bytes
