"""The audit fault in which a leader accepts records that its followers lack, and then dies.

Only the replication of one output topic is blocked. Cutting the links between brokers would also block the application's offset commits.
It might then process its input again, and replace the lost records by luck.
"""

from collections.abc import Collection, Generator, Sequence
from functools import partial
from typing import Final, NamedTuple

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.cluster.snapshot import PartitionSnapshot
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.lab.cluster import ClusterHost
from kafkalab.testing.audit.application_faults import ApplicationFault
from kafkalab.testing.audit.outages import OUTAGE_FEED_INTERVAL_S, kill_and_restart
from kafkalab.testing.audit.progress import awaits_replicas, is_commit
from kafkalab.testing.audit.runs import Run
from kafkalab.testing.audit.steps import AUTO_COMMIT_WAIT_S, UNTIL_REMOVED_MS, Script, wait_until
from kafkalab.testing.audit.testbed import NotApplicable, Testbed, describe_request

READ_RESPONSE_S: Final = 1.0
"""How long the client gets to read the acknowledgment. The kill resets its connection, which can discard an unread response."""


class _Write(NamedTuple):
    """A Produce request that the leader has received, but has not handled yet."""

    row: Row
    topic: str
    rule_ids: Collection[int]
    """The rules that delay the application's writes."""


def _lose_write(testbed: Testbed, baseline: Run) -> Script:
    host = testbed.host
    yield from wait_until(lambda: testbed.is_consuming)
    topics = _unsafe_topics(baseline) or _output_topics(baseline)
    leader_id = yield from accept_unreplicated_write(testbed, topics, awaits_commit=bool(baseline.commit_apis))
    outage = kill_and_restart(host, leader_id)
    next(outage)
    host.clear_rules()
    for _ in outage:
        yield


def accept_unreplicated_write(
    testbed: Testbed, topics: Sequence[str], *, awaits_commit: bool, partition: int | None = None
) -> Generator[None, None, int]:
    """Let a leader accept the next write to one of the topics without its followers. Return the leader's id. The caller kills it, and
    then removes the rules.
    """
    host = testbed.host
    write = yield from _delay_first_write(testbed, topics, partition)
    row = write.row
    # A write that does not wait for the followers succeeds, so there is no interrupted operation that the application must repeat.
    testbed.trigger(
        f"Broker {row.node_id} accepted {describe_request(row)}, and was killed before its followers had copied the records.",
        row if awaits_replicas(row) else None,
        interval_s=OUTAGE_FEED_INTERVAL_S,
    )
    testbed.has_outage = True
    yield from _stop_replication(testbed, write)
    released_ms = running_ms()
    for rule_id in write.rule_ids:
        host.remove_rule(rule_id)
    yield from wait_until(lambda: _has_unreplicated_records(host, write), testbed.time_limit_s)
    if not awaits_replicas(row):
        yield from _let_application_move_on(testbed, released_ms, awaits_commit=awaits_commit)
    return row.node_id


def _delay_first_write(testbed: Testbed, topics: Sequence[str], partition: int | None) -> Generator[None, None, _Write]:
    """Wait for the first write to a replicated partition of the given topics.

    :raises NotApplicable: if none of the topics has followers.
    """
    host = testbed.host
    # Unlike a held request, a delayed request is still handled after its client has exited, as a job with acks=0 does at once.
    awaited = {host.add_rule("Produce", topic=topic, partition=partition, delay_ms=UNTIL_REMOVED_MS, times=1).id: topic for topic in topics}
    while awaited:
        yield
        for row in testbed.rows:
            if row.rule is None or not row.api or row.rule.rule_id not in awaited:
                continue
            host.flush_telemetry()
            write = _Write(row, awaited[row.rule.rule_id], tuple(awaited))
            if _followers(host, write):
                return write
            del awaited[row.rule.rule_id]
            host.remove_rule(row.rule.rule_id)
    raise NotApplicable(f"This fault needs followers, but there is only one replica of {', '.join(topics)}.")


def _stop_replication(testbed: Testbed, write: _Write) -> Script:
    rules = [
        testbed.host.add_rule(
            "Fetch",
            from_nodes=True,
            client=f"broker-{follower_id}-fetcher-0",
            node=write.row.node_id,
            topic=write.topic,
            error="REPLICA_NOT_AVAILABLE",
        )
        for follower_id in _followers(testbed.host, write)
    ]
    # A fetch that was already waiting would still get the records. It has ended once the follower's next fetch is rejected.
    yield from wait_until(lambda: all(rule.hits for rule in rules), testbed.time_limit_s)


def _let_application_move_on(testbed: Testbed, released_ms: float, *, awaits_commit: bool) -> Script:
    """Give the application time to learn that its write succeeded, and to commit the input that it came from."""

    def has_exited() -> bool:
        return testbed.instances.poll() is not None

    def has_committed() -> bool:
        return any(is_commit(row) and row.is_delivered and not row.error_code and row.arrived_ms > released_ms for row in testbed.rows)

    if awaits_commit:
        yield from wait_until(lambda: has_committed() or has_exited(), AUTO_COMMIT_WAIT_S)
    yield from wait_until(has_exited, READ_RESPONSE_S)


def _partitions(host: ClusterHost, write: _Write) -> list[PartitionSnapshot]:
    cluster = host.describe(sync=False)
    return [cluster.partition(part.topic, part.partition) for part in partitions_of(write.row) if part.topic == write.topic]


def _followers(host: ClusterHost, write: _Write) -> set[int]:
    return {node_id for partition in _partitions(host, write) for node_id in partition.replicas} - {write.row.node_id}


def _has_unreplicated_records(host: ClusterHost, write: _Write) -> bool:
    return any(partition.log_end_offsets.get(write.row.node_id, -1) > partition.high_watermark for partition in _partitions(host, write))


def _output_topics(baseline: Run) -> list[str]:
    return sorted(baseline.records.outputs) if baseline.records else []


def _unsafe_topics(baseline: Run) -> list[str]:
    return [topic for topic in _output_topics(baseline) if topic in baseline.unsafe_acks]


def _obstacle(baseline: Run, *, needs_unsafe_acks: bool) -> str:
    if "Produce" not in baseline.apis:
        return "The application did not produce."
    if not _output_topics(baseline):
        return "This fault needs a comparison of output records."
    if needs_unsafe_acks and not _unsafe_topics(baseline):
        return "The application wrote its output with acks=all. To inject this fault anyway, name it in --fault."
    return ""


UNREPLICATED_WRITE: Final = ApplicationFault("unreplicated-write", _lose_write, partial(_obstacle, needs_unsafe_acks=False))
UNREPLICATED_WRITE_BY_DEFAULT: Final = ApplicationFault(UNREPLICATED_WRITE.name, _lose_write, partial(_obstacle, needs_unsafe_acks=True))
"""The same fault as one of the default faults. It leaves out applications that use acks=all, so it cannot change their result."""
