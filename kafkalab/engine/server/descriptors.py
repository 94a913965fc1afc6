"""Raises the open file limit as far as the system allows, and shares the file descriptors among the nodes in the process.

The default limit in a shell is 256 on macOS and 1024 on Linux, which a cluster and its clients quickly reach. A process that hosts nodes
therefore raises its soft limit to the hard limit, as Java does. If the limit is still low, a fixed fraction of the descriptors is reserved
for data files. New connections must wait if only reserved descriptors are left.
"""

import logging
import os
import sys
import threading
import time
from typing import Final

from kafkalab.engine.log.disk.open_files import OPEN_FILES_MAX, OpenFilesBudget

DATA_FILES_SHARE: Final = 4
"""Data files may use up to a quarter of the file descriptors. The rest are reserved for connections because, unlike a file, a connection
cannot be closed temporarily to free its descriptor.
"""
SPARE_DESCRIPTORS: Final = 16
"""The number of file descriptors reserved for short-lived uses, such as small files, directories and inter-node connections."""
MACOS_LIMIT_MAX: Final = 10_240
"""``OPEN_MAX``: macOS rejects higher values, even if it reports a higher hard limit."""
COUNT_INTERVAL_S: Final = 0.1
OPEN_DESCRIPTORS: Final = "/dev/fd"

_log: Final = logging.getLogger(__name__)


def raise_limit() -> int | None:
    """Raise the open file limit as far as the system allows. Return the new limit, or None if there is no limit."""
    if sys.platform == "win32":
        return None
    import resource

    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft == resource.RLIM_INFINITY:
        return None
    wanted = hard
    if sys.platform == "darwin":
        wanted = MACOS_LIMIT_MAX if hard == resource.RLIM_INFINITY else min(hard, MACOS_LIMIT_MAX)
    if wanted != resource.RLIM_INFINITY and wanted <= soft:
        return soft
    try:
        resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
    except (OSError, ValueError) as error:
        _log.info("could not raise the open file limit from %d: %s", soft, error)
        return soft
    return None if wanted == resource.RLIM_INFINITY else wanted


class Descriptors:
    """Tracks the file descriptors available to this process.

    :param limit: the open file limit, or None for no limit.
    """

    def __init__(self, limit: int | None) -> None:
        self.open_files = OpenFilesBudget(OPEN_FILES_MAX if limit is None else max(1, min(OPEN_FILES_MAX, limit // DATA_FILES_SHARE)))
        """The limit on open data files, shared by all nodes in the process."""
        self._limit = limit
        self._left = 0
        self._counted_at_s = -COUNT_INTERVAL_S

    def has_room_for_connection(self) -> bool:
        """Whether a file descriptor is available for another connection.

        All node threads call this without a lock. A race can admit an extra connection, which then uses one of the spare descriptors.
        """
        if self._limit is None:
            return True
        now_s = time.monotonic()
        if self._left <= 0 or now_s - self._counted_at_s >= COUNT_INTERVAL_S:
            self._counted_at_s = now_s
            try:
                is_open = len(os.listdir(OPEN_DESCRIPTORS))
            except OSError:
                return False
            self._left = self._limit - is_open - self.open_files.unused - SPARE_DESCRIPTORS
        self._left -= 1
        return self._left >= 0


_lock: Final = threading.Lock()
_descriptors: Descriptors | None = None


def descriptors_of_process() -> Descriptors:
    """Return the process-wide :class:`Descriptors` instance. The first call raises the open file limit."""
    global _descriptors
    with _lock:
        if _descriptors is None:
            _descriptors = Descriptors(raise_limit())
        return _descriptors
