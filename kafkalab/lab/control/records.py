"""The HTTP forms of ``produce``, ``find_records``, ``find_fields``, ``count_records``, ``wait_for_records`` and ``stores``.

Records have the same fields as in an exported file: text stays text, and binary data is Base64 with an ``encoding`` field. Keys and values
pass through as raw JSON, so that their numbers keep every digit.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from difflib import get_close_matches
from typing import TYPE_CHECKING, Annotated, Any, Final, Literal, NamedTuple

import msgspec
from msgspec import UNSET, Meta, Raw, UnsetType

from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.cluster.query import query
from kafkalab.common.listing import Listing
from kafkalab.common.texts import joined, one_line
from kafkalab.lab.control.guesses import SIMILARITY_MIN
from kafkalab.records.exact_json import JsonError, read_json, write_json
from kafkalab.records.exchange import FOUND_MAX, TIMEOUT_S, VALUES_DEFAULT
from kafkalab.records.search.syntax import split_fields
from kafkalab.records.streams.query import ENTRIES_DEFAULT, StoreQueries
from kafkalab.records.streams.results import Store
from kafkalab.records.table.results import FieldCounts

if TYPE_CHECKING:
    from kafkalab.records.finding import Matches, TopicRecord

Encoding = Literal["text", "base64", "hex"]
Count = Annotated[int, Meta(ge=1, le=FOUND_MAX)]
Switch = Annotated[bool, Meta()]
"""A flag that ``ctl`` takes only as ``NAME=true``. A plain ``bool`` is also set by its bare name, which here is a topic or search text."""
TOPIC_COMPARED_MAX: Final = 250
_NULL: Final = Raw(b"null")


class JsonHeader(NamedTuple):
    """A record header."""

    key: str
    value: str | None
    key_encoding: Literal["text", "base64"] = "text"
    value_encoding: Literal["text", "base64"] = "text"


class JsonRecord(NamedTuple):
    """A record. `key` and `value` are the stored bytes, as text or Base64. The decoded forms are JSON data or text, or null if the bytes
    are null or in an unknown binary format.
    """

    topic: str
    partition: int
    offset: int
    timestamp_ms: int
    key: str | None
    value: str | None
    headers: list[JsonHeader]
    key_decoded: Raw
    value_decoded: Raw
    key_encoding: Literal["text", "base64"] = "text"
    value_encoding: Literal["text", "base64"] = "text"

    def __str__(self) -> str:
        key, value = _shown(self.key, self.key_encoding, self.key_decoded), _shown(self.value, self.value_encoding, self.value_decoded)
        headers = "".join(f", header {header.key}={_shown(header.value, header.value_encoding)}" for header in self.headers)
        return one_line(f"{self.topic}-{self.partition} offset {self.offset}: key {key}, value {value}{headers}")


class JsonMatches(NamedTuple):
    """The records that match a filter. `warnings` has the suspected typos in the filter, and a record that it could not test."""

    records: list[JsonRecord]
    warnings: list[str]


class JsonFields(NamedTuple):
    """Some fields of the records that match a filter. A record's object lacks the fields that are missing or cannot be decoded."""

    fields: list[str]
    records: list[dict[str, Raw]]
    warnings: list[str]


class JsonValueCount(NamedTuple):
    """A value and the number of records that have it, which is a lower bound unless `is_exact`. If `is_cut`, only its start is given."""

    value: Raw
    records: int
    is_exact: bool
    is_cut: bool


class JsonCounts(NamedTuple):
    """Records counted by a field. `values` has the most frequent of the `distinct` values. Unless `is_exact`, there were too many values to
    keep, and `distinct` is a lower bound.
    """

    field: str
    records: int
    values: list[JsonValueCount]
    distinct: int
    missing: int
    null: int
    undecodable: int
    is_exact: bool
    warnings: list[str]


