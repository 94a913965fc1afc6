"""Reads the timestamps of the records at many positions, with few requests."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import iter_records
from kafkalab.records.reading.scan import FETCH_BYTES_MIN
from kafkalab.records.tracing.prefetch import Prefetcher, Wanted

BYTES_MAX: Final = 8 << 20
OFFSETS_PER_PARTITION_MAX: Final = 4
"""A Fetch request can name only one offset in each partition, so each further offset costs more requests."""

Position = tuple[TopicPartition, int]


def timestamps_at(client: KafkaClient, positions: Iterable[Position]) -> dict[Position, int]:
    """Return the timestamp of the first record at or after each position, or -1 if its batches hold none.

    A position is left out if it cannot be read, or does not fit into the limits.
    """
    offsets: dict[TopicPartition, list[int]] = {}
    for partition, offset in dict.fromkeys(positions):
        offsets.setdefault(partition, []).append(offset)
    leaders = {partition: leader for leader, led in client.by_leader(offsets, partial=True).items() for partition in led}
    prefetcher = Prefetcher(client, BYTES_MAX)
    found = {}
    for turn in range(OFFSETS_PER_PARTITION_MAX):
        wanted = [
            Wanted(key, leaders[key], own[turn], FETCH_BYTES_MIN) for key, own in offsets.items() if key in leaders and turn < len(own)
        ]
        prefetcher.fetch(wanted)
        for entry in wanted:
            if (fetched := prefetcher.take(entry.partition, entry.offset)) is not None:
                found[entry.partition, entry.offset] = _first_timestamp(fetched.data, entry.offset)
    return found


def _first_timestamp(data: bytes, offset: int) -> int:
    with suppress(ApiError):
        return next((record.timestamp for record in iter_records(data) if record.offset >= offset), -1)
    return -1
