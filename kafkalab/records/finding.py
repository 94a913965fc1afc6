"""Finds the committed records of a topic that match a filter, for a test to assert on. It also says why a result may mislead."""

import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Any, Final, NamedTuple

from kafkalab.analysis.schema_ids import PARTS
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.common.texts import one_line, translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.exact_json import JsonError, json_beginning, read_json
from kafkalab.records.formats import Decoded, FormatError, FormatKind, RegistryAddress, automatic
from kafkalab.records.reading.committed import CommittedLogs
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import Headers, ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter, compile_node
from kafkalab.records.search.mismatches import Evidence, needs_evidence
from kafkalab.records.search.paths import paths_in
from kafkalab.records.search.syntax import Comparison, FilterError, Junction, comparisons, parse
from kafkalab.records.search.typos import Typo, find_typo, mentions_field
from kafkalab.records.search.undecodable import CautiousFilter
from kafkalab.records.sources import raise_if_incomplete
from kafkalab.records.writing.conventions import PARTITIONS_SAMPLED, latest_records

OFFSETS_SAMPLED: Final = 20
"""The number of latest offsets per partition whose fields are compared with those in a filter."""
_SHOWN_LENGTH: Final = 200
_UNDECODABLE: Final = translatable(
    "The filter cannot test {topic}-{partition} offset {offset}, which cannot be decoded. Register its schema, or exclude the record, for "
    "example by its key. {reason}"
)


class TopicRecord(NamedTuple):
    """A record in a topic. ``key`` and ``value`` are the stored bytes.

    The decoded forms are JSON data or text, in which a number with a fraction is a ``Decimal``. They are None if the bytes are null or in
    an unknown binary format.
    """

    topic: str
    partition: int
    offset: int
    timestamp_ms: int
    key: bytes | None
    value: bytes | None
    headers: Headers
    key_decoded: Any
    value_decoded: Any

    def __str__(self) -> str:
        key, value = _shown(self.key, self.key_decoded), _shown(self.value, self.value_decoded)
        return one_line(f"{self.topic}-{self.partition} offset {self.offset}: key {key}, value {value}")


class Matches(NamedTuple):
    records: list[TopicRecord]
    warnings: list[str]
    """The suspected typos in the filter, and the first record that it could not test."""


class _RememberingDecoder(Decoder):
    """Decodes a record only once while it is checked, tested and returned. Not thread-safe."""

    def __init__(self, topic: str, registry: RegistryAddress | None) -> None:
        super().__init__(topic, automatic(registry, topic, "key"), automatic(registry, topic, "value"))
        self._record: ListedRecord | None = None
        self._decoded: dict[Side, Decoded | None] = {}

    def decode(self, record: ListedRecord, side: Side) -> Decoded | None:
        if record is not self._record:
            self._record = record
            self._decoded = {}
        if side not in self._decoded:
            self._decoded[side] = super().decode(record, side)
        return self._decoded[side]


def decoder_for(topic: str, registry: RegistryAddress | None) -> Decoder:
    return _RememberingDecoder(topic, registry)


def decoded_record(record: ListedRecord, decoder: Decoder) -> TopicRecord:
    place = record.topic, record.partition, record.offset, record.timestamp_ms
    return TopicRecord(*place, record.key, record.value, record.headers, _data(record, "key", decoder), _data(record, "value", decoder))


