"""Reads an application's commits and changelogs, and describes its stores. A later call reads only what is new."""

from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache
from typing import Final

from kafkalab.analysis.telemetry.drops import DroppedRecord
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import ClientError
from kafkalab.client.groups import committed_offsets
from kafkalab.common.texts import joined
from kafkalab.records.formats import FormatChoice
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.reading.scan import Scan
from kafkalab.records.streams import wording
from kafkalab.records.streams.changelog import Changelog, Update
from kafkalab.records.streams.commits import read_commit
from kafkalab.records.streams.entries import Entries, held_updates
from kafkalab.records.streams.kinds import CONFIGS, StoreKind
from kafkalab.records.streams.relations import Relations
from kafkalab.records.streams.results import LateRecord, Store, StorePartition, StoreRequest, Windows
from kafkalab.records.streams.texts import StoreTexts
from kafkalab.records.streams.windows import buffered_size_ms, windows_of

LATE_KEYS_CACHED: Final = 1_000


class StoreReader:
    """Reads the stores of one application. It blocks, and may raise ``ClientError``.

    :param format_of: returns the format of a topic's "key" or "value".
    :param key: text that the keys must contain.
    """

    def __init__(self, client: KafkaClient, format_of: Callable[[str, str], FormatChoice], key: str = "") -> None:
        self._client = client
        self._format_of = format_of
        self._key = key.casefold()
        self._changelogs: dict[str, Changelog] = {}
        self._texts: dict[str, StoreTexts] = {}
        self._key_of_late = lru_cache(LATE_KEYS_CACHED)(self._read_key)

    def read(self, request: StoreRequest) -> list[Store]:
        """Describe all stores. Only the requested ones have entries, and of the others, only the buffers have their counts."""
        # Streams writes the changelogs before it commits, so in this order they are never older than the stream time.
        offsets = committed_offsets(self._client, request.evidence.application_id)
        commits = {partition: read_commit(committed.metadata or "") for partition, committed in offsets.items()}
        changelogs = self._open(sorted({*request.evidence.changelogs, *request.changelogs}))
        for changelog in changelogs:
            changelog.identify()
        kinds = {changelog.kind for changelog in changelogs}
        needs_windows = StoreKind.SUPPRESSION in kinds or bool(request.evidence.late_records)
        for changelog in changelogs:
            if changelog.topic in request.changelogs or changelog.kind.is_buffer or (needs_windows and changelog.kind.has_windows):
                changelog.catch_up()
            else:
                changelog.partitions.clear()
        relations = Relations(request.evidence, changelogs, commits)
        return [self._store(changelog, relations, request) for changelog in changelogs]

    def _open(self, topics: list[str]) -> list[Changelog]:
        new = [topic for topic in topics if topic not in self._changelogs]
        configs = topic_values(self._client, new, CONFIGS) if new else {}
        for topic in new:
            texts = StoreTexts(self._format_of(topic, "key"), self._format_of(topic, "value"))
            self._texts[topic] = texts
            self._changelogs[topic] = Changelog(FetchedLogs(self._client, topic), configs.get(topic, {}), self._key_test(texts))
        return [self._changelogs[topic] for topic in topics]

    def _key_test(self, texts: StoreTexts) -> Callable[[bytes], bool] | None:
        if not self._key:
            return None
        return lambda content: self._key in texts.whole_key(content).casefold()

    def _store(self, changelog: Changelog, relations: Relations, request: StoreRequest) -> Store:
        store = Store(relations.name_of(changelog), changelog.topic, changelog.kind, has_subscriptions=changelog.has_subscriptions)
        is_requested = changelog.topic in request.changelogs
        if not is_requested and not changelog.kind.is_buffer:
            return store
        aggregate = relations.aggregates.get(changelog)
        buffer = relations.buffer_of(changelog)
        late = relations.late_records[aggregate or changelog]
        windows = windows_of(aggregate or changelog, buffer, late[-1].window if late else None, request.window_size_ms)
        entries = Entries(changelog, aggregate, buffer, self._texts[changelog.topic], windows.size_ms)
        filled = sum(bool(partition.updates) for partition in changelog.partitions.values())
        limit = max(1, request.limit // max(1, filled))
        is_final = buffered_size_ms(buffer) is not None
        partitions = []
        for number, read in sorted(changelog.partitions.items()):
            held = held_updates(buffer, number)
            partition = StorePartition(
                number, held=len(held), is_complete=read.is_complete, problem=read.problem, deleted=read.offsets.start
            )
            if is_requested:
                current = entries.current(number)
                stream_time_ms = relations.stream_time_ms(changelog, number)
                waiting_for = ""
                if relations.emits_on_close(changelog):
                    waiting_for = wording.emit_on_close_sentence(relations.emitted_until_ms(changelog, number))
                if buffer is not None and held:
                    waiting_for = _waiting_for(buffer, held, windows, stream_time_ms, is_final=is_final)
                if changelog.kind is StoreKind.OUTER_JOIN:
                    waiting_for = joined((waiting_for, _join_deadline(held, relations.join_retention_ms(changelog))), " ")
                partition = partition._replace(
                    entries=entries.latest(current, limit),
                    total=len(current),
                    stream_time_ms=stream_time_ms,
                    committed_at_ms=relations.committed_at_ms(changelog, number),
                    waiting_for=waiting_for,
                    late_records=self._late_records([record for record in late if record.partition == number][-limit:], entries.texts),
                )
            partitions.append(partition)
        return store._replace(windows=windows, partitions=tuple(partitions), has_uncommitted_input=request.evidence.has_uncommitted_input)

    def _late_records(self, records: list[DroppedRecord], texts: StoreTexts) -> tuple[LateRecord, ...]:
        found = []
        for record in records:
            content = self._key_of_late(record.topic, record.partition, record.offset)
            key = None if content is None else texts.key(content)
            if self._key in (key or "").casefold():
                found.append(LateRecord(record, key, wording.lateness(record)))
        return tuple(found)

    def _read_key(self, topic: str, partition: int, offset: int) -> bytes | None:
        """Return None if the record is gone. Streams deletes the records of a repartition topic soon after it has read them."""
        with suppress(ClientError):
            for record in Scan(FetchedLogs(self._client, topic), {partition: range(offset, offset + 1)}, None):
                if record is not None:
                    return record.key
        return None


def _join_deadline(held: list[Update], retention_ms: int) -> str:
    times_ms = [update.timed_key.start_ms for update in held if update.timed_key is not None]
    return wording.join_deadline(max(times_ms) + retention_ms) if times_ms and retention_ms >= 0 else ""


def _waiting_for(buffer: Changelog, held: list[Update], windows: Windows, stream_time_ms: int | None, *, is_final: bool) -> str:
    """Describe one partition's held entries. A final buffer holds each result until its window closes."""
    is_complete = buffer.partitions[held[0].record.partition].is_complete
    keys = [update.timed_key for update in held if update.timed_key is not None]
    if keys and is_final:
        return wording.held_window_sentence(keys, windows, stream_time_ms, is_complete=is_complete)
    if keys and keys[0].end_ms is not None:
        return wording.held_session_sentence(keys, windows, is_complete=is_complete)
    return wording.held_sentence(buffer.kind, len(held), is_complete=is_complete)
