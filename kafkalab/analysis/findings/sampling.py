"""Samples the captured requests and connection events ("rows"), so that the cost of analysis does not grow with traffic.

Each client has a sampling limit for each kind of row. A low-volume client stays below the limit, so all of its rows are analyzed. For a
busy client, each analysis pass uses only the newest rows, and older captured data is not even unpacked.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import islice
from typing import Any, Final

from kafkalab.analysis.dead_letters import DeadLetter, dead_letter_of
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.partitions import PartitionFacts, partitions_in
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.steady_time import SteadyTime
from kafkalab.engine.capture.packing import CapturedConnection
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record
from kafkalab.engine.telemetry.ring import CONNECTION_KIND, Cursor, RingUpdate, RowChunk

ROWS_AT_ONCE_MAX: Final = 400
ROWS_PER_SECOND: Final = 50
ALL_ROWS_PER_SECOND: Final = 200
"""The maximum number of requests to sample per second, across all busy clients."""
BYTES_PER_ROW: Final = 10_240
"""For sampling purposes, a large request counts as several: one extra request for every ``BYTES_PER_ROW`` bytes.

With this value, sampling starts at about the same throughput at which captured messages start to be truncated.
"""
ROW_COST_MAX: Final = 32
KEYS_PER_ROW_MAX: Final = 32
COMPRESSED_RECORDS_MAX: Final = 500
"""Compressed batches with more records than this are not decompressed to sample their keys."""
IDLE_CONNECTIONS_MAX: Final = 200
FETCH_VARIANTS_MAX: Final = 8
"""How many different empty fetches are kept for a connection. librdkafka starts each fetch with the next of its partitions."""
VARIANT_BYTES_MAX: Final = 2_048

ConnectionId = tuple[int, float, int]
_Entry = tuple[int, int, RowChunk]


def connection_id(connection: CapturedConnection) -> ConnectionId:
    """An id that is unique among the cluster's connections."""
    return connection.node_id, connection.opened_ms, connection.id


