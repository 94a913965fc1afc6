"""The runs in which a fault is repaired."""

import time
from pathlib import Path
from typing import Final

from tests.conformance.status.bugs import START_LIMIT_S
from tests.conformance.status.run import ORDERS_PER_S, Run, Track, running
from tests.replays.decoys import await_rhythm, cells, fault_at_next_order
from tests.replays.recorder import Recorder, following
from tests.replays.run_file import Fault

OUTAGE_S: Final = 150.0
"""Longer than a session, and than the delivery timeout of Java's producer."""
WATCHED_S: Final = 20.0


def long_outage(recorder: Recorder, directory: Path) -> None:
    libraries = ("confluent-kafka", "kafka-python", "spring-boot", "franz-go")
    with running([(library, "correct") for library in libraries], directory, brokers=1) as run, following(run, recorder):
        await_rhythm(run)
        (broker,) = (node.node_id for node in run.lab.describe().nodes if "broker" in node.roles)
        fault = Fault("waiting", time.time() * 1000)
        run.lab.kill(broker)
        run.keep_going(OUTAGE_S)
        fault = fault._replace(repair_ms=time.time() * 1000)
        run.lab.restart(broker)
        recorder.faults |= _until_recovered(run, {track.service.name: fault for track in run.tracks})
        run.keep_going(WATCHED_S)


def fix_and_crash_again(recorder: Recorder, directory: Path) -> None:
    modes = ("unfixed-crash", "auto-unfixed-crash")
    with running(cells(modes), directory, brokers=1, uses_runner=True) as run, following(run, recorder, is_attached=False):
        await_rhythm(run)
        first_faults = {}
        for track in run.tracks:
            first_faults[track.service.name] = fault_at_next_order(track, "exited")
            run.feed(track, "<order/>")
        _await_exits(run)
        for track in run.tracks:
            first_faults[track.service.name] = first_faults[track.service.name]._replace(repair_ms=time.time() * 1000)
            track.service.fix_and_restart()
        recorder.earlier_faults |= _until_recovered(run, first_faults)
        run.keep_going(WATCHED_S)
        for track in run.tracks:
            recorder.faults[track.service.name] = fault_at_next_order(track, "exited")
            run.feed_order(track, is_unusual=True)
        _await_exits(run)


def _await_exits(run: Run) -> None:
    assert run.until(lambda: all(track.service.exit_status for track in run.tracks), START_LIMIT_S)
    run.keep_going(WATCHED_S)


def _until_recovered(run: Run, faults: dict[str, Fault]) -> dict[str, Fault]:
    """Run until every service has caught up, and return its fault with that time."""
    ended = {}

    def have_recovered() -> bool:
        for track in filter(_has_caught_up, run.tracks):
            name = track.service.name
            ended.setdefault(name, faults[name]._replace(until_ms=time.time() * 1000))
        return len(ended) == len(faults)

    assert run.until(have_recovered, START_LIMIT_S)
    return ended


def _has_caught_up(track: Track) -> bool:
    return track.fed - track.committed <= 2 * ORDERS_PER_S
