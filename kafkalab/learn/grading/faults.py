"""The faults of the exercises.

Each holds a request of the program, which stretches a race of milliseconds until the program has made its mistake. A time limit only ends
the wait for a program that does not make it.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Final

from kafkalab.client.errors import ClientError
from kafkalab.client.groups import remove_members
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.rule_control import AddedRule
from kafkalab.cluster.snapshot import GroupMemberSnapshot
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.rules import HeldRequest
from kafkalab.engine.telemetry.running_clock import running_ms, running_s
from kafkalab.learn.exercises.spec import FaultName
from kafkalab.learn.grading.history import Exit
from kafkalab.learn.grading.targets import batch_of, ranked_partitions
from kafkalab.learn.grading.trial import Trial
from kafkalab.testing.audit.finite_feed import Stage, numbers_in
from kafkalab.testing.audit.steps import AUTO_COMMIT_WAIT_S, UNTIL_REMOVED_MS, WRITE_WAIT_S, Script, kill_application, wait_until
from kafkalab.testing.audit.unreplicated_write import accept_unreplicated_write

HOLD_MARGIN_S: Final = 2.0
HOLD_S_MAX: Final = 25.0
"""Most clients give up on a request after 30 seconds."""
COMMIT_IN_FLIGHT_S: Final = 0.1
"""How long an asynchronous commit may arrive after the write that follows it."""
TIMEOUT_MARGIN_S: Final = 0.7
"""How long a program gets to act after its timeout."""
HEARTBEAT_S: Final = 5.0
"""A member learns of a rebalance with its next heartbeat."""
FETCH_WAIT_S: Final = 0.8
"""Most consumers send a new Fetch request every half second."""
REWRITES_MAX: Final = 3
"""Rejections end when there are this many output records for each input record, because the program clearly retries."""
REJECTION: Final = "INVALID_RECORD"
"""An error that producers do not retry. Unlike an authorization error, it appears only in the delivery result."""


def _feed(trial: Trial, stage: Stage) -> Script:
    trial.testbed.feed.release(stage, interval_s=0)
    count = sum(numbers_in(feed, stage).stop for feed in trial.testbed.feed.feeds)
    yield from wait_until(lambda: len(trial.seen.positions) >= count)


def _feed_at_once(trial: Trial, stage: Stage) -> Script:
    """Let a consumer fetch a stage's records only when all are written, so that one poll returns records from several partitions."""
    host = trial.testbed.host
    spec = trial.seen.spec
    if not spec.has_three_brokers or not spec.is_service:
        yield from _feed(trial, stage)
        return
    rule = host.add_rule("Fetch", delay_ms=UNTIL_REMOVED_MS)
    yield from trial.hold(lambda: _holding_brokers(trial, "Fetch").issuperset(trial.layout.input_leaders), FETCH_WAIT_S)
    yield from _feed(trial, stage)
    host.remove_rule(rule.id)


def _warm_up(trial: Trial) -> Script:
    """Let a service handle its first records undisturbed."""
    if trial.seen.spec.is_service:
        yield from _feed(trial, Stage.BEFORE_FAULT)
        yield from wait_until(lambda: not trial.seen.missing)


def _hold_s(trial: Trial, least_s: float = 0.0) -> float:
    """Return a time that is longer than the program's whole run without a fault, up to a limit."""
    return min(max(least_s, trial.usual_work_s + HOLD_MARGIN_S), HOLD_S_MAX)


def _write_hold_s(trial: Trial, least_s: float = 0.0, *, delay_s: float = 0.0) -> float:
    """Like :func:`_hold_s`, but also longer than the timeouts that the case must outlast.

    :param delay_s: how much later a service may start to wait.
    """
    if not trial.seen.case.outlasts_s:
        return _hold_s(trial, least_s)
    # A program that reads a file starts to wait when it has sent everything.
    start_s = delay_s if trial.seen.spec.is_service else trial.usual_work_s
    return _hold_s(trial, max(least_s, start_s + trial.seen.case.outlasts_s + TIMEOUT_MARGIN_S))