class MatchReader:
    """Searches a topic, either once or repeatedly as it grows. Not thread-safe.

    :param is_strict: raise :class:`FilterError` instead of returning warnings.
    :raises FilterError: if the filter is invalid.
    """

    def __init__(self, client: KafkaClient, topic: str, where: str, registry: RegistryAddress | None, *, is_strict: bool = False) -> None:
        self.decoder = decoder_for(topic, registry)
        self.logs = FetchedLogs(client, topic)
        self.stable: dict[int, range] = {}
        """The offsets before each partition's last stable offset, as of the latest call of :meth:`new_matches`."""
        self.has_open_transaction = False
        self.undecodable = ""
        """Describes the first record that the filter could not test."""
        self._client = client
        self._where = where
        self._is_strict = is_strict
        self._typo = find_typo(where)
        node = parse(where)
        self._node = node
        if is_strict:
            # These checks need no records, so a wait can fail at once.
            _check_transactions(node)
            if self._typo is not None and self._typo.is_likely:
                raise self._typo.error
        self._now_ms = time.time_ns() // 1_000_000
        self._filter = CautiousFilter(node, self.decoder, self._now_ms) if where.strip() else None
        self._wanted = None if self._filter is None else self._filter.filter
        self._positions: dict[int, int] = {}
        self._unreadable: dict[int, str] = {}
        """Why :meth:`new_matches` has passed over a batch, for each such partition."""
        self._topic_id: object = None

    def first_matches(self, count: int) -> Matches:
        """Return at most ``count`` matches, oldest first. Unlike a consumer, read past open transactions.

        :raises ClientError: if a record that might be among them cannot be read.
        :raises FilterError: as :meth:`warnings` does.
        """
        logs = CommittedLogs(self._client, self.logs.topic)
        ranges = logs.ranges(None)
        led = {partition: offsets for partition, offsets in ranges.items() if offsets is not None}
        problems = dict.fromkeys(ranges.keys() - led.keys(), NO_LEADER)
        raise_if_incomplete(problems)
        scan = Scan(logs, led, self._wanted)
        found = list(islice(self._matches(scan, problems), count))
        raise_if_incomplete(problems | scan.problems)
        return Matches(found, self.warnings(led, has_matches=bool(found)))

    def new_matches(self) -> Iterator[TopicRecord]:
        """Yield the matches that no earlier call has yielded, oldest first, as a ``read_committed`` consumer would receive them.

        :raises ClientError: if a partition cannot be read. The matches in the other partitions are yielded first.
        """
        topic = self.logs.topic
        # Start afresh, because an instance gives up on a topic that has been recreated.
        self.logs = FetchedLogs(self._client, topic)
        ranges = self.logs.ranges(None)
        if (topic_id := self._client.topic(topic).topic_id) != self._topic_id:
            self._topic_id = topic_id
            self._positions = {}
            self._unreadable = {}
        led = {partition: offsets for partition, offsets in ranges.items() if offsets is not None}
        ends = list_offsets(self._client, {TopicPartition(topic, partition): LATEST for partition in led}, read_committed=True)
        self.stable = {key.partition: range(led[key.partition].start, end.offset) for key, end in ends.items()}
        self.has_open_transaction = any(offsets.stop < led[partition].stop for partition, offsets in self.stable.items())
        unread = {
            partition: range(max(offsets.start, self._positions.get(partition, 0)), offsets.stop)
            for partition, offsets in self.stable.items()
        }
        scan = Scan(self.logs, unread, self._wanted)
        for record in self._matches(scan, self._unreadable):
            self._positions[record.partition] = record.offset + 1
            yield record
        self._positions |= {partition: offsets.stop for partition, offsets in unread.items() if offsets and partition not in scan.problems}
        raise_if_incomplete(dict.fromkeys(ranges.keys() - led.keys(), NO_LEADER) | self._unreadable | scan.problems)

    def warnings(self, ranges: Mapping[int, range], *, has_matches: bool) -> list[str]:
        """Return the reasons why the result for these ranges may not be what the filter was meant to find.

        :raises FilterError: if the records confirm a typo, or if the search is strict and there is a reason.
        """
        reasons = [self.undecodable] if self.undecodable else []
        typo = self._typo
        if typo is not None and typo.is_text_search and has_matches:
            typo = None
        if typo is not None and self._is_confirmed(typo, ranges):
            raise typo.error
        try:
            self._check_filter(typo, ranges, has_matches=has_matches)
        except FilterError as error:
            reasons.append(error.args[0])
        except ClientError, FormatError:
            # The result is complete, and only the check has failed.
            if self._is_strict:
                raise
        if reasons and self._is_strict:
            raise FilterError(reasons[0])
        return reasons

    def _is_confirmed(self, typo: Typo, ranges: Mapping[int, range]) -> bool:
        if typo.proof:
            # A corrected text need not be a valid filter.
            with suppress(FilterError, ClientError):
                return self._any_record(ranges, compile_node(parse(typo.proof), self.decoder, self._now_ms)) is not None
        return False

    def _check_filter(self, typo: Typo | None, ranges: Mapping[int, range], *, has_matches: bool) -> None:
        """Raise :class:`FilterError` for the first suspected mistake."""
        _check_transactions(self._node)
        if typo is not None and (typo.is_likely or self._may_mean_field(ranges)):
            raise typo.error
        self.check_fields(ranges, has_matches=has_matches)

    def check_fields(self, ranges: Mapping[int, range], *, has_matches: bool) -> None:
        """Raise :class:`FilterError` if a field in the filter does not fit the latest records."""
        if not any(map(needs_evidence, comparisons(self._node))):
            return
        latest = self._latest_records(ranges)
        paths = [path for comparison in comparisons(self._node) for path in paths_in(comparison.field)]
        for side in PARTS:
            if not has_matches and any(path.root == side and not path.steps[0].isdigit() for path in paths):
                self._check_decodable(latest, side)
        Evidence(self.decoder, latest, partial(self._any_record, ranges), self._now_ms).check(self._node)

    def _latest_records(self, ranges: Mapping[int, range]) -> list[ListedRecord]:
        filled = [(partition, offsets) for partition, offsets in ranges.items() if offsets]
        return latest_records(self.logs, dict(filled[:PARTITIONS_SAMPLED]), OFFSETS_SAMPLED)

    def _may_mean_field(self, ranges: Mapping[int, range]) -> bool:
        """Whether text such as ``level=error`` could be a query. Among plain text records, it can only be a text search."""
        return mentions_field(self._where) or any(map(self._has_fields, self._latest_records(ranges)))

    def _has_fields(self, record: ListedRecord) -> bool:
        if any(name in self._where for name, _ in record.headers):
            return True
        if record.value is not None and _data(record, "value", self.decoder) is None:
            return True  # Binary data may have fields too.
        return any(isinstance(_data(record, side, self.decoder), dict | list) for side in PARTS)

    def _check_decodable(self, latest: list[ListedRecord], side: Side) -> None:
        decoded = [content for record in latest if (content := self.decoder.decode(record, side))]
        # Records with a schema id have already been checked one by one.
        if decoded and all(content.is_opaque and not content.problem for content in decoded):
            text = translatable("The fields of {field} cannot be searched, because {topic} has binary data without a schema ID.")
            raise FilterError(text.format(field=side, topic=self.logs.topic))

    def _any_record(self, ranges: Mapping[int, range], wanted: Filter) -> ListedRecord | None:
        return next((record for record in Scan(self.logs, ranges, wanted) if record is not None and record.is_data), None)

    def _matches(self, scan: Scan, problems: dict[int, str]) -> Iterator[TopicRecord]:
        for record in scan:
            if record is None:
                continue
            if record.transaction_status is TransactionStatus.UNREADABLE:
                problems.setdefault(record.partition, record.problem)
            elif not record.is_data or record.transaction_status is TransactionStatus.ABORTED:
                continue
            elif self._filter and (reason := self._filter.problem(record)):
                self.undecodable = self.undecodable or _UNDECODABLE.format(
                    topic=record.topic, partition=record.partition, offset=record.offset, reason=reason
                )
                if self._filter.matches(record):
                    yield decoded_record(record, self.decoder)
            else:
                yield decoded_record(record, self.decoder)


def _check_transactions(node: Comparison | Junction, *, is_negated: bool = False) -> None:
    """Reject a filter that asks for records that are never returned."""
    if isinstance(node, Junction):
        for part in node.parts:
            _check_transactions(part, is_negated=is_negated != (node.kind == "none_of"))
    elif node.field == "transaction" and node.text in ("aborted", "undecided", "control") and not is_negated:
        text = translatable("Only committed records are searched, so transaction = {status} never matches. Use the Records tab instead.")
        raise FilterError(text.format(status=node.text))


def _data(record: ListedRecord, side: Side, decoder: Decoder) -> Any:
    decoded = decoder.decode(record, side)
    if decoded is None or decoded.is_hex:
        return None
    try:
        return decoded.text if decoded.choice.kind is FormatKind.TEXT else read_json(decoded.text, allow_nan=False)
    except JsonError:
        return decoded.text


def _shown(content: bytes | None, data: Any) -> str:
    text = f"0x{content[:_SHOWN_LENGTH].hex()}" if content and data is None else json_beginning(data, _SHOWN_LENGTH + 1)
    return text if len(text) <= _SHOWN_LENGTH else f"{text[:_SHOWN_LENGTH]}…"
