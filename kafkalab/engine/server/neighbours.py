"""Tracks which nodes in this process are busy with requests. The nodes share the GIL, so one node's background work delays the others."""

import math
from collections.abc import Callable
from pathlib import Path
from time import monotonic
from typing import Final

from kafkalab.engine.server.affinity import CoreAffinity

BUSY_S: Final = 0.25
"""A node counts as busy if its calls to :meth:`Neighbour.report_traffic` are at most this many seconds apart."""
SERVING_S: Final = 1.0
"""A node is still treated as serving requests for this long after it was last busy. This grace period covers the pause in traffic while the
node takes over partition leadership.
"""
SMALL_REQUESTS_BYTES_MAX: Final = 2 * 1024 * 1024
"""A node is not pinned to a CPU core if it appends more than this many bytes between calls to :meth:`Neighbour.report_traffic`.

A node that exceeds this limit is handling large batches. It runs faster unpinned, because large batches can be copied in parallel on
separate cores.
"""

_busy_at: Final[dict[Path, float]] = {}
"""The time at which each node was last busy, keyed by data directory. Each node writes only its own entry, and readers iterate
over a copy.
"""


class Neighbour:
    """Tracks the activity of one node in this process.

    :param appended_bytes: returns how many bytes the node has appended to its logs so far.
    """

    def __init__(self, folder: Path, affinity: CoreAffinity, appended_bytes: Callable[[], int]) -> None:
        self._folder = folder
        self._affinity = affinity
        self._appended_bytes = appended_bytes
        self._reported_bytes = 0
        self._reported_at = -math.inf

    def report_traffic(self) -> None:
        """Record that this node is handling requests, and update its thread's CPU affinity.

        The node's clock schedules request timeouts, and calls this method after every few dozen of them.
        """
        now, appended_bytes = monotonic(), self._appended_bytes()
        is_busy = now - self._reported_at <= BUSY_S
        if is_busy:
            _busy_at[self._folder] = now
        if is_busy and appended_bytes - self._reported_bytes <= SMALL_REQUESTS_BYTES_MAX and self.are_others_serving():
            self._affinity.pin_to_shared_core()
        else:
            self._affinity.leave()
        self._reported_at, self._reported_bytes = now, appended_bytes

    def are_others_serving(self) -> bool:
        """Whether another node in this process is busy with requests."""
        since = monotonic() - SERVING_S
        return any(folder != self._folder and busy_at > since for folder, busy_at in _busy_at.copy().items())
