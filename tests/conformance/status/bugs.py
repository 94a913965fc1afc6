"""The scenario in which a correct service and buggy ones run beside an unrelated rule, and the status that each must get."""

import re
from collections.abc import Iterator, Sequence
from itertools import dropwhile
from typing import Final

from tests.conformance.status.run import FEEDER, ORDERS_PER_S, PARTITIONS, Run, Sample, Track
from tests.conformance.status.service import Service

STATUSES: Final = {
    "correct": "ok",
    "crash": "exited",
    "hang": "stuck",
    "partition-hangs": "stuck",
    "slow": "falling-behind",
    "stops": "stopped",
    "rejected": "failing",
    "never-commits": "ok",
}
OTHER_STATUSES: Final = dict.fromkeys(("first-hang", "slow-then-hang", "malformed", "assignment-hangs"), "stuck")
"""The bugs that only the recorded runs in ``tests/replays`` have."""
COMMON_MODES: Final = tuple(mode for mode in STATUSES if mode != "partition-hangs")
MODES: Final = {
    **dict.fromkeys(("confluent-kafka", "kafka-python"), tuple(STATUSES)),
    **dict.fromkeys(("kafkajs", "kafka-go", "franz-go", "spring-boot"), COMMON_MODES),
    "share-consumer": ("correct", "hang"),
    "sink-connector": ("correct", "crash"),
}
SURVIVES_CRASH: Final = {"kafkajs": "stopped", "spring-boot": "stuck", "sink-connector": "stopped"}
"""After a record that cannot be parsed, KafkaJS shuts down only its consumer, Connect fails only the task, and Spring tries the record
forever.
"""
UNUSUAL_MODES: Final = ("crash", "hang", "partition-hangs", "stops")
HANGS: Final = ("hang", "partition-hangs")
HEALTHY_S: Final = 6.0
"""How long a service works before its unusual order arrives, provided that it has committed by then."""
RHYTHM_COMMITS: Final = 5
"""How many commits must be seen before a hang, so that the service's rhythm is known. The analysis needs three, and can count fewer than
the test does, because it samples at other times.
"""
JOIN_SHOWN_S: Final = 3.0
"""How long after the join a summary may still say that the service waits."""
START_LIMIT_S: Final = 240.0
STATUS_LIMIT_S: Final = 120.0


def cells(libraries: Sequence[str]) -> list[tuple[str, str]]:
    return [(library, mode) for library in libraries for mode in MODES[library]]


def expected_status(service: Service) -> str:
    usual = (STATUSES | OTHER_STATUSES).get(service.mode, "ok")
    return SURVIVES_CRASH.get(service.library, usual) if service.mode == "crash" else usual


def start_bugs(run: Run) -> None:
    """Let every service work normally for a while, and then feed the unusual orders."""
    run.lab.add_rule("Produce", client=FEEDER, delay_ms=1)

    def have_begun() -> bool:
        for track in run.tracks:
            if track.service.mode in UNUSUAL_MODES and track.unusual_id is None and _is_due(run, track):
                run.feed_unusual_order(track)
        return all(map(_has_begun, run.tracks))

    assert run.until(have_begun, START_LIMIT_S), "\n".join(track.report(["did not start"]) for track in run.tracks if not _has_begun(track))


def await_statuses(run: Run, hold_s: float) -> None:
    """Run until every service has had its status, and then for long enough to see whether the statuses hold."""
    run.until(lambda: all(map(_was_recognized, run.tracks)), STATUS_LIMIT_S)
    run.keep_going(hold_s)


def wrong_cells(run: Run) -> list[str]:
    problems = [(track, [*_staging_problems(run, track), *status_problems(track)]) for track in run.tracks]
    return [track.report(found) for track, found in problems if found]


def _is_due(run: Run, track: Track) -> bool:
    if track.joined_s is None or run.now_s < track.joined_s + HEALTHY_S:
        return False
    return run.has_committed(track) and (track.service.mode not in HANGS or track.commits >= RHYTHM_COMMITS)


def _has_begun(track: Track) -> bool:
    if track.service.mode == "first-hang":
        return "hanging" in track.service.output
    return track.unusual_id is not None if track.service.mode in UNUSUAL_MODES else bool(track.service.processed)


def _was_recognized(track: Track) -> bool:
    if track.service.mode == "never-commits":
        return any("never-commits" in sample.kinds for sample in track.samples)
    if track.service.mode in HANGS:
        return any(sample.status == "stuck" and sample.is_certain for sample in track.samples)
    return any(sample.status == expected_status(track.service) for sample in track.samples)