class RecordRoutes:
    _records: StoreQueries

    @query(read_only=False)
    def produce(
        self,
        topic: str,
        value: Raw | UnsetType = UNSET,
        *,
        key: Raw | UnsetType = UNSET,
        headers: Raw | UnsetType = UNSET,
        tombstone: bool = False,
        partition: int | None = None,
        timestamp_ms: int | None = None,
        key_encoding: Encoding = "text",
        value_encoding: Encoding = "text",
        key_format: str = "auto",
        value_format: str = "auto",
        partitioner: str | None = None,
        timeout: float = TIMEOUT_S,
    ) -> JsonRecord:
        """Write a record to an existing topic, with the topic's schema and partitioner. Fault rules do not affect the write.

        :param value: a string or any other JSON. It is encoded with the topic's schema or format, or else sent as written. Null is a
            tombstone.
        :param key: like the value.
        :param headers: a JSON object, or a list of objects with `key`, `value` and optionally `value_encoding`.
        :param tombstone: write a null value.
        :param key_encoding: like `value_encoding`.
        :param value_encoding: `base64` or `hex` if the value is a string that holds bytes, which are sent unchanged.
        :param key_format: like `value_format`.
        :param value_format: `auto`, `text`, `json`, `int16`, `int32`, `int64`, `hex`, `messagepack` or `registry:SUBJECT`.
        :param partitioner: the key's hash function, such as `murmur2` or `crc32`. The default is the one that the topic's producers use.
        """
        from kafkalab.records.files.fields import headers_of

        if value is UNSET and not tombstone:
            raise InvalidArgument("produce needs a value, or tombstone to write a null value.")
        try:
            contents = _content(key, key_encoding), _content(value, value_encoding)
            given_headers = headers_of(read_json(_text(headers)))
        except ValueError as error:
            raise InvalidArgument(str(error)) from None
        if tombstone and contents[1] is not None:
            raise InvalidArgument("A tombstone has no value. Remove one of the two arguments.")
        with _suggesting_topic(self._records, topic):
            record = self._records.produce(
                topic,
                contents[1],
                key=contents[0],
                headers=given_headers,
                partition=partition,
                timestamp_ms=timestamp_ms,
                key_format=key_format,
                value_format=value_format,
                partitioner=partitioner,
                timeout=timeout,
            )
        return _json_record(record)

    @query()
    def find_records(
        self,
        topic: str,
        where: str = "",
        *,
        limit: Count | None = None,
        last: Count | None = None,
        timeout: float = TIMEOUT_S,
        strict: Switch = False,
        with_warnings: Switch = False,
    ) -> list[JsonRecord] | JsonMatches:
        """Return the records that match a filter, oldest first. Records of aborted and open transactions are left out.

        Like a consumer, it reads only up to the high watermark. A record written with acks=1 stays invisible while too few replicas are
        in sync. A notice names such offsets.

        :param where: a filter, such as `key = o-7 and value.total > 100`.
        :param limit: return only the first matches, at most 1,000. Without a limit, more matches are an error.
        :param last: return only the last matches, at most 1,000.
        :param strict: if `true`, a suspected typo in the filter is an error instead of a warning.
        :param with_warnings: if `true`, return an object with `records` and `warnings` instead of a list.
        """
        with _suggesting_topic(self._records, topic):
            matches = self._records._find_matches(topic, where, limit=limit, last=last, timeout=timeout, strict=strict)
        return _json_matches(matches, with_warnings=with_warnings)

    @query()
    def find_fields(
        self,
        topic: str,
        fields: str,
        where: str = "",
        *,
        limit: Count | None = None,
        last: Count | None = None,
        timeout: float = TIMEOUT_S,
        strict: Switch = False,
    ) -> JsonFields:
        """Return some fields of the records that match a filter, oldest first.

        :param fields: paths as in a filter, separated by commas, such as `key,value.total,headers.source`.
        :param where: a filter, such as `key = o-7 and value.total > 100`.
        :param limit: return only the first matches, at most 1,000. Without a limit, more matches are an error.
        :param last: return only the last matches, at most 1,000.
        :param strict: if `true`, a suspected typo or an undecodable record is an error instead of a warning.
        """
        paths = split_fields(fields)
        with _suggesting_topic(self._records, topic):
            rows, warnings = self._records._find_fields(topic, paths, where, limit=limit, last=last, timeout=timeout, strict=strict)
        return JsonFields(paths, [{path: _raw(data) for path, data in row.items()} for row in rows], list(map(one_line, warnings)))

    @query()
    def count_records(
        self,
        topic: str,
        by: str = "partition",
        where: str = "",
        *,
        limit: Count = VALUES_DEFAULT,
        timeout: float = TIMEOUT_S,
        strict: Switch = False,
    ) -> JsonCounts:
        """Count a topic's records by a field. Records of aborted and open transactions are left out.

        :param by: a path as in a filter, such as `value.status`.
        :param where: a filter, such as `key = o-7 and value.total > 100`.
        :param limit: how many of the most frequent values to return, at most 1,000.
        :param strict: if `true`, a suspected typo is an error instead of a warning.
        """
        with _suggesting_topic(self._records, topic):
            counts, warnings = self._records._count_matches(topic, by, where, limit=limit, timeout=timeout, strict=strict)
        return _json_counts(counts, warnings)

    @query()
    def wait_for_records(
        self,
        topic: str,
        where: str = "",
        *,
        count: Count = 1,
        timeout: float = TIMEOUT_S,
        strict: Switch = False,
        with_warnings: Switch = False,
    ) -> list[JsonRecord] | JsonMatches:
        """Wait until a number of records match a filter, and return them. Earlier records count too. After a timeout, the message shows
        what did arrive, and the status of the applications that read the input.

        :param where: a filter, such as `key = o-7 and value.total > 100`.
        :param count: at most 1,000. To check more records, use the ledger or `kafkalab export`.
        :param strict: if `true`, a suspected typo in the filter is an error instead of a warning.
        :param with_warnings: if `true`, return an object with `records` and `warnings` instead of a list.
        """
        matches = self._records._wait_for_matches(topic, where, count=count, timeout=timeout, strict=strict)
        return _json_matches(matches, with_warnings=with_warnings)

    @query()
    def stores(
        self,
        application_id: str,
        *,
        store: str = "",
        key: str = "",
        window_size_ms: int | None = None,
        limit: Count = ENTRIES_DEFAULT,
        timeout: float = TIMEOUT_S,
    ) -> list[Store]:
        """Read the state stores of a Kafka Streams application from their changelogs, and say what each is waiting for.

        :param store: the name of one store. By default, all are read.
        :param key: text that the keys must contain.
        :param window_size_ms: the size to assume for windows whose size is not known.
        :param limit: how many of each store's latest entries to return.
        """
        return self._records.stores(application_id, store=store, key=key, window_size_ms=window_size_ms, limit=limit, timeout=timeout)