def _hold_write(trial: Trial, has_reacted: Callable[[], object], timeout_s: float) -> Script:
    """Keep a write waiting. If that outlasts the program's timeout, exiting with an error is a correct reaction."""
    seen = trial.seen
    restarts = trial.restarts
    seen.may_give_up = bool(seen.case.outlasts_s)
    yield from trial.hold(lambda: has_reacted() or seen.status is not None or trial.restarts > restarts, timeout_s)


def _holding_brokers(trial: Trial, *apis: str) -> set[int]:
    return {row.node_id for row in trial.testbed.rows if row.api in apis and row.rule is not None and not row.is_finished}


def _is_held(trial: Trial, *apis: str) -> bool:
    return bool(_holding_brokers(trial, *apis))


def _targets(trial: Trial, stage: Stage = Stage.DURING_FAULT) -> list[int]:
    """Return the output partitions that a fault may hit, with the best one first. It is empty if the program's choice is unknown."""
    return ranked_partitions(batch_of(trial.seen.spec, trial.seen.inputs, stage), trial.expected_partitions)


def _hold_one_write(trial: Trial) -> AddedRule:
    """Hold the dead letter, or the writes to one partition. If the program's partitions are unknown, hold its next write."""
    host = trial.testbed.host
    spec = trial.seen.spec
    if not spec.has_three_brokers:
        return host.add_rule("Produce", hold=True)
    if trial.seen.case.malformed_record:
        return host.add_rule("Produce", topic=spec.output.dead_letter_topic, hold=True)
    if targets := _targets(trial):
        return host.add_rule("Produce", topic=spec.output.topic, partition=targets[0], hold=True)
    return host.add_rule("Produce", hold=True, times=1)


def _none(trial: Trial) -> Script:
    if trial.seen.spec.is_service:
        yield from _feed(trial, Stage.BEFORE_FAULT)
        yield from wait_until(lambda: trial.is_fetching)
        yield from _feed(trial, Stage.AFTER_FAULT)


# --- brokers ---------------------------------------------------------------------------------------


def _slow_broker(trial: Trial) -> Script:
    testbed = trial.testbed
    yield from _warm_up(trial)
    _hold_one_write(trial)
    yield from _feed(trial, Stage.AFTER_FAULT)
    yield from wait_until(testbed.row_matched_by_rule)
    yield from _hold_write(trial, lambda: False, _write_hold_s(trial))
    trial.strike(translatable("A broker delayed your program's writes."))
    if trial.seen.status is None:
        testbed.host.clear_rules()


def _full_queue(trial: Trial) -> Script:
    """Hold all writes until the program has had the time to send its whole file."""
    seen = trial.seen
    trial.testbed.host.add_rule("Produce", hold=True)
    seen.may_give_up = True
    yield from wait_until(lambda: _is_held(trial, "Produce") or seen.status is not None)
    yield from trial.hold(lambda: seen.status is not None, _hold_s(trial))
    if seen.queue_length is None:
        trial.strike(translatable("The brokers delayed your program's writes. The check cannot shorten this producer's queue."))
    else:
        text = translatable("The brokers delayed your program's writes, and the producer's queue had room for only {count} records.")
        trial.strike(text.format(count=seen.queue_length))
    if seen.status is None:
        trial.testbed.host.clear_rules()


def _lost_response(trial: Trial) -> Script:
    yield from _warm_up(trial)
    trial.testbed.host.add_rule("Produce", topic=trial.seen.spec.output.topic, close=True, after_work=True, times=1)
    yield from _feed(trial, Stage.AFTER_FAULT)
    yield from wait_until(trial.testbed.row_matched_by_rule)
    trial.strike(translatable("The broker stored a batch, but the connection broke before its response arrived."))


