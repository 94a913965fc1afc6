"""The broker configs of fast mode. None of them is a timeout, so a busy machine loses no healthy broker or member."""

from collections.abc import Mapping
from typing import Final

HEARTBEAT_MS: Final = 200
_DEFAULTS: Final = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
    "share.coordinator.state.topic.num.partitions": "1",
    "group.streams.initial.rebalance.delay.ms": "0",
}


def with_fast_defaults(config: Mapping[str, str]) -> dict[str, str]:
    """Add fast mode's configs to the user's, which take precedence."""
    defaults = dict(_DEFAULTS)
    for protocol in ("consumer", "share", "streams"):
        for name, interval_ms in (("heartbeat", HEARTBEAT_MS), ("assignment", 0)):
            minimum_key = f"group.{protocol}.min.{name}.interval.ms"
            minimum = config.get(minimum_key, str(interval_ms))
            defaults[minimum_key] = minimum
            defaults[f"group.{protocol}.{name}.interval.ms"] = minimum if _exceeds(minimum, interval_ms) else str(interval_ms)
    return {**defaults, **config}


def _exceeds(value: str, limit: int) -> bool:
    return value.strip().isdecimal() and int(value) > limit
