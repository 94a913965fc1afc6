"""Telemetry of share-partitions: samples of those that have changed."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.share.window import ACQUIRED, AVAILABLE
from kafkalab.engine.telemetry.levels import until_sample_ms
from kafkalab.engine.telemetry.share import RANGES_TOLD_MAX, DeliveryCounts, DeliveryStateName, InFlightKey, InFlightLevel, RangeInFlight

if TYPE_CHECKING:
    from kafkalab.engine.share.partition import SharePartition
    from kafkalab.engine.telemetry.hub import TelemetrySink


class InFlightLevels:
    """The timer runs only while something has changed."""

    def __init__(self, node_id: int, clock: Clock, sink: TelemetrySink) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._changed: dict[SharePartition, None] = {}
        self._timer = Alarm(clock)

    def mark(self, share: SharePartition) -> None:
        """Include the share-partition in the next sample."""
        if self._sink.keeps_levels:
            self._changed[share] = None
            if not self._timer.is_set:
                self._timer.set(until_sample_ms(self._clock.now_ms()), self._sample)

    def forget(self, share: SharePartition) -> None:
        self._changed.pop(share, None)
        self._sink.level(self._key(share), None)

    def close(self) -> None:
        self._timer.cancel()

    def _key(self, share: SharePartition) -> InFlightKey:
        return InFlightKey(self._node_id, share.key.group_id, *share.partition.topic_partition)

    def _sample(self) -> None:
        changed, self._changed = self._changed, {}
        for share in changed:
            ranges = self._ranges(share)
            level = InFlightLevel(
                leader_epoch=share.leader_epoch,
                start_offset=share.window.start_offset,
                end_offset=share.window.end_offset,
                lock_duration_ms=share.settings.lock_duration_ms,
                delivery_limit=share.settings.delivery_limit,
                ranges=tuple(ranges[:RANGES_TOLD_MAX]),
                omitted=max(0, len(ranges) - RANGES_TOLD_MAX),
                counts=DeliveryCounts(**share.counts),
                setbacks=tuple(share.setbacks),
                dead_letter_topic=share.settings.dead_letter_topic,
                dead_letter_error=share.dead_letter_error,
            )
            self._sink.level(self._key(share), level)

    def _ranges(self, share: SharePartition) -> list[RangeInFlight]:
        wall_offset_ms = self._clock.wall_ms() - self._clock.now_ms()
        ranges: list[RangeInFlight] = []
        for run in share.window.runs:
            if run.state is AVAILABLE and not run.delivery_count:
                continue
            lock_ends_ms = round(run.lock_ends_ms + wall_offset_ms) if run.state is ACQUIRED else -1
            facts = (cast(DeliveryStateName, run.state.name.lower()), run.delivery_count, *run.holder, lock_ends_ms)
            follows = bool(ranges) and ranges[-1][1:] == (run.first - 1, *facts)
            ranges.append(RangeInFlight(ranges.pop().first_offset if follows else run.first, run.end - 1, *facts))
        return ranges