def _unreplicated_write(trial: Trial) -> Script:
    testbed = trial.testbed
    yield from _warm_up(trial)
    # If the coordinator died too, the program might read its input again, and replace the lost records by luck.
    leaders = trial.layout.output_leaders
    partition = next((each for each in _targets(trial) if leaders[each] == leaders[0]), None)
    steps = accept_unreplicated_write(testbed, [trial.seen.spec.output.topic], awaits_commit=False, partition=partition)
    # Its first step adds the rule that catches the next write.
    next(steps)
    testbed.feed.release(Stage.DURING_FAULT, interval_s=0)
    yield
    leader_id = yield from steps
    # The replay opens here. After the kill, the records could already be gone with their leader.
    trial.strike(translatable("Broker {broker} was killed while only it had the latest records.").format(broker=leader_id))
    if trial.seen.case.outlasts_s:
        yield from _slow_failover(trial, leader_id)
    else:
        testbed.host.kill(leader_id)
        testbed.host.clear_rules()
    yield from wait_until(lambda: testbed.host.describe(sync=False).node(leader_id).fenced)
    yield from _feed(trial, Stage.AFTER_FAULT)


def _slow_failover(trial: Trial, leader_id: int) -> Script:
    """Kill the leader, and delay the retry. A real failover also takes about ten seconds."""
    host = trial.testbed.host
    deadline_s = running_s() + _write_hold_s(trial)
    host.kill(leader_id)
    host.clear_rules()
    # A delayed write still counts if the program gives up on it, so sending it again as a new record makes a duplicate.
    retries = host.add_rule("Produce", delay_ms=UNTIL_REMOVED_MS)
    yield from wait_until(lambda: retries.hits or trial.seen.status is not None or running_s() >= deadline_s)
    if trial.seen.status is None:
        yield from _hold_write(trial, lambda: False, deadline_s - running_s())
    if trial.seen.status is None:
        host.clear_rules()


def _rejected_write(trial: Trial) -> Script:
    seen = trial.seen
    yield from _reject_first_write(trial) if seen.case.first_write else _warm_up(trial)
    # Another rejection could restart a program that has dropped a record, and so bring the record back by luck.
    if not seen.spec.is_service or not seen.missing:
        yield from _reject_later_writes(trial)
    yield from _feed(trial, Stage.AFTER_FAULT)


def _reject_first_write(trial: Trial) -> Script:
    """Reject one write before anything is committed, and give the program the time to recover."""
    seen = trial.seen
    topic = seen.spec.output.topic

    def is_decided() -> bool:
        return not seen.missing or bool(seen.commits_without_output())

    rule = trial.testbed.host.add_rule("Produce", topic=topic, error=REJECTION, times=1)
    yield from _feed(trial, Stage.BEFORE_FAULT)
    yield from wait_until(lambda: rule.state.hits)
    text = translatable("The broker rejected your program's first write to {topic} with {error}, which a producer does not retry.")
    trial.strike(text.format(topic=topic, error=REJECTION))
    yield from trial.hold(lambda: is_decided() or trial.restarts, _hold_s(trial, AUTO_COMMIT_WAIT_S))
    if trial.restarts:
        yield from wait_until(is_decided)
    # A transaction's offsets can become visible just before its records.
    yield from trial.hold(lambda: not seen.missing, HOLD_MARGIN_S)
    if not seen.missing:
        # The next fault has its own restarts, and its own description.
        trial.restarts = 0


def _reject_later_writes(trial: Trial) -> Script:
    """Reject writes until the program has reacted. Later writes succeed, which exposes a commit that skips the rejected ones."""
    seen = trial.seen
    host = trial.testbed.host
    topic = seen.spec.output.dead_letter_topic if seen.case.malformed_record else seen.spec.output.topic
    restarts = trial.restarts

    def has_reacted() -> bool:
        if not seen.spec.is_service:
            return seen.status is not None
        is_retrying = len(seen.comparison.written) > REWRITES_MAX * len(seen.inputs)
        return trial.restarts > restarts or is_retrying or bool(seen.commits_without_output())

    partition = None if seen.case.malformed_record else next(iter(_targets(trial)), None)
    rule = host.add_rule("Produce", topic=topic, partition=partition, error=REJECTION)
    yield from _feed_at_once(trial, Stage.DURING_FAULT)
    yield from wait_until(lambda: rule.state.hits)
    text = translatable("The broker rejected a write to {topic} with {error}, which a producer does not retry.")
    trial.strike(text.format(topic=topic if partition is None else f"{topic}-{partition}", error=REJECTION))
    yield from trial.hold(has_reacted, _hold_s(trial, AUTO_COMMIT_WAIT_S))
    host.clear_rules()


