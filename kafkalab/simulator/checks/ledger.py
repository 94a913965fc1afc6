"""Verifies the ledger's counts of lost and duplicated records. The expected counts come from the simulated producers' send history and from
a full read of the logs.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final

from kafkalab.analysis.ledger.ledger import Ledger
from kafkalab.analysis.ledger.statement import TopicLedger
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import iter_records
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.simulator.checks.history import Anomaly, History, Outcome
from kafkalab.simulator.world.machine import WALL_START_MS
from kafkalab.simulator.world.world import SimWorld

JUDGED: Final = ("lost", "duplicated")
"""The ledger counts that the simulator verifies. The other counts are not exact, because a broker cannot tell whether the producer received
a response before giving up.
"""
LAST_REPORTS_MS: Final = 1_500.0
"""How long to wait after traffic stops, so that all brokers have reported their client activity to the ledger."""

Truth = Counter[tuple[str, str]]
"""Actual record counts, keyed by producer and category, such as "lost" or "duplicated"."""


def keep_ledger(world: SimWorld) -> Ledger:
    """Attach a ledger to a simulated cluster that has not started yet. The ledger counts lost and duplicated records, and reports the
    counts and related events to the cluster's telemetry sink.
    """
    ledger, sink = Ledger(), world.sink

    def take(report: NodeReport) -> None:
        ledger.take(report)
        losses, levels = ledger.settle(WALL_START_MS + report.order_ms)
        for key, level in levels.items():
            sink.level(key, level)
        for loss in losses:
            sink.emit(loss)

    sink.on_tally = take
    return ledger


def check_ledger(world: SimWorld, history: History, ledger: Ledger, topics: Iterable[str]) -> list[Anomaly]:
    """Verify the ledger for these topics after all producers have finished."""
    wrong = [line for topic in topics for line in differences(ledger.statement(topic), truth_of(world, history, topic))]
    return [Anomaly("wrong ledger", wrong[0], len(wrong))] if wrong else []


def truth_of(world: SimWorld, history: History, topic: str) -> Truth:
    """Compute a topic's actual delivery counts by comparing the producers' sends with the logs. Every partition must have a leader, and no
    records may have been compacted or deleted.
    """
    sends = [send for send in history.sends if send.tp[0] == topic]
    copies: Counter[bytes | None] = Counter()
    for tp in {send.tp for send in sends}:
        copies.update(_values(world, tp))
    truth: Truth = Counter()
    for send in sends:
        is_acknowledged, present = send.outcome is Outcome.OK, copies[send.value]
        truth[send.producer, "acknowledged"] += is_acknowledged
        truth[send.producer, "lost"] += is_acknowledged and not present
        truth[send.producer, "duplicated"] += max(0, present - 1)
        truth[send.producer, "in_doubt"] += bool(present) and not is_acknowledged
    return truth


def differences(counts: TopicLedger, truth: Truth) -> list[str]:
    """Describe where the ledger differs from the actual counts."""
    found = []
    for (producer, name), expected in truth.items():
        count = getattr(counts.producers.get(producer), name, 0)
        if name in JUDGED and count != expected:
            found.append(f"{counts.topic}: {producer} has {expected} {name}, the ledger says {count}")
    return found


def _values(world: SimWorld, tp: TopicPartition) -> Iterator[bytes | None]:
    leader = world.leader(*tp)
    node = None if leader is None else world.nodes[leader].node
    assert node is not None and node.replica_manager is not None, "the partition is led"
    for _, batch in node.replica_manager.partition_or_raise(tp).log.iter_batches(0):
        yield from (record.value for record in iter_records(batch))
