"""Defines the persisted state of a share partition. Also converts that state to and from the messages used by the five share coordinator
APIs.
"""

import heapq
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.share_state_topic import StateBatch

UNSET: Final = -1


class ShareState(NamedTuple):
    state_epoch: int = 0
    """The group epoch in which the state was initialized. Used to fence a partition leader that is unaware of an offset reset."""
    start_offset: int = UNSET
    """The share partition's start offset. Delivery is complete for all earlier records. If the offset is not set, the leader uses
    ``share.auto.offset.reset``.
    """
    batches: tuple[StateBatch, ...] = ()
    delivery_complete_count: int = UNSET
    """The number of records after the start offset that have completed delivery."""
    leader_epoch: int = UNSET


class StateAnswer(NamedTuple):
    error: Errors
    state: ShareState = ShareState()
    message: str | None = None


REQUEST_FIELDS: Final[Mapping[ApiKey, tuple[str, ...]]] = {
    ApiKey.INITIALIZE_SHARE_GROUP_STATE: ("state_epoch", "start_offset"),
    ApiKey.READ_SHARE_GROUP_STATE: ("leader_epoch",),
    ApiKey.WRITE_SHARE_GROUP_STATE: ShareState._fields,
    ApiKey.DELETE_SHARE_GROUP_STATE: (),
    ApiKey.READ_SHARE_GROUP_STATE_SUMMARY: ("leader_epoch",),
}
RESPONSE_FIELDS: Final[Mapping[ApiKey, tuple[str, ...]]] = {
    **dict.fromkeys(REQUEST_FIELDS, ()),
    ApiKey.READ_SHARE_GROUP_STATE: ("state_epoch", "start_offset", "batches"),
    ApiKey.READ_SHARE_GROUP_STATE_SUMMARY: ("state_epoch", "start_offset", "delivery_complete_count", "leader_epoch"),
}
_BATCH_FIELDS: Final = ("first_offset", "last_offset", "delivery_state", "delivery_count")


def to_fields(state: ShareState, names: Iterable[str]) -> dict[str, Any]:
    """Convert a share state to a partition entry for a message, including only the fields in ``names``."""
    fields = {name: getattr(state, name) for name in names}
    if "batches" in fields:
        fields["state_batches"] = [{name: getattr(batch, name) for name in _BATCH_FIELDS} for batch in fields.pop("batches")]
    return fields


def from_fields(partition: Any, names: Iterable[str]) -> ShareState:
    """The inverse of :func:`to_fields`. Accepts a partition entry from any message version."""
    fields = {name: getattr(partition, name, UNSET) for name in names}
    batches = partition.state_batches if fields.pop("batches", None) else ()
    return ShareState(**fields, batches=tuple(StateBatch(**{name: getattr(batch, name) for name in _BATCH_FIELDS}) for batch in batches))


def combine(batches: Iterable[StateBatch], start_offset: int) -> tuple[StateBatch, ...]:
    """Merge state batches into sorted, non-overlapping batches. Offsets below ``start_offset`` are dropped.

    Where batches overlap, the batch with the higher delivery count wins. Ties go to the higher delivery state code. The result does not
    depend on the order of writes. Kafka uses the same precedence, so Kafka and KafkaLab coordinators interpret a log identically.
    """
    ahead = sorted(batches, key=lambda batch: batch.first_offset, reverse=True)
    covering: list[tuple[int, int, int]] = []  # a heap of (-delivery count, -state, last offset)
    combined: list[StateBatch] = []
    at = start_offset
    while ahead or covering:
        if not covering:
            at = max(at, ahead[-1].first_offset)
        while ahead and ahead[-1].first_offset <= at:
            batch = ahead.pop()
            heapq.heappush(covering, (-batch.delivery_count, -batch.delivery_state, batch.last_offset))
        count, state, last = covering[0]
        if last < at:
            heapq.heappop(covering)
            continue
        if ahead:
            last = min(last, ahead[-1].first_offset - 1)
        before = combined[-1] if combined else None
        if before is not None and (before.last_offset + 1, before.delivery_count, before.delivery_state) == (at, -count, -state):
            combined[-1] = replace(before, last_offset=last)
        else:
            combined.append(StateBatch(first_offset=at, last_offset=last, delivery_state=-state, delivery_count=-count))
        at = last + 1
    return tuple(combined)
