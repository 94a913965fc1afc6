"""Turns the records of a changelog partition into a store's entries, and says which of them are held or released."""

import heapq
from collections.abc import Sequence
from dataclasses import dataclass

from kafkalab.analysis.schema_ids import schema_header
from kafkalab.records.formats.streams_layouts import buffer_entry, unmatched_values
from kafkalab.records.streams.changelog import Changelog, Update
from kafkalab.records.streams.kinds import StoreKind
from kafkalab.records.streams.relations import aggregate_of, buffered_of
from kafkalab.records.streams.results import EntryState, StoreEntry
from kafkalab.records.streams.texts import StoreTexts


def held_updates(buffer: Changelog | None, partition: int) -> list[Update]:
    """Return an item for each result or record that a buffer holds."""
    if buffer is None or partition not in buffer.partitions:
        return []
    held = []
    for update in buffer.partitions[partition].updates.values():
        held += [update] * len(_values(buffer.kind, update))
    return held


@dataclass(frozen=True, slots=True)
class Entries:
    store: Changelog
    aggregate: Changelog | None
    """For a suppression buffer, the store whose results it holds."""
    buffer: Changelog | None
    texts: StoreTexts
    size_ms: int | None

    def current(self, partition: int) -> list[Update]:
        """Return the store's entries, and the results that a suppression buffer has released."""
        updates = self.store.partitions[partition].updates.values()
        return [update for update in updates if _values(self.store.kind, update) or self._is_released_result(update)]

    def latest(self, updates: Sequence[Update], limit: int) -> tuple[StoreEntry, ...]:
        return tuple(map(self._entry, heapq.nlargest(limit, updates, key=_recency)))

    def _is_released_result(self, update: Update) -> bool:
        if self.store.kind is not StoreKind.SUPPRESSION or update.record.value is not None:
            return False
        if update.timed_key is None or update.timed_key.end_ms is None:
            return True
        # A session that was merged into a longer one also leaves the buffer, but without a result.
        session = None if self.aggregate is None else aggregate_of(update, self.aggregate)
        return session is not None and session.record.value is not None

    def _entry(self, update: Update) -> StoreEntry:
        values = _values(self.store.kind, update)
        aggregate = None if self.aggregate is None else aggregate_of(update, self.aggregate)
        if not values and aggregate is not None:
            values = _values(StoreKind.WINDOW, aggregate)
        header = schema_header(update.record.headers, "value")
        entry = StoreEntry(
            key=self.texts.key(update.own_key),
            value=", ".join(self.texts.value(value, header) for value in values) if values else None,
            offset=update.record.offset,
            state=self._state(update),
            times_ms=tuple(sorted(set(self._times_ms(update) if aggregate is None else aggregate.times_ms))),
        )
        if subscribed := self.store.subscription_of(update):
            return entry._replace(key=self.texts.key(subscribed.primary_key), foreign_key=self.texts.key(subscribed.foreign_key))
        key = update.timed_key
        if key is None:
            return entry
        if key.end_ms is None and self.size_ms is not None:
            return entry._replace(start_ms=key.start_ms, end_ms=key.start_ms + self.size_ms)
        return entry._replace(start_ms=key.start_ms, end_ms=key.end_ms)

    def _state(self, update: Update) -> EntryState:
        if self.buffer is None:
            return ""
        buffered = update if self.buffer is self.store else buffered_of(update, self.buffer)
        if buffered is None:
            return ""
        if buffered.record.value is None:
            return "released"
        return "held" if _values(self.buffer.kind, buffered) else ""

    def _times_ms(self, update: Update) -> tuple[int, ...]:
        # The timestamps of a buffer's records can be wall-clock times.
        if self.store.kind is StoreKind.SUPPRESSION:
            entry = buffer_entry(update.record.value or b"")
            return () if entry is None else (entry.timestamp_ms,)
        if self.store.kind.is_buffer:
            return () if update.timed_key is None else (update.timed_key.start_ms,)
        return update.times_ms


def _values(kind: StoreKind, update: Update) -> list[bytes]:
    """Return the application's values in a record. Bytes with an unknown layout are returned as they are."""
    content = update.record.value
    if content is None:
        return []
    if kind is StoreKind.OUTER_JOIN:
        return unmatched_values(content) or [content]
    if kind.is_buffer and (entry := buffer_entry(content)):
        return [] if entry.value is None else [entry.value]
    return [content]


def _recency(update: Update) -> tuple[int, int]:
    key = update.timed_key
    return 0 if key is None else key.end_ms or key.start_ms, update.record.offset
