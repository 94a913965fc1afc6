"""Sends selected records to a topic, and dead letters back to where they failed. The selected records are never changed or deleted."""

import heapq
from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import groupby
from typing import Final, Literal

from kafkalab.analysis.dead_letters import DeadLetter, Origin, dead_letter_of, failure_headers_of, guessed_topic, kept_headers
from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import TopicMetadata
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.logs import PartitionUnavailable
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.tracing.originals import Evidence, evidence_of
from kafkalab.records.writing.lookups import Candidate, find_candidates, find_copies
from kafkalab.records.writing.overwrites import Overwrite, compaction_of, find_latest
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.routing import LikelyHashes, Router
from kafkalab.records.writing.sending import Sending
from kafkalab.records.writing.value_kinds import Mismatch, UsualValues, usual_values
from kafkalab.records.writing.wrappers import Wrapper, find_wrapper

RECORDS_MAX: Final = 10_000
BYTES_MAX: Final = 200_000_000
NO_TOPIC: Final = translatable("Choose a topic")

Outcome = Literal["refused", "undecided", "held", "unsent", "in doubt", "sent"]
"""An ``undecided`` record waits for a choice of its version. A ``held`` record waits for permission to overwrite."""
Choice = Literal["original", "selected"]


@dataclass(slots=True, eq=False)
class Version:
    """The bytes that can be sent for a selected record, and what sending them would do."""

    target: TopicPartition
    content: NewRecord
    source: Origin | None
    """Where these contents were first written, as far as that is known."""
    copy_offset: int | None = None
    """Where the same key and value were written to the target after the selected record. None if no such record was found."""
    overwrite: Overwrite | None = None
    mismatch: Mismatch | None = None
    """Set if the value comes from another topic, and does not look like those in the target."""


@dataclass(slots=True, eq=False)
class Resend:
    """One selected record, and what is sent for it."""

    selected: ListedRecord
    letter: DeadLetter | None
    wrapper: Wrapper | None = None
    unwrapped: ListedRecord | None = None
    """The record in the wrapper, which takes the place of the selected record. None if the wrapper itself is sent."""
    candidate: Candidate | None = None
    guessed_topic: str = ""
    """The topic that a ``source`` header or the name of its dead-letter topic implies, if it has no origin."""
    versions: dict[Choice, Version] = field(default_factory=dict)
    """Empty if the record cannot be resent."""
    choice: Choice | None = None
    needs_choice: bool = False
    """Whether the user decides, because the candidate differs from the dead letter and may or may not be its original."""
    refusal: str = ""
    """Why the record cannot be resent; empty if it can."""
    outcome: Outcome = "refused"

    @property
    def origin(self) -> Origin | None:
        return None if self.letter is None else self.letter.origin

    @property
    def original_topic(self) -> str:
        """Where the record failed, or probably did. Empty if that is unknown."""
        return self.guessed_topic if self.origin is None else self.origin.topic

    @property
    def version(self) -> Version | None:
        """The chosen version."""
        return None if self.choice is None else self.versions[self.choice]

    @property
    def is_original(self) -> bool:
        """Whether the bytes come from the original record. Otherwise, they come from the selected record."""
        return self.choice == "original"

    @property
    def is_unwrapped(self) -> bool:
        """Whether the bytes come from inside the dead letter's wrapper."""
        return self.choice == "selected" and self.unwrapped is not None

    @property
    def is_key_unknown(self) -> bool:
        """Whether the record was taken from a wrapper that does not state its key."""
        return self.wrapper is not None and self.unwrapped is not None and not self.wrapper.has_key

    @property
    def is_different(self) -> bool:
        """Whether the key or value that is sent differs from the selected record's."""
        content = None if self.version is None else self.version.content
        return content is not None and (content.key, content.value) != (self.selected.key, self.selected.value)

    @property
    def removed_headers(self) -> frozenset[str]:
        """The names of the headers that are removed, if the dead letter itself is sent."""
        if self.choice != "selected":
            return frozenset()
        if self.unwrapped is not None:
            return frozenset(dict(self.selected.headers).keys() - dict(self.unwrapped.headers).keys())
        return failure_headers_of(self.selected.topic, self.selected.headers)

    @property
    def copy_offset(self) -> int | None:
        return None if self.version is None else self.version.copy_offset


