"""Formats a client's principal, quotas and throttling for display."""

from collections.abc import Iterable, Sequence
from typing import Final

from kafkalab.engine.telemetry.levels import AppliedQuota, ConnectionLevel
from kafkalab.ui.language import tr, trn
from kafkalab.ui.theme.formats import format_byte_rate, format_ms, join_names

ANONYMOUS: Final = "User:ANONYMOUS"
THROTTLED_SHOWN_MS: Final = 2_000.0
"""How long a client stays labeled as throttled after each throttled request. A client at its quota is throttled on and off, so the label
would otherwise flicker.
"""


def principal_words(levels: Iterable[ConnectionLevel]) -> str:
    """Format the principals of a client's connections. Returns an empty string if no connection has authenticated."""
    return join_names(sorted({level.principal for level in levels} - {ANONYMOUS, ""}), 2)


def exceeded_quota(level: ConnectionLevel, now_ms: float) -> str:
    """Return the name of the quota that is throttling a connection, or an empty string if it is not throttled."""
    throttled = level.throttled
    return throttled.quota if now_ms < throttled.at_ms + throttled.last_ms + THROTTLED_SHOWN_MS else ""


def throttling_words(levels: Sequence[ConnectionLevel]) -> str:
    """Describe how many times and for how long a client's connections were throttled. Returns an empty string if they never were."""
    times = sum(level.throttled.times for level in levels)
    if not times:
        return ""
    last = max((level.throttled for level in levels), key=lambda throttled: throttled.at_ms)
    total = format_ms(sum(level.throttled.total_ms for level in levels))
    return trn(
        "{n} time, for a total of {total} (last quota exceeded: {quota})",
        "{n} times, for a total of {total} (last quota exceeded: {quota})",
        times,
        total=total,
        quota=last.quota,
    )


def quota_facts(levels: Iterable[ConnectionLevel]) -> list[tuple[str, str]]:
    """Return a (name, description) pair for each quota. The description includes the quota's limit and the entity that the quota is
    configured for.
    """
    return sorted({quota.name: _limit_text(quota) for level in levels for quota in level.quotas}.items())


def _limit_text(quota: AppliedQuota) -> str:
    unit = " %" if quota.name.endswith("percentage") else "/s"
    limit = format_byte_rate(quota.limit) if quota.name.endswith("byte_rate") else f"{quota.limit:g}{unit}"
    entity = ", ".join(f"{kind}={'<default>' if name is None else name}" for kind, name in reversed(quota.entity))
    return tr("{limit} per node, set for {entity}").format(limit=limit, entity=entity)