class Seen:
    """A sampled request or connection event. All diagnostic checks share this object, so that each message is decoded at most once."""

    def __init__(self, row: Row) -> None:
        self.row = row
        self.id = row.id
        self.client_id = row.client_id
        self.client = Client(row.application, row.client_id)
        self.at_ms = row.at_ms
        self.connection = connection_id(row.connection)
        self.weight = 1
        """The number of captured entries that this sample represents. This is the sample itself, plus the skipped entries just before it
        that have the same kind and client.
        """
        self.original: Seen | None = None
        """An earlier captured request with the same contents, apart from a fetch session's epoch. Its decoded messages are reused."""

    @cached_property
    def request(self) -> Any:
        """The decoded request; None if it is malformed or was not captured."""
        return self.row.decoded_request if self.original is None else self.original.request

    @cached_property
    def response(self) -> Any:
        """The decoded response; None if there is no response."""
        return self.row.decoded_response if self.original is None else self.original.response

    @cached_property
    def partitions(self) -> list[PartitionFacts]:
        return partitions_in(self.row, self.request, self.response) if self.original is None else self.original.partitions

    @cached_property
    def keys(self) -> list[tuple[PartitionFacts, bytes | None]]:
        """The keys of :attr:`records`."""
        return [(part, record.key) for part, record in self.records]

    @cached_property
    def records(self) -> list[tuple[PartitionFacts, Record]]:
        """The first few records that a Produce request appended to each partition."""
        headers = ((part, part.batches[0].header) for part in self.partitions if part.batches and not part.error_code)
        parts = [part for part, header in headers if not header.codec or header.record_count <= COMPRESSED_RECORDS_MAX][:KEYS_PER_ROW_MAX]
        return [(part, record) for part in parts for record in islice(part.records(), KEYS_PER_ROW_MAX // len(parts))]

    @cached_property
    def dead_letters(self) -> list[tuple[PartitionFacts, DeadLetter]]:
        """The dead letters and retry records among :attr:`records`."""
        return [
            (part, letter) for part, record in self.records if record.headers and (letter := dead_letter_of(part.topic, record.headers))
        ]


class Sampler:
    """Samples requests and connection events as they are added to the capture buffer. The rows get steady times."""

    def __init__(self, time: SteadyTime | None = None) -> None:
        self._time = time or SteadyTime()
        self._history = RequestHistory(keeps_rows=False)
        # Rate limits for sampling. Each value is (number of rows that may still be sampled, time of last update).
        self._allowances: Recent[tuple[int, int], tuple[float, float]] = Recent()
        self._last_idle: Recent[ConnectionId, dict[int, list[Seen]]] = Recent(IDLE_CONNECTIONS_MAX)
        """The last decoded idle requests of each API on a connection."""

    @property
    def cursor(self) -> Cursor:
        return self._history.cursor

    def take(self, update: RingUpdate, now_ms: float) -> list[Seen]:
        """Return a sample of the completed client requests and connection events, in no particular order."""
        self._history.update(update._replace(finished=(), unfinished=()))
        queues: defaultdict[tuple[int, int], list[_Entry]] = defaultdict(list)
        for entry in update.finished:
            queues[entry[2].client, entry[2].kind].append(entry)
        busy = sum(self._allowances.get(key, (ROWS_AT_ONCE_MAX, 0))[0] < ROWS_AT_ONCE_MAX / 2 for key in queues)
        rate = min(ROWS_PER_SECOND, ALL_ROWS_PER_SECOND / max(1, busy))
        sample: list[Seen] = []
        for key, entries in queues.items():
            rows = self._newest_first(entries)
            if key[1] == CONNECTION_KIND:
                sample += map(Seen, rows)
                continue
            allowance, then_ms = self._allowances.get(key, (ROWS_AT_ONCE_MAX, now_ms))
            allowance = min(ROWS_AT_ONCE_MAX, allowance + rate * max(0.0, now_ms - then_ms) / 1000)
            taken = []
            for row in rows:
                taken.append(self._sample_of(row))
                allowance -= min(1 + (row.request_size + row.response_size) // BYTES_PER_ROW, ROW_COST_MAX)
                if allowance <= 0:
                    taken[-1].weight += sum(chunk.row_count for _, _, chunk in entries) - len(taken)
                    break
            self._allowances[key] = (max(0.0, allowance), now_ms)
            sample += taken
        return [seen for seen in sample if seen.row.connection.peer_node_id < 0 and not seen.row.is_zookeeper]

    def _sample_of(self, row: Row) -> Seen:
        seen = Seen(row)
        if not row.is_idle:
            return seen
        # An idle consumer keeps sending the same fetch or heartbeat, so decode it only once.
        variants = self._last_idle.setdefault(seen.connection, {}).setdefault(row.api_key, [])
        seen.original = next((variant for variant in variants if row.repeats_in_session(variant.row)), None)
        if seen.original is None:
            is_small_fetch = row.api_key == ApiKey.FETCH and row.request_size + row.response_size <= VARIANT_BYTES_MAX
            variants.append(seen)
            del variants[: -FETCH_VARIANTS_MAX if is_small_fetch else -1]
        return seen

    def _newest_first(self, entries: Sequence[_Entry]) -> Iterator[Row]:
        # Include the rows from before the capture buffer was cleared. Otherwise, the close event of an older connection would be missed.
        for entry in reversed(entries):
            rows = self._history.read_finished((entry,))
            if rows and self._time.has_jumped:
                self._use_steady_time(rows)
            yield from reversed(rows)

    def _use_steady_time(self, rows: Sequence[Row]) -> None:
        """Change the clock of one chunk's rows. They share a connection, whose offset turns the node's times into timestamps."""
        latest = rows[-1]
        offset_ms = latest.connection.wall_offset_ms + round(self._time.from_wall(latest.at_ms) - latest.at_ms)
        origin = latest.origin._replace(connection=latest.connection._replace(wall_offset_ms=offset_ms))
        for row in rows:
            row.origin = origin
