"""Keeps an idempotent producer's batches in order after a fault rule has rejected the producer's first batch.

A partition accepts any sequence number from a previously unseen producer. Without this module, the later in-flight batches would be
appended, and the retry of the first batch would be rejected. The producer would assume that the retry was a duplicate, and the records in
that batch would be lost.

In a real failure, such as a leader change, the broker would reject the later batches too. This module simulates that by rejecting them with
the usual error for a gap in sequence numbers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

from kafkalab.engine.broker.rules.intercepted import InterceptedRequest
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.faults.subjects import RuleSubject
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import HEADER_BYTES, read_header
from kafkalab.engine.record.message_sets import PRODUCE_BATCHES_FROM

GAP_KEPT_MS: Final = 120_000.0
"""How long to wait for a producer to retry its rejected first batch. This equals the default ``delivery.timeout.ms``, after which the
producer gives up.
"""

_Key = tuple[int, int, str | None, int | None]
"""Producer id, epoch, topic and partition."""


class SequenceGaps:
    """Tracks producers whose first batch (sequence number 0) is missing from a partition.

    :param changed: called when a sequence gap is added or removed.
    """

    def __init__(self, clock: Clock, changed: Callable[[], None]) -> None:
        self._clock = clock
        self._changed = changed
        self._gaps: dict[_Key, Timer] = {}

    def __bool__(self) -> bool:
        return bool(self._gaps)

    def refused(self, request: InterceptedRequest, subjects: Sequence[RuleSubject]) -> None:
        """Record that a fault rule rejected the request's batches for the given partitions before the broker could handle them."""
        for subject, key, sequence in _batches(request):
            if sequence == 0 and subject in subjects and key not in self._gaps:
                self._gaps[key] = self._clock.call_later(GAP_KEPT_MS, partial(self._close, key))
                self._changed()

    def blocked_by_gaps(self, request: InterceptedRequest) -> list[RuleSubject]:
        """Return the partitions for which a Produce request must be rejected, because they have not yet received the producer's first
        batch.

        A partition accepts writes again once the producer retries that batch.
        """
        behind = []
        for subject, key, sequence in _batches(request) if self._gaps else ():
            if key in self._gaps and sequence == 0:
                self._close(key)
            elif key in self._gaps:
                behind.append(subject)
        return behind

    def _close(self, key: _Key) -> None:
        self._gaps.pop(key).cancel()
        self._changed()


def _batches(request: InterceptedRequest) -> Iterator[tuple[RuleSubject, _Key, int]]:
    """Yield each batch in the request that comes from an idempotent producer, along with its base sequence number."""
    if request.ctx.api_key is not ApiKey.PRODUCE or request.ctx.version < PRODUCE_BATCHES_FROM:
        return
    parts = [part for topic in request.body["topic_data"] for part in topic["partition_data"]]
    for subject, part in zip((subject for subject in request.subjects if subject.partition is not None), parts, strict=True):
        if len(records := part["records"] or b"") >= HEADER_BYTES and (header := read_header(records)).producer_id >= 0:
            yield subject, (header.producer_id, header.producer_epoch, subject.topic, subject.partition), header.base_sequence