def _staging_problems(run: Run, track: Track) -> Iterator[str]:
    """Check that the service really behaved as its mode says, without asking KafkaLab's analysis."""
    service, cluster = track.service, run.lab.describe()
    mode, processed = service.mode, service.processed
    # On a busy machine, the rule can make the feeder fall behind. Only the orders that have arrived count.
    arrived = track.arrivals_s
    backlog = len(arrived.keys() - processed)
    written = sum(partition.high_watermark for partition in cluster.topics[service.invoices].partitions)
    facts = {"wrote invoices, unless they were rejected": (written > 0) == (service.writes_invoices and mode != "rejected")}
    if expected_status(service) == "exited":
        facts["exited with an error"] = service.exit_status not in (None, 0)
    else:
        facts["is running"] = service.exit_status is None
    facts["committed, unless that is its bug"] = run.has_committed(track) == (mode != "never-commits")
    facts["ran beside a rule that took effect"] = any(rule.hits for rule in run.lab.rules())
    if mode in UNUSUAL_MODES:
        # A consumer that is told to stop may first finish the records that it holds.
        later = range(track.unusual_id + PARTITIONS * (ORDERS_PER_S if mode == "stops" else 1), track.fed, PARTITIONS)
        facts["did not get past the unusual order"] = bool(later) and processed.isdisjoint(later)
        facts["reached its bug"] = {**dict.fromkeys(HANGS, "hanging"), "stops": "stopping"}.get(mode, "") in service.output
        if mode == "partition-hangs":
            others = {number for number in arrived if number % PARTITIONS != _hung_partition(track)}
            facts["kept up with the other partitions"] = len(others - processed) < 3 * ORDERS_PER_S
    elif mode == "slow":
        facts["worked steadily, but too slowly"] = len(arrived) / 10 < len(processed) < len(arrived) * 2 / 3
    else:
        facts["kept up"] = backlog < 10 * ORDERS_PER_S
    yield from (f"the scenario requires that it {fact}" for fact, holds in facts.items() if not holds)


def status_problems(track: Track) -> Iterator[str]:
    mode, expected = track.service.mode, expected_status(track.service)
    joining = [sample for sample in track.samples if sample.at_s < track.joined_s + JOIN_SHOWN_S]
    samples = [sample for sample in track.samples if sample.status != "waiting" or sample not in joining]
    settled = list(dropwhile(lambda sample: sample.status == "ok" != expected, samples))
    if not any(sample.status == expected for sample in settled):
        yield f"was never {expected}"
    if wrong := next((sample for sample in settled if sample.status != expected), None):
        yield f"must become and stay {expected}, but was {wrong.status} at {wrong.at_s:.1f} s"
    if settled and track.unusual_s is not None and settled[0].at_s < track.unusual_s:
        yield f"was {settled[0].status} before its bug"
    if any(not sample.reason for sample in settled if sample.status != "ok"):
        yield "has a status without a reason"
    if settled and expected in ("stuck", "stopped", "falling-behind") and not settled[-1].lag:
        yield "has no lag"
    if settled and mode in HANGS:
        yield from _hang_problems(track, settled[-1])
    kinds = {kind for sample in track.samples for kind in sample.kinds}
    if expected == "ok" and kinds != ({"never-commits"} if mode == "never-commits" else set()):
        yield f"has the findings {sorted(kinds)}"


def _hang_problems(track: Track, last: Sample) -> Iterator[str]:
    warnings = [finding for finding in last.findings if finding.severity == "warning" and not finding.is_resolved]
    if not last.is_certain:
        yield "is not certainly stuck, although its rhythm was known"
    if not warnings:
        yield "has no warning"
    if track.service.mode != "partition-hangs":
        return
    hung = _hung_partition(track)
    if _named_partitions(track, last.reason) != {hung}:
        yield f"has a reason that does not name only partition {hung}"
    if warnings and {partition for finding in warnings for partition in _named_partitions(track, finding.text)} != {hung}:
        yield f"has warnings that do not name only partition {hung}"


def _hung_partition(track: Track) -> int:
    return track.unusual_id % PARTITIONS


def _named_partitions(track: Track, text: str) -> set[int]:
    return set(map(int, re.findall(rf"{re.escape(track.service.orders)}-(\d+)", text)))
