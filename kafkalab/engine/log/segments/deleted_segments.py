"""Removes the files for deleted segments after a delay.

Files are renamed to ``.deleted`` and removed after ``file.delete.delay.ms``, so that in-progress reads can finish. Leftover files are
removed at the next startup.
"""

import logging
from pathlib import Path
from typing import Final

from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.log.segments.segment import DELETED_SUFFIX, Segment

_log: Final = logging.getLogger(__name__)


class DeletedSegments:
    """A log's deleted segments whose files have not been removed yet, keyed by base offset.

    If a second segment with the same base offset is deleted, the first segment's files are removed immediately.
    """

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._waiting: dict[int, tuple[Segment, Timer]] = {}

    def add(self, segment: Segment, delay_ms: float) -> None:
        """Rename the segment's files and schedule their removal after ``delay_ms``.

        :raises OSError: if the files cannot be renamed.
        """
        earlier = self._waiting.pop(segment.base_offset, None)
        if earlier is not None:
            earlier[1].cancel()
            earlier[0].remove_files()
        segment.change_suffix(DELETED_SUFFIX)
        timer = self._clock.call_later(delay_ms, lambda: self._remove(segment))
        self._waiting[segment.base_offset] = (segment, timer)

    def _remove(self, segment: Segment) -> None:
        del self._waiting[segment.base_offset]
        try:
            segment.remove_files()
        except OSError as error:
            # If the files cannot be removed now, removal is retried at the next startup.
            _log.warning("could not remove %s: %s", segment.path(""), error.strerror or error)

    def moved(self, directory: Path) -> None:
        """Update the path after the log's directory has been renamed."""
        for segment, _ in self._waiting.values():
            segment.moved(directory)

    def close(self) -> None:
        """Close the files of the deleted segments. The files stay on disk until the next startup."""
        for segment, timer in self._waiting.values():
            timer.cancel()
            segment.close()
        self._waiting.clear()
