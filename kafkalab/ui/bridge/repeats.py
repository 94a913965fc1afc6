"""Recognizes a request that only repeats an earlier one, so that a button does nothing while its command runs."""

import time
from typing import Final, NamedTuple

DOUBLE_CLICK_S: Final = 0.5
"""The longest double-click interval that Windows, macOS and the Linux desktops use by default."""


class _Begun[Run](NamedTuple):
    request: object
    run: Run
    at_s: float


class Repeats[Run]:
    """Remembers the running requests. Requests are compared with ``==``, and runs by identity."""

    def __init__(self) -> None:
        self._running: list[_Begun[Run]] = []
        self._latest: _Begun[Run] | None = None

    def running(self, request: object) -> Run | None:
        """Return the unfinished run of the same request."""
        return next((begun.run for begun in self._running if begun.request == request), None)

    def repeated(self, request: object) -> Run | None:
        """Like :meth:`running`, but also return a run that succeeded between the two clicks of a double click."""
        latest = self._latest
        if latest is not None and latest.request == request and time.monotonic() - latest.at_s < DOUBLE_CLICK_S:
            return latest.run
        return self.running(request)

    def begin(self, request: object, run: Run) -> None:
        self._latest = _Begun(request, run, time.monotonic())
        self._running.append(self._latest)

    def end(self, run: Run, *, has_failed: bool) -> None:
        self._running = [begun for begun in self._running if begun.run is not run]
        if has_failed and self._latest is not None and self._latest.run is run:
            self._latest = None
