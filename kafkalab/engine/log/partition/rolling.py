"""Decides when to roll the active segment, based on its size and age."""

import zlib

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.segments.segment import Segment


def must_roll(segment: Segment, config: LogConfig, tp: TopicPartition, size: int, max_timestamp: int, now_ms: int) -> bool:
    """Whether a new segment must be rolled before appending ``size`` bytes. ``max_timestamp`` is the largest timestamp in the new data.
    ``segment`` must not be empty.

    As in Kafka, a segment's age is computed from record timestamps. If the records have no timestamps, the wall clock is used instead.
    """
    is_old = (max_timestamp if segment.first_timestamp >= 0 else now_ms) > rolls_after_ms(segment, config, tp)
    return segment.size + size > config.segment_bytes or is_old or segment.index_is_full(config.segment_index_bytes)


def rolls_after_ms(segment: Segment, config: LogConfig, tp: TopicPartition) -> int:
    """Return the timestamp after which a non-empty segment must be rolled."""
    due_ms = (segment.first_timestamp if segment.first_timestamp >= 0 else segment.created_ms) + config.max_segment_ms
    return due_ms - _jitter_ms(segment, config, tp) if config.segment_jitter_ms else due_ms


def _jitter_ms(segment: Segment, config: LogConfig, tp: TopicPartition) -> int:
    # Derive the roll jitter from a hash, so that a given segment always gets the same jitter.
    spread = zlib.crc32(f"{tp}/{segment.base_offset}".encode())
    return spread % min(config.segment_jitter_ms, config.segment_ms)
