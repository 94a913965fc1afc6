"""Which nodes of this process are busy with requests. They share Python's global lock, so one node's chores delay the others."""

from __future__ import annotations

import math
from pathlib import Path
from time import monotonic
from typing import Final

BUSY_S: Final = 0.25
"""A node is busy while its reports of traffic are at most this far apart."""
SERVING_S: Final = 1.0
"""A node that was busy still counts as serving for this long: it reports no traffic while it takes over leaderships."""

_busy_at: Final[dict[Path, float]] = {}
"""By the node's folder. Each node writes its own entry; readers work on a copy."""


class Neighbour:
    """One node among those of the process."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._reported_at = -math.inf

    def report_traffic(self) -> None:
        """The node has waited for some dozens of requests since its last report."""
        now = monotonic()
        if now - self._reported_at <= BUSY_S:
            _busy_at[self._folder] = now
        self._reported_at = now

    def are_others_serving(self) -> bool:
        """Whether another node of this process is busy with requests."""
        since = monotonic() - SERVING_S
        return any(folder != self._folder and busy_at > since for folder, busy_at in _busy_at.copy().items())
