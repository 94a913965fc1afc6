"""The live runs that are recorded, each with its real client libraries."""

import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Final

import psutil
from confluent_kafka import Producer

from tests.conformance.status import bugs, lifetime
from tests.conformance.status.run import FEEDER, PARTITIONS, Run, Track, running
from tests.replays import decoys, recoveries
from tests.replays.recorder import Recorder, following
from tests.replays.run_file import Fault

MANUAL: Final = "manual-commits"
QUIET_S: Final = 50.0
"""How long no further order arrives for a service that hangs at its first one."""
WATCHED_S: Final = 60.0
"""How long the bugs are watched. A crashed member stays in its group for 45 s."""
LIMIT_S: Final = 240.0


def _bugs(libraries: Sequence[str], recorder: Recorder, directory: Path) -> None:
    first_hangs = [(library, "first-hang") for library in libraries if "slow" in bugs.MODES[library]]
    with running([*bugs.cells(libraries), *first_hangs], directory, brokers=1) as run, following(run, recorder):
        quiet = _feed_only_first_orders(run)
        bugs.start_bugs(run)
        _watch(run, quiet)


def _life(libraries: Sequence[str], recorder: Recorder, directory: Path) -> None:
    with running([(library, "correct") for library in libraries], directory, brokers=3) as run, following(run, recorder):
        lifetime.go_through_life(run, hold_s=5)


def _manual_commits(recorder: Recorder, directory: Path) -> None:
    healthy = ("collects", "warms-up", "never-commits", "broadcast")
    faulty = ("hang", "first-hang", "slow-then-hang", "malformed", "assignment-hangs", "lost-response", "blocked")
    with running([(MANUAL, mode) for mode in (*healthy, *faulty)], directory, brokers=1) as run, following(run, recorder):
        tracks = {track.service.mode: track for track in run.tracks}
        quiet = _feed_only_first_orders(run)
        assert run.until(lambda: all(track.joined_s is not None for track in run.tracks), LIMIT_S)
        tracks["broadcast"].service.start_instance()
        run.keep_going(25)
        for mode in ("hang", "slow-then-hang", "malformed"):
            run.feed_unusual_order(tracks[mode])
        tracks["broadcast"].service.close_last_instance()
        for mode in ("lost-response", "blocked"):
            recorder.faults[tracks[mode].service.name] = Fault("waiting", time.time() * 1000)
        run.lab.add_rule("Produce", topic=tracks["lost-response"].service.invoices, drop="response", times=1)
        _leave_transaction_open(run, tracks["blocked"].service.orders)
        _watch(run, quiet)


def _inside(recorder: Recorder, directory: Path) -> None:
    """Give the analysis the programs' exit statuses, exceptions, stacks, client metrics and process states."""
    cells = [
        *(("confluent-kafka", mode) for mode in ("correct", "slow", "crash", "hang", "suspended")),
        *((library, mode) for library in ("kafka-python", "spring-boot") for mode in ("crash", "hang")),
        *((library, "crash") for library in ("kafkajs", "kafka-go")),
    ]
    with running(cells, directory, brokers=1, uses_runner=True) as run, following(run, recorder, is_attached=False):
        bugs.start_bugs(run)
        (suspended,) = (track for track in run.tracks if track.service.mode == "suspended")
        recorder.faults[suspended.service.name] = Fault("waiting", time.time() * 1000)
        psutil.Process(int(suspended.summary.instances[0].id)).suspend()
        run.keep_going(WATCHED_S)


def _rare_commits(recorder: Recorder, directory: Path) -> None:
    with running([(MANUAL, "rarely-commits")], directory, brokers=1) as run, following(run, recorder):
        run.keep_going(630)


def _feed_only_first_orders(run: Run) -> list[Track]:
    quiet = [track for track in run.tracks if track.service.mode == "first-hang"]
    for track in quiet:
        track.is_fed = False
        run.feed_unusual_order(track)
    return quiet


def _watch(run: Run, quiet: Sequence[Track]) -> None:
    def resume_feeds() -> bool:
        for track in quiet:
            if not track.is_fed and track.joined_s is not None and run.now_s > track.joined_s + QUIET_S:
                track.is_fed = True
                track.joined_s = run.now_s
        return False

    run.until(resume_feeds, WATCHED_S)


def _leave_transaction_open(run: Run, topic: str) -> None:
    own = {"client.id": FEEDER, "transactional.id": "importer", "transaction.timeout.ms": 900_000, "log_level": 0}
    producer = Producer({"bootstrap.servers": run.lab.bootstrap_servers, **own})
    producer.init_transactions(LIMIT_S)
    producer.begin_transaction()
    for partition in range(PARTITIONS):
        producer.produce(topic, b"{}", partition=partition)
    assert producer.flush(LIMIT_S) == 0


SCENARIOS: Final[Mapping[str, Callable[[Recorder, Path], None]]] = {
    "bugs-confluent-kafka": partial(_bugs, ["confluent-kafka"]),
    "bugs-kafka-python": partial(_bugs, ["kafka-python"]),
    "bugs-kafkajs": partial(_bugs, ["kafkajs"]),
    "bugs-kafka-go": partial(_bugs, ["kafka-go"]),
    "bugs-franz-go": partial(_bugs, ["franz-go"]),
    "bugs-spring-boot": partial(_bugs, ["spring-boot"]),
    "bugs-share-and-connect": partial(_bugs, ["share-consumer", "sink-connector"]),
    "bugs-manual-commits": _manual_commits,
    "bugs-from-inside": _inside,
    "handled-odd-records": decoys.handled_odd_records,
    "background-exceptions": decoys.background_exceptions,
    "long-outage": recoveries.long_outage,
    "fix-and-crash-again": recoveries.fix_and_crash_again,
    "rare-commits": _rare_commits,
    "life-libraries": partial(_life, ["confluent-kafka", "kafka-python", "faststream", "kafkajs", "kafka-go", "franz-go"]),
    "life-java": partial(_life, ["spring-boot", "quarkus", "kafka-streams"]),
    "life-frameworks": partial(_life, ["faust", "quix-streams"]),
    "life-habits": partial(_life, ["like-spark", "test-suite", "batch-job", "web-ui", "lag-monitor"]),
    "life-proxied": partial(_life, ["proxied-billing", "proxied-shipping"]),
}
