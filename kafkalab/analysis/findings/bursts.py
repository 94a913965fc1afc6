"""Counts bursts of client activity. A burst is recognized even if the client library generates a new client id for each client object."""

import math
from collections import Counter
from collections.abc import Hashable
from dataclasses import dataclass, field

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import seconds
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import translatable


def counted(count: int, *, is_exact: bool) -> str:
    """Format a count for use in a sentence, and mark it if it is an estimate."""
    return f"{count:,}" if is_exact else translatable("about {count:,}").format(count=count)


@dataclass(slots=True)
class Burst:
    """Counts the requests or connection events within one time window."""

    client: Client
    """The client to name when a problem is reported. Later time windows with the same key reuse this client. Otherwise, the problem would
    be reported separately for each generated client id (``producer-1``, ``producer-2`` and so on).
    """
    first_ms: float
    first: RequestId
    last_ms: float = 0.0
    count: int = 0
    is_exact: bool = True
    """Whether every request was seen. A request that sampling left out is assumed to resemble its neighbor."""
    sums: Counter[str] = field(default_factory=Counter)

    @property
    def count_text(self) -> str:
        return counted(self.count, is_exact=self.is_exact)

    @property
    def span(self) -> str:
        """The burst's duration as text. It is rounded up, so that a phrase such as "within 3 s" is accurate."""
        return seconds(1000 * max(1, math.ceil((self.last_ms - self.first_ms) / 1000)))


class Bursts(Recent[Hashable, Burst]):
    """Counts requests or connection events in time windows called bursts. Each key has its own current burst."""

    def add(self, key: Hashable, seen: Seen, window_ms: float) -> Burst:
        """Count a sampled request or connection event in the current :class:`Burst` for ``key``. The count increases by the sample's
        weight.

        A new burst starts if the current burst is older than ``window_ms``.
        """
        burst = self.get(key)
        if burst is None or seen.at_ms - burst.first_ms > window_ms:
            burst = Burst(seen.client if burst is None else burst.client, seen.at_ms, seen.id)
        self[key] = burst
        burst.last_ms = max(burst.last_ms, seen.at_ms)
        burst.count += seen.weight
        burst.is_exact &= seen.weight == 1
        return burst
