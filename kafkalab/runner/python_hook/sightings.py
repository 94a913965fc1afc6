"""Matches the exceptions in a program's output with those that the hook has seen."""

import threading
import time
from collections import Counter, deque
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.analysis.output.frames import Frame, own_location
from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException
from kafkalab.runner.python_hook.injected._kafkalab_hook.digests import digest
from kafkalab.runner.python_hook.messages import Greeting, Report, ReportedException

SIGHTINGS_MAX: Final = 500
FRAMES_KEPT_MAX: Final = 20_000
SIGHTING_LIFETIME_S: Final = 30.0
PRINTING_DELAY_S_MAX: Final = 3.0
"""If the same exception was seen this much later too, the earlier one is assumed not to have reached the output."""


class Sighting(NamedTuple):
    process: Greeting
    exception: ReportedException
    location: CodeLocation | None
    is_printed: bool
    ends_process: bool
    at_s: float


class Sightings:
    """The exceptions that were seen but have not been found in the output yet, oldest first."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = threading.Lock()
        self._waiting: deque[Sighting] = deque()
        self._frame_count = 0
        self._taken_pids: deque[int] = deque(maxlen=SIGHTINGS_MAX)

    def add(self, process: Greeting, report: Report) -> None:
        with self._lock:
            for exception in report.chain:
                location = own_location((Frame(frame.path, frame.line, frame.function) for frame in exception.frames), "python")
                self._waiting.append(Sighting(process, exception, location, report.is_printed, report.ends_process, self._clock()))
                self._frame_count += len(exception.frames)
            while len(self._waiting) > SIGHTINGS_MAX or self._frame_count > FRAMES_KEPT_MAX:
                self._frame_count -= len(self._waiting.popleft().exception.frames)

    def take(self, printed: PrintedException) -> Sighting | None:
        """Remove and return the sighting of a printed exception.

        The order decides only between exceptions with the same type, line and message. It is off if one was printed twice or not at
        all, so ask ``newest_after`` for the occurrence that certainly came last.
        """
        message = digest(printed.short_type, printed.message)
        with self._lock:
            oldest_s = self._clock() - SIGHTING_LIFETIME_S
            matches = [sighting for sighting in self._waiting if sighting.at_s >= oldest_s and _matches(sighting, printed, message)]
            if not matches:
                return None
            recent = [sighting for sighting in matches if sighting.at_s >= matches[-1].at_s - PRINTING_DELAY_S_MAX]
            # Processes take turns, because the rest of one's exceptions may have gone to a file.
            turns = Counter(self._taken_pids)
            recent.sort(key=lambda sighting: turns[sighting.process.pid])
            chosen = next((sighting for sighting in recent if sighting.is_printed), recent[0])
            is_ambiguous = len(matches) > 1 and any(sighting.exception.message is None for sighting in matches)
            own = [sighting for sighting in matches if sighting.process == chosen.process]
            self._remove(matches if is_ambiguous else _up_to(chosen, own))
            self._taken_pids.append(chosen.process.pid)
        return None if is_ambiguous else chosen

    def newest_after(self, taken: Sighting, printed: PrintedException) -> Sighting:
        """Return the last of a process's equal exceptions, which may be the taken one. Workers that fail after a crash do not count."""
        message = digest(printed.short_type, printed.message)
        with self._lock:
            own = [sighting for sighting in self._waiting if sighting.process == taken.process and sighting.at_s >= taken.at_s]
        equal = [taken, *(sighting for sighting in own if _matches(sighting, printed, message))]
        return next((sighting for sighting in equal if sighting.ends_process), equal[-1])

    def _remove(self, sightings: list[Sighting]) -> None:
        removed = set(map(id, sightings))
        self._waiting = deque(sighting for sighting in self._waiting if id(sighting) not in removed)
        self._frame_count -= sum(len(sighting.exception.frames) for sighting in sightings)


def _up_to(last: Sighting, sightings: list[Sighting]) -> list[Sighting]:
    return sightings[: list(map(id, sightings)).index(id(last)) + 1]


def _matches(sighting: Sighting, printed: PrintedException, message: list[int]) -> bool:
    if sighting.exception.type != printed.short_type:
        return False
    # A traceback leaves out the callers of the frame that caught the exception, so it may have no line of the application.
    if printed.location is not None:
        if str(sighting.location) != str(printed.location):
            return False
    seen = sighting.exception.message
    # The output does not mark where a message ends.
    return seen is None or (bool(seen) == bool(message) and all(one == other for one, other in zip(seen, message, strict=False)))