class Resending:
    """A plan to resend records, and its progress. Creating it reads the cluster, but writes nothing.

    :param topic: where to send all records. By default, each dead letter goes to its original topic.
    :param decoder_of: returns the decoder for a topic's records.
    :param unwrap: whether a dead letter that wraps its original is replaced by that original.
    :raises ValueError: if there are too many records.
    :raises ClientError: if the cluster or an original's partition cannot be read.
    """

    def __init__(
        self,
        client: KafkaClient,
        records: Iterable[ListedRecord],
        topic: str = "",
        likely_hashes: LikelyHashes = lambda topic: (),
        *,
        decoder_of: Callable[[str], Decoder] = Decoder,
        unwrap: bool = True,
    ) -> None:
        selected = list(_bounded(records))
        topics = client.retry(client.metadata).topics
        decoder_of = cache(decoder_of)
        usual_of = cache(lambda name: usual_values(client, name, decoder_of(name)))
        self.resends = [_resend_of(record, decoder_of(record.topic), topics) for record in selected]
        self._may_overwrite = False
        self._queues: list[tuple[list[Resend], Sending]] | None = None
        for resend in self.resends:
            name = topic or resend.original_topic
            if resend.wrapper is not None and name in topics:
                _open_wrapper(resend, resend.wrapper, usual_of(name), unwrap=unwrap)
                _guess_topic(resend, topics)
        names = [topic or resend.original_topic for resend in self.resends]
        candidates = find_candidates(client, [_evidence(resend, unwrap=unwrap) for resend in self.resends], topics)
        for resend, candidate in zip(self.resends, candidates, strict=True):
            resend.candidate = candidate
        self._compaction = compaction_of(client, topics.keys() & names)
        router = Router(client, likely_hashes)
        for resend, name in zip(self.resends, names, strict=True):
            resend.refusal = _refusal(resend.selected, name, topics.get(name))
            if not resend.refusal:
                _add_versions(resend, topics[name], router, needs_key=bool(self._compaction[name]))
        self.unexplained_topics = router.unexplained_topics
        self._find_copies(client)
        self._find_mismatches(usual_of)
        self._find_overwrites(client)

    @property
    def has_started(self) -> bool:
        """Whether sending has started, after which the plan cannot be changed."""
        return self._queues is not None

    @property
    def targets(self) -> set[TopicPartition]:
        """The partitions that receive records."""
        return {resend.version.target for resend in self.resends if resend.version and resend.outcome in ("unsent", "in doubt", "sent")}

    def count(self, *outcomes: Outcome) -> int:
        return sum(resend.outcome in outcomes for resend in self.resends)

    def choose(self, resends: Iterable[Resend], choice: Choice | None) -> None:
        """Decide what to send for those of the records that need a choice. None, or a version that a record lacks, sends nothing."""
        assert not self.has_started
        for resend in resends:
            if resend.needs_choice:
                resend.choice = choice if choice in resend.versions else None
        self._update_outcomes()

    def allow_overwrites(self, is_allowed: bool) -> None:
        """Decide whether to send the records that may overwrite newer data in a compacted topic."""
        assert not self.has_started
        self._may_overwrite = is_allowed
        self._update_outcomes()

    def run(
        self, client: KafkaClient, progress: Callable[[int], None] = lambda sent: None, on_retry: Callable[..., object] = lambda error: None
    ) -> None:
        """Send the records, one partition after the other.

        After a ``ClientError``, each outcome is up to date, and calling this again sends the rest without duplicates.
        """
        if self._queues is None:
            if not self._may_overwrite:
                # A key may have been written since the preview.
                self._find_overwrites(client)
            self._queues = list(_queues([resend for resend in self.resends if resend.outcome == "unsent"]))
        sent = 0
        for queue, sending in self._queues:
            producer = sending.producer
            producer.on_retry = on_retry
            try:
                sending.run(client)
            finally:
                # A partition's records are acknowledged in order.
                doubtful_end = producer.acknowledged + producer.in_doubt
                for index, resend in enumerate(queue):
                    resend.outcome = "sent" if index < producer.acknowledged else "in doubt" if index < doubtful_end else "unsent"
            sent += len(queue)
            progress(sent)

    def _versions_by_target(self) -> dict[TopicPartition, list[tuple[Resend, Version]]]:
        by_target = defaultdict(list)
        for resend in self.resends:
            for version in resend.versions.values():
                by_target[version.target].append((resend, version))
        return by_target

    def _find_copies(self, client: KafkaClient) -> None:
        for target, entries in self._versions_by_target().items():
            try:
                copies = find_copies(client, target, {(version.content.key, version.content.value) for _, version in entries})
            except PartitionUnavailable:
                if self._compaction[target.topic] is False:
                    raise
                # The search for newer values fails too, which holds the records until the user decides.
                continue
            for resend, version in entries:
                copy = copies.get((version.content.key, version.content.value))
                # Some frameworks give a dead letter the timestamp of its original.
                if copy and copy.timestamp_ms > resend.selected.timestamp_ms and Origin(*target, copy.offset) != version.source:
                    version.copy_offset = copy.offset

    def _find_mismatches(self, usual_of: Callable[[str], UsualValues]) -> None:
        for resend in self.resends:
            for choice, version in resend.versions.items():
                read_from = resend.original_topic if choice == "original" else resend.selected.topic
                if read_from != version.target.topic:
                    version.mismatch = usual_of(version.target.topic).mismatch(version.content.value, version.content.headers)

    def _find_overwrites(self, client: KafkaClient) -> None:
        for target, entries in self._versions_by_target().items():
            keyed = [(version.content.key, version) for _, version in entries if version.content.key is not None]
            if keyed and self._compaction[target.topic] is not False:
                latest = find_latest(client, target, {key for key, _ in keyed})
                for key, version in keyed:
                    version.overwrite = latest.overwritten_by(key, version.content.value, version.source)
        self._update_outcomes()

    def _update_outcomes(self) -> None:
        taken: set[tuple[Origin, bytes | None, bytes | None]] = set()
        for resend in self.resends:
            if not resend.versions:
                continue
            resend.refusal = ""
            if (version := resend.version) is None:
                resend.outcome = "undecided"
                continue
            resend.outcome = "held" if version.overwrite and not self._may_overwrite else "unsent"
            if (origin := resend.origin) is not None and origin.offset is not None:
                # Several groups can fail on the same record, but each of them receives every copy.
                if (identity := (origin, version.content.key, version.content.value)) in taken:
                    resend.refusal = translatable("Another selected dead letter has the same original.")
                    resend.outcome = "refused"
                taken.add(identity)


