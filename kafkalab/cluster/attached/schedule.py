"""Remembers when each job last ran, and chooses the jobs for the background."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.cluster.attached.readings import Job, Reading, Subjects

CHANGE_URGENCY: Final = 4.0
"""The urgency that a job gains if its subjects have changed, such as a group's state."""
STARVING_URGENCY: Final = 10.0
"""The urgency from which a job runs even if the shown data needs the whole budget."""


class _Run(NamedTuple):
    at_s: float
    subjects: Subjects


class Schedule:
    """Ranks jobs by urgency: the time since their last run, as a multiple of their interval.

    A short budget therefore stretches all intervals by the same factor.
    """

    def __init__(self) -> None:
        self._runs: dict[tuple[Reading, int], _Run] = {}

    def is_new(self, job: Job) -> bool:
        """Whether the job has not run since the last :meth:`clear`."""
        return job.key not in self._runs

    def note_run(self, job: Job, now_s: float) -> None:
        """Record that a job was started. A failed job waits for its next turn like any other."""
        if job.is_complete:
            self._runs[job.key] = _Run(now_s, job.subjects)

    def clear(self) -> None:
        """Treat all jobs as new."""
        self._runs.clear()

    def choose(self, jobs: Iterable[Job], now_s: float, *, affordable: int, starving_max: int) -> list[Job]:
        """Return the most urgent jobs that are due. Starving jobs may exceed ``affordable``, up to ``starving_max``."""
        urgencies = [(self._urgency(job, now_s), job) for job in jobs]
        chosen: list[Job] = []
        for urgency, job in sorted(urgencies, key=lambda entry: entry[0], reverse=True):
            limit = max(affordable, starving_max) if urgency >= STARVING_URGENCY else affordable
            if urgency < 1 or len(chosen) >= limit:
                break
            chosen.append(job)
        return chosen

    def _urgency(self, job: Job, now_s: float) -> float:
        run = self._runs.get(job.key)
        if run is None or job.reading.interval_s is None:
            return 0.0
        urgency = (now_s - run.at_s) / job.reading.interval_s
        return urgency if job.subjects == run.subjects else urgency + CHANGE_URGENCY
