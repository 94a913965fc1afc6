"""Searches the captured requests for those related to a selected request. The search repeats periodically, because a related request, such
as a commit, may arrive seconds later.
"""

import time
from bisect import bisect_left
from collections.abc import Iterator
from operator import attrgetter
from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.requests.history import ORDER
from kafkalab.analysis.requests.row import Row
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.model.listings.request_listing import including
from kafkalab.ui.shell.services.requests import Picked

ROWS_PER_STEP: Final = 100
NEAR_ROWS: Final = 1_000
"""The number of rows to search first on each side of the selected row. Searching nearby rows gives a quick initial result."""
PAUSE_S: Final = 0.5
PAUSE_PER_WORK: Final = 10


class Paced(list[Row]):
    """A list of captured requests for use in a background search. Its iterator pauses regularly to let the Qt thread run and to check for
    cancellation.
    """

    def __init__(self, rows: list[Row], job: Job, give_way: GiveWay) -> None:
        super().__init__(rows)
        self._job = job
        self._give_way = give_way

    def __iter__(self) -> Iterator[Row]:
        for at in range(0, len(self), ROWS_PER_STEP):
            self._give_way()
            self._job.check()
            yield from self[at : at + ROWS_PER_STEP]


class Picking(QObject):
    """A background search for captured requests that are related to each other."""

    found = Signal()

    def __init__(self, parent: QObject, jobs: Jobs, picked: Picked, near: Row | None) -> None:
        super().__init__(parent)
        self.picked = picked
        self.rows: list[Row] = []
        self.is_complete = False
        """Whether at least one search of all rows has finished."""
        self._jobs = jobs
        self._near = near
        self._job: Job | None = None
        self._next_s = 0.0
        self._give_way = GiveWay()

    def search(self, rows: list[Row]) -> None:
        """Search the given rows, unless the previous search is still running or ran too recently."""
        if (self._job is not None and self._job.is_running) or time.monotonic() < self._next_s:
            return
        began_s, known, near, self._near = time.monotonic(), self.rows, self._near, None

        def among(some: list[Row], job: Job) -> list[Row]:
            return sorted(self.picked.choose(Paced(some, job, self._give_way)), key=ORDER)

        def work(job: Job) -> list[Row]:
            if near is not None and len(rows) > 2 * NEAR_ROWS:
                at = bisect_left(rows, near.arrived_ms, key=attrgetter("arrived_ms"))
                job.send(among(rows[max(0, at - NEAR_ROWS) : at + NEAR_ROWS], job))
            # Keep the requests found earlier, even if they have since been evicted from the capture buffer.
            return among(including(rows, known), job)

        def finish(found: list[Row]) -> None:
            self.is_complete = True
            self._next_s = time.monotonic() + max(PAUSE_S, PAUSE_PER_WORK * (time.monotonic() - began_s))
            self._set_rows(found)

        self._job = self._jobs.start(work, owner=self, on_item=self._set_rows, on_result=finish)

    def stop(self) -> None:
        """Cancel the running search."""
        if self._job is not None:
            self._job.cancel()

    def _set_rows(self, found: list[Row]) -> None:
        self.rows = found
        self.found.emit()