# --- crashes ---------------------------------------------------------------------------------------


def _crash_after_commit(trial: Trial) -> Script:
    seen = trial.seen
    host = trial.testbed.host
    yield from _warm_up(trial)
    writes = _hold_one_write(trial)
    yield from _feed_at_once(trial, Stage.DURING_FAULT)
    yield from wait_until(lambda: _is_held(trial, "Produce") or seen.commits_without_output())
    yield from _hold_write(trial, seen.commits_without_output, _write_hold_s(trial, AUTO_COMMIT_WAIT_S))
    if seen.requests.transactional_ids and not seen.commits_without_output():
        # A write in a transaction is not safe until the transaction has ended.
        host.add_rule("EndTxn", hold=True)
        host.remove_rule(writes.id)
        yield from wait_until(lambda: _is_held(trial, "EndTxn") or seen.commits_without_output())
        yield from trial.hold(seen.commits_without_output, HOLD_MARGIN_S)
    yield from _kill_at_write(trial)
    if seen.case.every_write and not seen.early_commits:
        yield from _crash_inside_batch(trial)
    else:
        trial.start_again()
    yield from _feed(trial, Stage.AFTER_FAULT)


def _crash_inside_batch(trial: Trial) -> Script:
    """Restart the program, which now finds a whole batch waiting, and let its writes through one by one.

    It is killed at the first write at which that loses a record, or else at the write for the last record.
    """
    seen = trial.seen
    host = trial.testbed.host
    host.add_rule("Produce", hold=True)
    if seen.spec.has_three_brokers:
        # Most of the previous batch was written, because only one broker was slow.
        yield from _feed(trial, Stage.AFTER_FAULT)
    trial.start_again()
    while seen.missing:
        held = host.held()
        yield from trial.hold(seen.commits_without_output, COMMIT_IN_FLIGHT_S if held else 0)
        if seen.commits_without_output() or (held and len(seen.missing) == 1):
            yield from _kill_at_write(trial)
            trial.start_again()
            return
        if held:
            # The program may have closed the connection.
            with suppress(HostError):
                host.release(_next_to_release(trial, held).id)
        yield
    host.clear_rules()


def _next_to_release(trial: Trial, held: Sequence[HeldRequest]) -> HeldRequest:
    """Prefer the dead letter, which the other writes have already had the chance to overtake."""
    topic = trial.seen.spec.output.dead_letter_topic
    brokers = {row.node_id for row in trial.testbed.rows if row.api == "Produce" and topic in row.topics and not row.is_finished}
    return next((request for request in held if request.node_id in brokers), held[0])


def _kill_at_write(trial: Trial) -> Script:
    if trial.seen.commits_without_output():
        yield from _kill(trial, translatable("Your program was killed just after a commit, and restarted."))
    else:
        yield from _kill(trial, translatable("Your program was killed while it waited for a write, and restarted."))


def _crash_before_commit(trial: Trial) -> Script:
    seen = trial.seen
    host = trial.testbed.host
    yield from _warm_up(trial)
    host.add_rule("OffsetCommit", hold=True)
    in_transaction = host.add_rule("TxnOffsetCommit", hold=True)
    yield from _feed_at_once(trial, Stage.DURING_FAULT)
    yield from wait_until(lambda: _is_held(trial, "OffsetCommit", "TxnOffsetCommit"))
    if _is_held(trial, "TxnOffsetCommit"):
        # Only the transaction with the offsets is stopped. An earlier one with the output must be able to commit.
        host.add_rule("EndTxn", hold=True)
        host.remove_rule(in_transaction.id)
        yield from wait_until(lambda: _is_held(trial, "EndTxn"))
    else:
        yield from trial.hold(lambda: any(map(seen.comparison.has_output, seen.uncommitted)), _hold_s(trial, WRITE_WAIT_S))
    yield from _kill(trial, translatable("Your program was killed just before a commit took effect, and restarted."))
    trial.start_again()
    yield from _feed(trial, Stage.AFTER_FAULT)


def _kill(trial: Trial, description: str) -> Script:
    testbed = trial.testbed
    testbed.instances.kill()
    trial.seen.history.exits.append(Exit(running_ms(), None))
    yield from kill_application(testbed)
    testbed.host.mark_applications_exited()
    trial.read_topics()
    trial.seen.note_commits()
    trial.strike(description)