def _bounded(records: Iterable[ListedRecord]) -> Iterator[ListedRecord]:
    size_bytes = 0
    for count, record in enumerate(records, 1):
        size_bytes += record.size_bytes
        if count > RECORDS_MAX or size_bytes > BYTES_MAX:
            text = translatable("Select fewer records. At most {count:,} records or {size} MB can be resent at a time.")
            raise ValueError(text.format(count=RECORDS_MAX, size=BYTES_MAX // 1_000_000))
        yield record


def _resend_of(record: ListedRecord, decoder: Decoder, topics: Container[str]) -> Resend:
    wrapper = find_wrapper(record, decoder)
    resend = Resend(record, dead_letter_of(record.topic, record.headers) if wrapper is None else wrapper.letter, wrapper)
    _guess_topic(resend, topics)
    return resend


def _guess_topic(resend: Resend, topics: Container[str]) -> None:
    if resend.origin is None:
        resend.guessed_topic = guessed_topic(resend.selected.topic, resend.selected.headers, topics)


def _open_wrapper(resend: Resend, wrapper: Wrapper, usual: UsualValues, *, unwrap: bool) -> None:
    if usual.has_usual_fields(wrapper.names):
        # The target's records look the same, so either it holds dead letters too, or this is no wrapper.
        resend.wrapper = None
        resend.letter = dead_letter_of(resend.selected.topic, resend.selected.headers)
    elif unwrap:
        resend.unwrapped = wrapper.original(resend.selected, usual)


def _evidence(resend: Resend, *, unwrap: bool) -> Evidence:
    """Describe what failed. A wrapper that is to be sent as it is names no original."""
    letter = resend.letter if unwrap or resend.wrapper is None else None
    evidence = evidence_of(resend.unwrapped or resend.selected)._replace(letter=letter)
    return evidence._replace(key=None) if resend.is_key_unknown else evidence


def _refusal(selected: ListedRecord, name: str, topic: TopicMetadata | None) -> str:
    if not selected.is_data:
        return translatable("Only records written by a producer can be resent.")
    if selected.transaction_status is TransactionStatus.ABORTED:
        return translatable("Its transaction was aborted.")
    if not name:
        return NO_TOPIC
    if topic is None or not topic.partitions:
        return translatable("The topic {topic} does not exist, or was deleted.").format(topic=name)
    if topic.is_internal:
        return translatable("{topic} is an internal topic.").format(topic=name)
    return ""


def _add_versions(resend: Resend, topic: TopicMetadata, router: Router, *, needs_key: bool) -> None:
    """Add the versions that can be sent for a record, and choose one unless that is up to the user."""
    records = _sendable_records(resend)
    if not records and resend.unwrapped is not None:
        resend.refusal = translatable("Its wrapper has no value, and the original is no longer in the log.")
        return
    if not records:
        resend.refusal = translatable("It has no key or value, and the original is no longer in the log.")
        return
    for choice, (record, source) in records.items():
        if record.key is not None or not needs_key:
            partition = router.partition_of(record, source, topic)
            content = NewRecord(record.key, record.value, record.headers, partition)
            resend.versions[choice] = Version(TopicPartition(topic.name, partition), content, source)
    if not resend.versions:
        resend.refusal = translatable("It has no key, and {topic} is compacted.").format(topic=topic.name)
        return
    is_uncertain = resend.candidate is not None and resend.candidate.match.verdict == "uncertain"
    contents = [version.content for version in resend.versions.values()]
    if is_uncertain and (len(contents) == 1 or contents[0] != contents[1]):
        resend.needs_choice = True
    else:
        resend.choice = next(iter(resend.versions))


def _sendable_records(resend: Resend) -> dict[Choice, tuple[ListedRecord, Origin | None]]:
    """Return the records whose contents can be sent, each with its :attr:`Version.source`."""
    selected, letter, candidate = resend.selected, resend.letter, resend.candidate
    copy = resend.unwrapped or selected._replace(headers=kept_headers(selected.topic, selected.headers))
    if letter is None:
        return {"selected": (copy, Origin(selected.topic, selected.partition, selected.offset))}
    records: dict[Choice, tuple[ListedRecord, Origin | None]] = {}
    if candidate is not None and candidate.match.verdict != "other":
        records["original"] = candidate.record, letter.origin
    # By default, a share group's dead letter has only headers. Resending it as it is would write a tombstone.
    is_empty = copy.value is None and (copy.key is None or resend.unwrapped is not None)
    if not is_empty and (candidate is None or candidate.match.verdict != "original"):
        source = letter.origin
        if source is not None and candidate is not None:
            # A recreated topic may have another number of partitions, so the key decides.
            is_by_key = candidate.match.verdict == "other" and copy.key is not None
            source = Origin(source.topic, None if is_by_key else source.partition)
        records["selected"] = copy, source
    return records


def _queues(resends: Sequence[Resend]) -> Iterator[tuple[list[Resend], Sending]]:
    by_target = defaultdict(list)
    for resend in resends:
        assert resend.version is not None
        by_target[resend.version.target].append(resend)
    for target, own in sorted(by_target.items()):
        queue = _in_original_order(own)
        yield queue, Sending(target.topic, (resend.version.content for resend in queue if resend.version), len(queue))


def _in_original_order(resends: Sequence[Resend]) -> list[Resend]:
    """Sort records so that the newest one of a key is sent last. Retries can reorder dead letters, so their originals' offsets count."""

    def partition(resend: Resend) -> tuple[str, int]:
        return resend.selected.topic, resend.selected.partition

    logs = [list(own) for _, own in groupby(sorted(resends, key=lambda resend: (partition(resend), resend.selected.offset)), partition)]
    ordered = list(heapq.merge(*logs, key=lambda resend: resend.selected.timestamp_ms))
    places = defaultdict(list)
    for index, resend in enumerate(ordered):
        if (origin := resend.origin) is not None and origin.offset is not None:
            places[origin.topic, origin.partition].append((origin.offset, index, resend))
    for own in places.values():
        for (_, index, _), (_, _, resend) in zip(own, sorted(own), strict=True):
            ordered[index] = resend
    return ordered
