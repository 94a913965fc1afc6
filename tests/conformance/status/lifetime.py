"""The scenario in which correct programs are sampled once a second, from their start through the faults to their exit."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import Final

from tests.conformance.status import failover
from tests.conformance.status.habits import habits_of
from tests.conformance.status.overload import overloaded
from tests.conformance.status.run import Run, running

SAMPLE_S: Final = 1.0
AFTER_EXIT_S: Final = 8.0
SURVIVOR: Final = "proxied-shipping"
"""It keeps running when the others exit, so that the proxy carries one service that has ended and one that has not."""


def split_by_cluster(libraries: Sequence[str]) -> list[list[str]]:
    """The programs behind the proxy need a cluster that does not look up processes."""
    hidden = [library for library in libraries if habits_of(library).is_hidden]
    visible = [library for library in libraries if library not in hidden]
    return [part for part in (visible, hidden) if part]


@contextmanager
def running_correctly(libraries: Sequence[str], directory: Path, *, is_overloaded: bool) -> Iterator[Run]:
    cells = [(library, "correct") for library in libraries]
    with running(cells, directory, brokers=3, has_own_process=True) as run, overloaded(run.lab.pid) if is_overloaded else nullcontext():
        run.sample_s = SAMPLE_S
        yield run


def go_through_life(run: Run, hold_s: float) -> None:
    """:param hold_s: how long the programs work undisturbed after the faults."""
    failover.go_through_faults(run)
    run.keep_going(hold_s)
    failover.close_services(run, [track for track in run.tracks if track.service.library != SURVIVOR])
    run.keep_going(AFTER_EXIT_S)