@contextmanager
def _suggesting_topic(cluster: StoreQueries, topic: str) -> Iterator[None]:
    """If the topic does not exist, add a similar name to the error."""
    try:
        yield
    except InvalidArgument:
        raise
    except HostError as error:
        topics = cluster.describe(sync=False).topics
        if topic not in topics and (similar := get_close_matches(topic[:TOPIC_COMPARED_MAX], topics, 1, SIMILARITY_MIN)):
            error.args = (joined((error, f"Did you mean {similar[0]}?"), " "),)
        raise


def _json_matches(matches: Matches, *, with_warnings: bool) -> list[JsonRecord] | JsonMatches:
    records = list(map(_json_record, matches.records))
    warnings = list(map(one_line, matches.warnings))
    return JsonMatches(records, warnings) if with_warnings else Listing(records, notice=" ".join(warnings))


def _json_counts(counts: FieldCounts, warnings: list[str]) -> JsonCounts:
    values = [JsonValueCount(_raw(entry.value), entry.records, entry.is_exact, entry.is_cut) for entry in counts.values]
    absent = counts.missing, counts.null, counts.undecodable
    return JsonCounts(counts.field, counts.records, values, counts.distinct, *absent, counts.is_exact, list(map(one_line, warnings)))


def _text(raw: Raw | UnsetType) -> str:
    return "null" if raw is UNSET else bytes(raw).decode()


def _content(raw: Raw | UnsetType, encoding: Encoding) -> str | bytes | None:
    from kafkalab.records.files.fields import content_of
    from kafkalab.records.formats.plain import TEXT
    from kafkalab.records.writing.encoding import JsonText

    text = _text(raw)
    if text == "null":
        return None
    data = msgspec.json.decode(text, type=str) if text.startswith('"') else JsonText(text)
    return data if encoding == "text" else content_of(str(data), encoding, TEXT)


def _json_record(record: TopicRecord) -> JsonRecord:
    from kafkalab.records.files.exporting import row_of_new
    from kafkalab.records.writing.producer import NewRecord

    row = row_of_new(NewRecord(record.key, record.value, record.headers), {})
    row["headers"] = [JsonHeader(**header) for header in row["headers"]]
    place = record.topic, record.partition, record.offset, record.timestamp_ms
    return JsonRecord(*place, **row, key_decoded=_raw(record.key_decoded), value_decoded=_raw(record.value_decoded))


def _raw(data: Any) -> Raw:
    text = write_json(data, compact=True)
    try:
        read_json(text, allow_nan=False)
    except JsonError:
        text = write_json(text)  # NaN is not valid JSON, so data that has one is given as text.
    # JSON in a record may contain an unpaired surrogate, which becomes an escape sequence again.
    return Raw(text.encode(errors="backslashreplace"))


def _shown(content: str | None, encoding: str, decoded: Raw = _NULL) -> str:
    if content is None or encoding == "text":
        return "null" if content is None else content or '""'
    return f"base64:{content}" if decoded == _NULL else bytes(decoded).decode()
