"""Checks the record deliveries observed by share group members.

Two kinds of repeated delivery are allowed. First, two members may hold the same record in different leader epochs, because acquisition
locks exist only in the leader's memory. Second, a stale leader may deliver a record that has already been completed on the new leader.
"""

from collections.abc import Iterator
from itertools import permutations
from typing import Final

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.simulator.checks.history import Anomaly, History, Outcome, RecordDelivery

DELIVERY_LIMIT: Final = 20
"""The share group's limit on delivery attempts per record. It is high enough that ordinary records never reach it, even if many responses
are lost. Only poison records, which members always release, reach the limit.
"""


def is_poison(offset: int) -> bool:
    """Whether the record at this offset is a poison record. The simulated share consumers always release such a record instead of accepting
    it.
    """
    return offset % 50 == 13


def check_deliveries(history: History) -> list[Anomaly]:
    """Check the share group deliveries in a simulation, and return any anomalies."""
    found: dict[str, list[str]] = {}
    for kind, detail in _anomalies(history):
        found.setdefault(kind, []).append(detail)
    return [Anomaly(kind, details[0], len(details)) for kind, details in found.items()]


def _anomalies(history: History) -> Iterator[tuple[str, str]]:
    by_record: dict[tuple[TopicPartition, int], list[RecordDelivery]] = {}
    for delivery in history.deliveries:
        by_record.setdefault((delivery.tp, delivery.offset), []).append(delivery)
        if delivery.count > DELIVERY_LIMIT:
            yield "beyond the delivery limit", str(delivery)
    for deliveries in by_record.values():
        for first, second in permutations(deliveries, 2):
            is_one_epoch = len({*first.epochs, *second.epochs}) == 1
            if (
                is_one_epoch
                and first.member != second.member
                and first.at_ms <= second.at_ms < min(first.held_until_ms, second.held_until_ms)
            ):
                yield "two holders", f"{first} and {second}"
            if first.confirmed_ms < second.asked_ms and first.confirming_epoch <= second.epochs[0]:
                if first.acknowledgement is not AcknowledgeType.RELEASE:
                    yield "delivered again", f"{second} after {first}"
                elif second.count <= first.count:
                    yield "delivery not counted", f"{second} after {first}"
    partitions = {tp for tp, _ in by_record}
    for send in history.sends if history.is_complete else ():
        if send.outcome is Outcome.OK and send.offset >= 0 and send.tp in partitions:
            answers = {attempt.acknowledgement for attempt in by_record.get((send.tp, send.offset), ())}
            if not (answers if is_poison(send.offset) else answers & {AcknowledgeType.ACCEPT, AcknowledgeType.REJECT}):
                yield "never processed", f"the group has passed {send.tp}@{send.offset}, which no member has accepted or rejected"
