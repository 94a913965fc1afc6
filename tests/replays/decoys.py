"""The runs in which something harmless looks like the cause of a crash or a hang."""

import time
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tests.conformance.status.bugs import RHYTHM_COMMITS, START_LIMIT_S
from tests.conformance.status.run import PARTITIONS, Run, Track, running
from tests.replays.recorder import Recorder, following
from tests.replays.run_file import Fault

LIBRARIES: Final = ("handling-confluent", "handling-kafka-python")
ODD_VALUES: Final = (None, "<order/>", '{"id": -1}', None)
WATCHED_S: Final = 45.0


def handled_odd_records(recorder: Recorder, directory: Path) -> None:
    modes = ("auto-correct", "crash", "auto-crash", "hang", "auto-hang")
    with running(cells(modes), directory, brokers=1, uses_runner=True) as run, following(run, recorder):
        await_rhythm(run)
        # The second batch is still uncommitted when the unusual order follows it.
        for pause_s in (12, 0):
            for track in run.tracks:
                for value in ODD_VALUES:
                    run.feed(track, value)
            run.keep_going(pause_s)
        _cause_faults(run, recorder)


def background_exceptions(recorder: Recorder, directory: Path) -> None:
    modes = ("noisy-correct", "noisy-crash", "noisy-hang", "noisy-auto-hang")
    with running(cells(modes), directory, brokers=1, uses_runner=True) as run, following(run, recorder, is_attached=False):
        await_rhythm(run)
        _cause_faults(run, recorder)


def cells(modes: Sequence[str]) -> list[tuple[str, str]]:
    return [(library, mode) for library in LIBRARIES for mode in modes]


def await_rhythm(run: Run) -> None:
    assert run.until(lambda: all(track.commits >= RHYTHM_COMMITS for track in run.tracks), START_LIMIT_S)


def fault_at_next_order(track: Track, status: str) -> Fault:
    offset, partition = divmod(track.fed, PARTITIONS)
    return Fault(status, time.time() * 1000, partition, offset)


def _cause_faults(run: Run, recorder: Recorder) -> None:
    for track in run.tracks:
        status = {"crash": "exited", "hang": "stuck"}.get(track.service.mode.rpartition("-")[2])
        if status is not None:
            recorder.faults[track.service.name] = fault_at_next_order(track, status)
            run.feed_order(track, is_unusual=True)
    run.keep_going(WATCHED_S)
    for track in run.tracks:
        assert ("hanging" in track.service.output) == track.service.mode.endswith("hang"), track.report(["hung wrongly, or not at all"])
        assert track.service.has_exited_instance == track.service.mode.endswith("crash"), track.report(["exited wrongly, or not at all"])
