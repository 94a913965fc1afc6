"""Traces the causes of an error that a broker returned to a client.

The trace starts from the details that the broker recorded with the error; see ``broker/error_numbers.py``.
"""

from math import inf
from typing import Final

from kafkalab.analysis.why.tracer import SAME_COMMIT_TOLERANCE_MS, Tracer
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.engine.telemetry.requests import RULE_NUMBER, GivenError

_OF_LEADERS: Final = frozenset(
    {"NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE", "FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH", "OFFSET_NOT_AVAILABLE"}
)
_OF_COORDINATORS: Final = frozenset({"NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"})
_OF_MEMBERS: Final = frozenset(
    {"REBALANCE_IN_PROGRESS", "UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "STALE_MEMBER_EPOCH", "FENCED_MEMBER_EPOCH", "FENCED_INSTANCE_ID"}
)
_SETTINGS: Final = {
    "MESSAGE_TOO_LARGE": "max.message.bytes",
    "RECORD_LIST_TOO_LARGE": "segment.bytes",
    "NOT_ENOUGH_REPLICAS": "min.insync.replicas",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND": "min.insync.replicas",
}


def trace_error(tracer: Tracer, given: GivenError, node_id: int) -> None:
    """Add steps that explain why a broker most recently returned this error. Nothing is added if the request itself was at fault."""
    numbers, history, at_ms, error = dict(given.numbers), tracer.history, given.last_ms, given.error

    def ids(name: str) -> tuple[int, ...]:
        return value if isinstance(value := numbers.get(name), tuple) else ()

    if isinstance(rule_id := numbers.get(RULE_NUMBER), int):
        tracer.rule(rule_id, at_ms)
        return
    topic, partition = _parse_partition(str(numbers.get("coordinator_partition", "")) if error in _OF_COORDINATORS else given.subject)
    if error in _SETTINGS:
        tracer.tell(tracer.setting(topic, _SETTINGS[error], at_ms))
    if awaited := ids("coordinator_awaited") if error in _OF_COORDINATORS else ids("awaited") if error == "REQUEST_TIMED_OUT" else ():
        for broker_id in awaited:
            tracer.silence(broker_id, [node_id], at_ms, at_ms)
    elif error in _OF_LEADERS or (error in _OF_COORDINATORS and topic):
        epochs = [epoch for name in ("leader_epoch", "sent_leader_epoch") if isinstance(epoch := numbers.get(name), int)]
        # Also accept an election with a slightly later timestamp. A broker may act on the election result before the controller timestamps
        # the election event.
        late = tracer.election(topic, partition, at_ms + SAME_COMMIT_TOLERANCE_MS)
        is_known = late is not None and error in _OF_LEADERS and late.new_leader_epoch <= max(epochs, default=-1)
        if not tracer.trace(late if is_known else tracer.election(topic, partition, at_ms)):
            tracer.missing(at_ms, tracer.say.tr("No earlier leader change was recorded for this partition."))
    elif error.startswith("NOT_ENOUGH_REPLICAS"):
        for broker_id in sorted({*ids("replicas")} - {*ids("isr")}):
            if not tracer.trace(tracer.departure(topic, partition, broker_id, at_ms)):
                tracer.missing(
                    at_ms, tracer.say.tr("No recorded event explains why {node} left the ISR.").format(node=tracer.say.node(broker_id))
                )
    elif error in _OF_MEMBERS:
        _trace_last_rebalance(tracer, str(numbers.get("group", "")), at_ms)
    elif error == "OFFSET_OUT_OF_RANGE" and isinstance(offset := numbers.get("fetch_offset"), int):
        if not trace_removal(tracer, topic, partition, offset, at_ms):
            tracer.missing(at_ms, tracer.say.tr("No deletion or truncation of this offset was recorded."))
    elif error in ("UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID") and "partitions" not in numbers:
        for kind in (ev.TopicDeleted, ev.TopicCreationFailed):
            tracer.tell(history.latest(kind, at_ms, lambda event: getattr(event, "topic", "") in (topic, given.subject)))
    elif error == "KAFKA_STORAGE_ERROR":
        tracer.tell(history.latest(ev.LogDirectoryFailed, at_ms, lambda event: event.node_id == node_id))
        tracer.tell(
            history.latest(
                ev.ReplicaFailed, at_ms, lambda event: (event.node_id, event.topic, event.partition) == (node_id, topic, partition)
            )
        )
    elif error in ("PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "INVALID_TXN_STATE"):
        tracer.tell(history.latest(ev.TransactionTimedOut, at_ms, lambda event: event.transactional_id == given.subject))


def trace_removal(tracer: Tracer, topic: str, partition: int, offset: int, until_ms: float) -> bool:
    """Find the deletion or truncation that removed an offset from a partition's log, and add it to the causal chain. Return whether one was
    found.
    """
    history, place = tracer.history, (topic, partition)
    deleted = history.find(
        ev.SegmentsDeleted, -inf, until_ms, lambda event: (event.topic, event.partition) == place and event.log_start_offset > offset
    )
    truncated = history.latest(
        ev.LogTruncated, until_ms, lambda event: (event.topic, event.partition) == place and event.to_offset < offset <= event.from_offset
    )
    if deleted:
        tracer.tell(tracer.setting(topic, deleted[0].cause, deleted[0].at_ms))
    return tracer.trace(deleted[0] if deleted else truncated)


def _trace_last_rebalance(tracer: Tracer, group_id: str, at_ms: float) -> None:
    steps = tracer.history.find(RebalanceStepped, -inf, at_ms, lambda event: event.group_id == group_id)
    begin = max((place + 1 for place, step in enumerate(steps[:-1]) if step.is_settled), default=0)
    if not steps or not tracer.rebalances(group_id, steps[begin].at_ms, at_ms):
        tracer.missing(at_ms, tracer.say.tr("No earlier rebalance was recorded for this group."))


def _parse_partition(subject: str) -> tuple[str, int]:
    topic, _, number = subject.rpartition("-")
    return (topic, int(number)) if number.isascii() and number.isdecimal() and len(number) < 11 else (subject, -1)