# --- a second instance -----------------------------------------------------------------------------


def _second_instance(trial: Trial) -> Script:
    """Delay the first instance's writes while a second one joins. If it hands a partition over too early, the second overtakes it."""
    seen = trial.seen
    testbed = trial.testbed
    # The requests behind the delayed one wait too, but only on its connection.
    rules = [testbed.host.add_rule("Produce", node=broker, delay_ms=UNTIL_REMOVED_MS, times=1) for broker in _slow_brokers(trial)]
    yield from _feed(trial, Stage.BEFORE_FAULT)
    yield from wait_until(lambda: _is_held(trial, "Produce"))
    first_ids = {member.member_id for member in _members(trial)}

    def newcomers() -> list[GroupMemberSnapshot]:
        return [member for member in _members(trial) if member.member_id not in first_ids]

    def is_shared() -> bool:
        return len(_members(trial)) > 1 and any(member.assignment for member in newcomers())

    testbed.instances.start()
    yield from trial.hold(newcomers, trial.idle_limit_s)
    for rule in rules:
        # It would hit the second instance.
        if not rule.hits:
            testbed.host.remove_rule(rule.id)
    if newcomers():
        yield from trial.hold(is_shared, _write_hold_s(trial, AUTO_COMMIT_WAIT_S, delay_s=HEARTBEAT_S))
    if is_shared():
        yield from _let_newcomers_write(trial, newcomers())
    trial.strike(translatable("A second instance joined while the writes of the first were delayed, and left again."))
    testbed.host.clear_rules()
    if newcomers():
        yield from trial.hold(is_shared, trial.idle_limit_s)
    seen.is_shared = len(_members(trial)) > max(1, len(first_ids))
    yield from _feed(trial, Stage.DURING_FAULT)
    yield from wait_until(lambda: not seen.missing)
    testbed.instances.stop_latest()
    for member in newcomers():
        # It may have left by itself.
        with suppress(ClientError):
            remove_members(testbed.client, seen.spec.input.group, member.member_id)
    yield from _feed(trial, Stage.AFTER_FAULT)


def _slow_brokers(trial: Trial) -> list[int]:
    """Return the output's leaders, apart from the one with the fewest records. Its writes can overtake the others."""
    leaders = trial.layout.output_leaders
    batch = batch_of(trial.seen.spec, trial.seen.inputs, Stage.BEFORE_FAULT)
    expected = trial.expected_partitions
    counts = Counter(leaders[expected[record.number]] for records in batch for record in records if record.number in expected)
    if len(counts) < 2:
        return sorted(set(leaders))
    return [broker for broker, _ in counts.most_common()[:-1]]


def _let_newcomers_write(trial: Trial, newcomers: Sequence[GroupMemberSnapshot]) -> Script:
    """Wait for the output of their own partitions. The first instance also gets new records, and may write them much sooner."""
    seen = trial.seen
    trial.read_topics()
    seen.note_commits()
    earlier_count = len(seen.fed)
    yield from _feed(trial, Stage.DURING_FAULT)
    partitions = {assigned.partition for member in newcomers for assigned in member.assignment}
    theirs = [record for record in seen.fed[earlier_count:] if seen.positions[record.number].partition in partitions]
    yield from trial.hold(lambda: all(map(seen.comparison.has_output, theirs)), AUTO_COMMIT_WAIT_S)


def _members(trial: Trial) -> tuple[GroupMemberSnapshot, ...]:
    group = trial.testbed.host.describe(sync=False).groups.get(trial.seen.spec.input.group)
    return () if group is None else group.members


SCRIPTS: Final[Mapping[FaultName, Callable[[Trial], Script]]] = {
    "none": _none,
    "slow-broker": _slow_broker,
    "lost-response": _lost_response,
    "unreplicated-write": _unreplicated_write,
    "crash-after-commit": _crash_after_commit,
    "crash-before-commit": _crash_before_commit,
    "second-instance": _second_instance,
    "rejected-write": _rejected_write,
    "full-queue": _full_queue,
}
