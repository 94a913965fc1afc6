"""The scenario in which correct services go through a broker kill and two rebalances."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from confluent_kafka import Consumer, TopicPartition

from tests.conformance.status.run import FEEDER, ORDERS_PER_S, Run, Track

STEP_LIMIT_S: Final = 240.0
HOLD_S: Final = 10.0
FAILURE: Final = re.compile(r"failed|rejected|without leaving")
TROUBLE: Final = re.compile(r"no progress|did not|not currently|not connected|nothing committed")
"""These can be true for a moment, but not after the service has recovered."""


def go_through_faults(run: Run) -> None:
    lab = run.lab
    members = [track for track in run.tracks if track.service.habits.is_member]
    _await_work(run, "the start", run.tracks, instances=1)
    _await(run, "a commit", run.has_committed, members)
    if "__consumer_offsets" not in lab.describe().topics:
        _create_offsets_topic(run)

    # Each topic has one partition on each broker, so the coordinator also leads a partition of every topic.
    coordinator = lab.describe().leader("__consumer_offsets", 0)
    assert all(coordinator in (part.leader for part in lab.describe().topics[track.service.orders].partitions) for track in run.tracks)
    run.on_step(f"killing broker {coordinator}")
    lab.kill(coordinator)
    assert run.until(lambda: lab.describe().leader("__consumer_offsets", 0) not in (coordinator, -1, None), STEP_LIMIT_S)
    _await_work(run, "the kill", run.tracks, instances=1)
    run.on_step(f"restarting broker {coordinator}")
    lab.restart(coordinator)
    assert run.until(lambda: not lab.describe().node(coordinator).fenced, STEP_LIMIT_S), "the broker did not return"

    if members:
        _go_through_rebalances(run, members)


def _go_through_rebalances(run: Run, members: Sequence[Track]) -> None:
    run.on_step("starting second instances")
    for track in members:
        track.service.start_instance()
    _await_work(run, "the second instance joined", members, instances=2)

    run.on_step("closing the second instances")
    for track in members:
        track.service.close_last_instance()
    _await(run, "a clean exit", lambda track: track.service.has_closed_last_instance, members)
    _await_work(run, "the second instance closed", members, instances=1)


def close_services(run: Run, tracks: Sequence[Track]) -> None:
    run.on_step("closing the first instances")
    for track in tracks:
        # A visible process that takes its time to exit has really stopped if orders wait for it.
        track.is_fed = track.service.habits.is_hidden
        track.is_closing = True
        track.service.close_first_instance()
    _await(run, "a clean exit", lambda track: track.service.exit_status == 0, tracks)


def await_ok(run: Run) -> None:
    run.until(lambda: all(track.samples[-1].status == "ok" for track in run.tracks), STEP_LIMIT_S)
    run.keep_going(HOLD_S)


def wrong_services(run: Run) -> list[str]:
    return [track.report(found) for track in run.tracks if (found := list(problems(track)))]


def _create_offsets_topic(run: Run) -> None:
    """Look up a coordinator, which no service has needed so far."""
    settings = {"bootstrap.servers": run.lab.bootstrap_servers, "client.id": FEEDER, "group.id": FEEDER, "log_level": 0}
    with Consumer(settings) as consumer:
        consumer.committed([TopicPartition(run.tracks[0].service.orders, 0)], STEP_LIMIT_S)


def _await(run: Run, what: str, holds: Callable[[Track], bool], tracks: Sequence[Track]) -> None:
    is_reached = run.until(lambda: all(map(holds, tracks)), STEP_LIMIT_S)
    assert is_reached, "\n".join(track.report([f"still waiting for {what}"]) for track in tracks if not holds(track))


def _await_work(run: Run, after: str, tracks: Sequence[Track], *, instances: int) -> None:
    """Wait until each group has a member for each instance, and has then processed new orders from every partition."""

    def is_stable(track: Track) -> bool:
        group = run.lab.describe().groups.get(track.service.group)
        return group is not None and (group.state, len(group.members)) == ("Stable", instances)

    def has_worked(track: Track) -> bool:
        if track.service.habits.processes_orders:
            return orders[track.service] <= track.service.processed
        return track.service.finished_tasks > tasks[track.service]

    _await(run, f"{instances} members after {after}", is_stable, [track for track in tracks if track.service.habits.is_member])
    orders = {track.service: set(range(track.fed, track.fed + 2 * ORDERS_PER_S)) for track in tracks}
    tasks = {track.service: track.service.finished_tasks for track in tracks}
    _await(run, f"progress after {after}", has_worked, tracks)
    run.on_step(f"all services work after {after}")


def problems(track: Track) -> Iterator[str]:
    last = track.samples[-1]
    if track.service.exit_status is not None:
        yield "the scenario requires that it is running"
    if statuses := {sample.status for sample in track.samples} - {"ok", "waiting"}:
        yield f"was {sorted(statuses)}"
    if any(sample.status != "ok" for sample in track.samples if sample.at_s > last.at_s - HOLD_S / 2):
        yield "did not end ok"
    if kinds := {kind for sample in track.samples for kind in sample.kinds}:
        yield f"had the findings {sorted(kinds)}"
    failures = {str(line): sample.at_s for sample in reversed(track.samples) for line in sample.lines if FAILURE.search(line)}
    yield from (f"had the line {line!r} at {at_s:.1f} s" for line, at_s in failures.items())
    yield from (f"ended with the line {str(line)!r}" for line in last.lines if TROUBLE.search(line))
