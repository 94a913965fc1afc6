"""Publishes telemetry samples for share-partitions whose state has changed."""

from typing import TYPE_CHECKING, Final, cast

from kafkalab.engine.common.time import Alarm, Clock, Timer
from kafkalab.engine.share.window import ACQUIRED, AVAILABLE
from kafkalab.engine.telemetry.levels import until_sample_ms
from kafkalab.engine.telemetry.share import (
    RANGES_REPORTED_MAX,
    DeliveryCounts,
    DeliveryStateName,
    InFlightKey,
    InFlightLevel,
    RangeInFlight,
)

if TYPE_CHECKING:
    from kafkalab.engine.share.partition import SharePartition
    from kafkalab.engine.telemetry.hub import TelemetrySink

LINGER_MS: Final = 2_000
"""How long a share-partition remains in telemetry after it is closed. This delay applies only if a record has just failed its final
delivery attempt.

The diagnostic checks run four times during this delay, so they do not miss the failure.
"""


class InFlightLevels:
    """Publishes telemetry for share-partitions whose state has changed. The sampling timer runs only while there are unreported changes."""

    def __init__(self, node_id: int, clock: Clock, sink: TelemetrySink) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._changed: dict[SharePartition, None] = {}
        self._timer = Alarm(clock)
        self._removals: dict[InFlightKey, Timer] = {}

    def mark(self, share: SharePartition) -> None:
        """Include the share-partition in the next telemetry sample."""
        if self._sink.keeps_levels:
            self._changed[share] = None
            if not self._timer.is_set:
                self._timer.set(until_sample_ms(self._clock.now_ms()), self._sample)

    def forget(self, share: SharePartition, *, is_unused: bool) -> None:
        """Stop reporting telemetry for a share-partition.

        The telemetry is kept a little longer if a record has just failed its final delivery attempt and the group's last member has since
        left. This gives the diagnostic checks time to see the failure.
        """
        self._changed.pop(share, None)
        key, since_ms = self._key(share), self._clock.wall_ms() - LINGER_MS
        if is_unused and any(setback.is_final and setback.cause != "rejected" and setback.at_ms > since_ms for setback in share.setbacks):
            self._tell(key, self._level(share))
            self._removals[key] = self._clock.call_later(LINGER_MS, lambda: self._tell(key, None))
        else:
            self._tell(key, None)

    def close(self) -> None:
        self._timer.cancel()
        for key in list(self._removals):
            self._tell(key, None)

    def _tell(self, key: InFlightKey, level: InFlightLevel | None) -> None:
        if (removal := self._removals.pop(key, None)) is not None:
            removal.cancel()
        self._sink.level(key, level)

    def _key(self, share: SharePartition) -> InFlightKey:
        return InFlightKey(self._node_id, share.key.group_id, *share.partition.topic_partition)

    def _sample(self) -> None:
        changed, self._changed = self._changed, {}
        for share in changed:
            self._tell(self._key(share), self._level(share))

    def _level(self, share: SharePartition) -> InFlightLevel:
        ranges = self._ranges(share)
        return InFlightLevel(
            leader_epoch=share.leader_epoch,
            start_offset=share.window.start_offset,
            end_offset=share.window.end_offset,
            lock_duration_ms=share.settings.lock_duration_ms,
            delivery_limit=share.settings.delivery_limit,
            ranges=tuple(ranges[:RANGES_REPORTED_MAX]),
            omitted=max(0, len(ranges) - RANGES_REPORTED_MAX),
            counts=DeliveryCounts(**share.counts),
            setbacks=tuple(share.setbacks),
            dead_letter_topic=share.settings.dead_letter_topic or share.settings.ignored_dead_letter_topic,
            dead_letter_error=share.dead_letter_error,
            given_up=tuple(share.given_up),
            outcomes_from=share.outcomes_from,
            has_complete_counts=share.has_complete_counts,
        )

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
