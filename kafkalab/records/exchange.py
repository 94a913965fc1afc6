"""The cluster methods with which a test sends records and waits for records, without a Kafka client of its own.

The filter and format modules are imported on first use, to keep the cluster's startup fast.
"""

import threading
import time
import warnings
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any, Final

from kafkalab.analysis.applications.inputs import applications_between, topics_read
from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.analysis.dead_letters import dead_letter_of
from kafkalab.client.errors import Cancelled, ClientError, TimedOut
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import FilterWarning, HostError, InvalidArgument
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.cluster.queries.applications import status_sentence
from kafkalab.common.missing_parts import explain_missing
from kafkalab.common.texts import counted, edited, one_line, translatable

if TYPE_CHECKING:
    from kafkalab.analysis.schema_ids import Part
    from kafkalab.analysis.telemetry.applications import ApplicationSummary
    from kafkalab.analysis.telemetry.findings import Finding
    from kafkalab.cluster.admin import AdminClient
    from kafkalab.cluster.options import RecordOptions
    from kafkalab.records.finding import Counted, FieldRows, Matches, MatchReader, TopicRecord
    from kafkalab.records.formats import RegistryAddress
    from kafkalab.records.table.results import FieldCounts
    from kafkalab.records.writing.conventions import Conventions

TIMEOUT_S: Final = 30.0
POLL_S: Final = 0.05
FOUND_MAX: Final = 1_000
"""Without a limit, more matches than this are an error, so that a result is never cut short silently."""
VALUES_DEFAULT: Final = 100
FIELDS_MAX: Final = 100
LATEST_SHOWN: Final = 5
APPLICATIONS_SHOWN: Final = 10
WARNINGS_SHOWN: Final = 3


class RecordExchange(ClusterInterface):
    """A cluster mixin. Its requests are KafkaLab's own, so rules do not affect them and they are not captured."""

    _admin: AdminClient
    _closing: threading.Event
    _record: RecordOptions | None
    _input_topics: set[tuple[str, str]]
    """The topics that :meth:`produce` has written to, each with its id, so that a topic is forgotten once it is deleted."""

    def _registry_address(self) -> RegistryAddress | None:
        raise NotImplementedError

    def produce(
        self,
        topic: str,
        value: object,
        *,
        key: object = None,
        headers: Mapping[str, object] | Iterable[tuple[str, object]] | None = None,
        partition: int | None = None,
        timestamp_ms: int | None = None,
        key_format: str = "auto",
        value_format: str = "auto",
        partitioner: str | None = None,
        timeout: float = TIMEOUT_S,
    ) -> "TopicRecord":
        """Write a record to an existing topic in the same way as the topic's producers, and return it as it was stored.

        :param value: bytes are sent unchanged, and None is a tombstone. Anything else is encoded with the topic's schema, or like the
            topic's latest records. By default, a string is sent as UTF-8 and other data as JSON. The same applies to ``key``.
        :param value_format: ``auto``, ``text``, ``json``, ``int16``, ``int32``, ``int64``, ``hex``, ``messagepack`` or
            ``registry:SUBJECT``. The same applies to ``key_format``.
        :param partitioner: the key's hash function, such as ``murmur2`` or ``crc32``. By default, that of the topic's producers.
        :raises HostError: if the data does not fit the format, or the record is not acknowledged. Its ``may_have_written`` is True if the
            record may be in the topic nevertheless.
        """
        from kafkalab.analysis.findings.partitioners import hash_named
        from kafkalab.records.finding import decoded_record, decoder_for
        from kafkalab.records.record import ListedRecord
        from kafkalab.records.writing.conventions import KeyPlacement
        from kafkalab.records.writing.encoding import encode_headers
        from kafkalab.records.writing.outcome import reporting_outcome
        from kafkalab.records.writing.producer import NewRecord, Producer

        check_types(InvalidArgument, str, topic=topic, key_format=key_format, value_format=value_format)
        check_types(InvalidArgument, str | None, partitioner=partitioner)
        check_types(InvalidArgument, int | None, partition=partition, timestamp_ms=timestamp_ms)
        check_types(InvalidArgument, int | float, timeout=timeout)
        check_types(InvalidArgument, Iterable | None, headers=headers)
        if timestamp_ms is not None and not 0 <= timestamp_ms < 2**63:
            raise InvalidArgument(translatable("timestamp_ms must be a number of milliseconds since 1970."))
        with _as_invalid_argument():
            encoded_headers = encode_headers(headers or ())
            chosen = None if partitioner is None else KeyPlacement(hash_named(partitioner))
        registry, producer = self._registry_address(), Producer(topic, codec=0)
        with reporting_outcome(producer, 1), self._admin.task(translatable("Writing to {topic}").format(topic=topic), timeout) as client:
            metadata = producer.metadata(client)
            if partition is not None and not 0 <= partition < len(metadata.partitions):
                text = translatable("The topic {topic} has no partition {partition}. The highest partition number is {last}.")
                raise HostError(text.format(topic=topic, partition=partition, last=len(metadata.partitions) - 1))
            conventions = self._conventions(topic, registry, needs_hash=key is not None and partition is None and chosen is None)
            key_bytes = _encoded(key, "key", key_format, conventions, registry)
            value_bytes = _encoded(value, "value", value_format, conventions, registry)
            timestamp_ms = time.time_ns() // 1_000_000 if timestamp_ms is None else timestamp_ms
            producer.key_partitioner = (chosen or conventions.placement).partition_of
            producer.add([NewRecord(key_bytes, value_bytes, encoded_headers, partition, timestamp_ms)], metadata)
            producer.flush(client)
            self._input_topics.add((topic, self._topic_ids().get(topic, "")))
        if producer.last_append_time_ms is not None:
            timestamp_ms = producer.last_append_time_ms
        written = ListedRecord(topic, *producer.last_written, timestamp_ms, key_bytes, value_bytes, encoded_headers)
        return decoded_record(written, decoder_for(topic, registry))

    def find_records(
        self,
        topic: str,
        where: str = "",
        *,
        limit: int | None = None,
        last: int | None = None,
        timeout: float = TIMEOUT_S,
        strict: bool = False,
    ) -> list["TopicRecord"]:
        """Return the records that match a filter, oldest first. Records of aborted and open transactions are left out.

        Like a consumer, it reads only up to the high watermark.

        A suspected typo in the filter, or a record that it cannot test, causes a :class:`~kafkalab.FilterWarning`.

        :param where: a filter, such as ``key = o-7 and value.total > 100``. To search for text that looks like a comparison, quote it.
        :param limit: return only the first matches. Without a limit, more than 1,000 matches are an error.
        :param last: return only the last matches, instead of the first.
        :param timeout: how long to retry while a partition's leader does not respond.
        :param strict: raise :class:`HostError` instead of a warning.
        :raises HostError: if the filter is invalid, or the topic does not exist or cannot be read completely.
        """
        return _with_warnings_issued(*self._find_matches(topic, where, limit=limit, last=last, timeout=timeout, strict=strict))

    def find_fields(
        self,
        topic: str,
        fields: Sequence[str],
        where: str = "",
        *,
        limit: int | None = None,
        last: int | None = None,
        timeout: float = TIMEOUT_S,
        strict: bool = False,
    ) -> list[dict[str, Any]]:
        """Like :meth:`find_records`, but return a dictionary with some fields of each record.

        A field that a record does not have is left out. So is one that cannot be decoded, with a :class:`~kafkalab.FilterWarning`.

        :param fields: paths as in a filter, such as ``["key", "value.total", "headers.source"]``.
        """
        return _with_warnings_issued(*self._find_fields(topic, fields, where, limit=limit, last=last, timeout=timeout, strict=strict))

    def count_records(
        self,
        topic: str,
        by: str = "partition",
        where: str = "",
        *,
        limit: int = VALUES_DEFAULT,
        timeout: float = TIMEOUT_S,
        strict: bool = False,
    ) -> "FieldCounts":
        """Count the records that match a filter by a field. It reads the same records as :meth:`find_records`, however many there are.

        :param by: a path as in a filter, such as ``value.status``.
        :param limit: how many of the most frequent values to return.
        :raises HostError: if the field or the filter is invalid, or the topic does not exist or cannot be read completely.
        """
        return _with_warnings_issued(*self._count_matches(topic, by, where, limit=limit, timeout=timeout, strict=strict))

    def wait_for_records(
        self, topic: str, where: str = "", *, count: int = 1, timeout: float = TIMEOUT_S, strict: bool = False
    ) -> list["TopicRecord"]:
        """Wait until ``count`` records match a filter, and return them.

        Records that are already in the topic count too, and the topic need not exist yet.

        :param where: a filter, as for :meth:`find_records`.
        :param strict: raise :class:`HostError` instead of a :class:`~kafkalab.FilterWarning`.
        :raises HostError: on timeout. The message shows a suspected typo, what did arrive, and the status of the applications that read
            the input.
        """
        return _with_warnings_issued(*self._wait_for_matches(topic, where, count=count, timeout=timeout, strict=strict))

    def _find_matches(self, topic: str, where: str, *, limit: int | None, last: int | None, timeout: float, strict: bool) -> Matches:
        count = _wanted_count(limit, last)
        with self._finder(topic, where, timeout, strict=strict) as finder:
            matches = finder.first_matches(count or FOUND_MAX + 1, from_end=last is not None)
        _check_complete(len(matches.records), count)
        return matches

    def _find_fields(
        self, topic: str, fields: Sequence[str], where: str, *, limit: int | None, last: int | None, timeout: float, strict: bool
    ) -> FieldRows:
        check_types(InvalidArgument, list | tuple, fields=fields)
        for path in fields:
            check_types(InvalidArgument, str, field=path)
        if not 0 < len(fields) <= FIELDS_MAX:
            raise InvalidArgument(translatable("Name at least one field, and at most {count}.").format(count=FIELDS_MAX))
        count = _wanted_count(limit, last)
        with self._finder(topic, where, timeout, strict=strict) as finder:
            found = finder.first_fields(fields, count or FOUND_MAX + 1, from_end=last is not None)
        _check_complete(len(found.rows), count)
        return found

    def _count_matches(self, topic: str, by: str, where: str, *, limit: int, timeout: float, strict: bool) -> Counted:
        check_types(InvalidArgument, str, by=by)
        _check_count(limit=limit)
        with self._finder(topic, where, timeout, strict=strict) as finder:
            return finder.count_by(by, limit)

    def _wait_for_matches(self, topic: str, where: str, *, count: int, timeout: float, strict: bool) -> Matches:
        from kafkalab.records.finding import Matches

        _check_count(count=count)
        check_types(InvalidArgument, int | float, timeout=timeout)
        deadline = time.monotonic() + timeout
        found: list[TopicRecord] = []
        with self._finder(topic, where, retry_s=0, strict=strict) as finder:
            while True:
                problem = ""
                try:
                    for record in finder.new_matches():
                        found.append(record)
                        if len(found) == count:
                            break
                except Cancelled:
                    raise
                except ClientError as error:
                    problem = str(error.__cause__ or error) if isinstance(error, TimedOut) else str(error)
                if len(found) == count:
                    return Matches(found, finder.warnings(finder.stable, has_matches=True))
                remaining_s = deadline - time.monotonic()
                if not remaining_s > 0 or self._closing.wait(min(remaining_s, POLL_S)):
                    break
            # The message may end up in a recording, as the reason why a test failed.
            may_quote = self._record is None or self._record.has_contents
            condition = "" if not where.strip() else f" matching {where}" if may_quote else " matching the filter"
            lines = [
                f"Timed out after {timeout:g} s waiting for {counted(count, 'record', ',')} in {topic}{condition}. Found {len(found):,}."
            ]
            reasons = _filter_problems(finder, has_matches=bool(found)) if may_quote else [finder.undecodable]
            lines += filter(None, (problem, *reasons))
            lines += _arrivals(finder, may_quote=may_quote) if finder.stable else []
        raise HostError("\n".join(map(one_line, [*lines, *self._statuses(topic, where, may_quote=may_quote)])))

    @contextmanager
    def _finder(self, topic: str, where: str, retry_s: float, *, strict: bool = False) -> Iterator[MatchReader]:
        from kafkalab.records.finding import MatchReader

        check_types(InvalidArgument, str, topic=topic, where=where)
        check_types(InvalidArgument, bool, strict=strict)
        check_types(InvalidArgument, int | float, timeout=retry_s)
        with self._admin.session(translatable("Reading {topic}").format(topic=topic), retry_s) as client, _as_invalid_argument():
            yield MatchReader(client, topic, where, self._registry_address(), is_strict=strict)

    def _conventions(self, topic: str, registry: RegistryAddress | None, *, needs_hash: bool) -> Conventions:
        from kafkalab.analysis.findings.partitioners import likely_hashes
        from kafkalab.records.formats import FormatError
        from kafkalab.records.writing.conventions import RETRY_S, conventions_of

        hashes: list[str] = []
        if needs_hash:
            # If capture is off, the records are the only evidence.
            with suppress(HostError):
                hashes = likely_hashes(self.applications(), topic)
        try:
            with self._admin.open_client(RETRY_S) as client:
                return conventions_of(client, topic, registry, hashes)
        except FormatError as error:
            raise HostError(*error.args) from None

    def _topic_ids(self) -> dict[str, str]:
        return {name: topic.topic_id for name, topic in self.describe(sync=False).topics.items()}

    def _statuses(self, output: str, where: str, *, may_quote: bool) -> list[str]:
        try:
            summaries = self.applications()
        except HostError as error:
            return [str(error)]
        inputs = {topic for topic, _ in self._input_topics.intersection(self._topic_ids().items())} - {output}
        unread = sorted(inputs.difference(*map(topics_read, summaries)))
        lines = [f"No application has been seen reading {', '.join(unread)}."] if unread else []
        services = [summary for summary in summaries if summary.is_running or not is_tool_name(summary.label)]
        related = applications_between(services, inputs, output)
        related.sort(key=lambda summary: (summary.status == "ok", not _warnings(summary), not summary.dead_letter_topics))
        for summary in related[:APPLICATIONS_SHOWN]:
            lines.append(status_sentence(summary))
            lines += [_warning_line(summary, finding, may_quote=may_quote) for finding in _warnings(summary)[:WARNINGS_SHOWN]]
            lines += [self._dead_letters_line(topic, where, may_quote=may_quote) for topic in summary.dead_letter_topics if topic != output]
        return lines

    def _dead_letters_line(self, topic: str, where: str, *, may_quote: bool) -> str:
        line = f"  It has written dead letters to {topic}."
        if where.strip():
            with suppress(HostError, ClientError), self._finder(topic, where, retry_s=0) as finder:
                for record in finder.new_matches():
                    letter = dead_letter_of(topic, record.headers)
                    error = f": {letter.error}" if may_quote and letter is not None and letter.error else "."
                    return f"{line} {topic}-{record.partition} offset {record.offset} matches the filter{error}"
        return line


def _warnings(summary: ApplicationSummary) -> list[Finding]:
    return [finding for finding in summary.findings if finding.is_warning and not finding.is_resolved]


def _warning_line(summary: ApplicationSummary, finding: Finding, *, may_quote: bool) -> str:
    def labeled(value: str) -> str:
        is_name = value == summary.name or value.startswith(f"{summary.name} (")
        return summary.label + value.removeprefix(summary.name) if is_name else value

    # A finding's text can quote a record.
    text = edited(finding.text, labeled) if may_quote else f"{finding.title}."
    return f"  Warning [{finding.kind}]: {text}"


def _encoded(data: object, part: Part, format_name: str, conventions: Conventions, registry: RegistryAddress | None) -> bytes | None:
    from kafkalab.records.writing.encoding import SchemaMismatch, encode_content

    try:
        return encode_content(data, part, format_name, conventions, registry)
    except SchemaMismatch as error:
        reason = f"{str(error).removesuffix('.')}. To write without a schema, pass bytes or set {part}_format to text."
    except ValueError as error:
        reason = str(error)
    except ModuleNotFoundError as error:
        reason = explain_missing(error)
    raise InvalidArgument(f"Invalid {part} for {conventions.topic}: {reason}")


def _with_warnings_issued[T](result: T, messages: list[str]) -> T:
    """Issue the warnings of a search for the line that called the public method, and return its result."""
    for message in messages:
        warnings.warn(one_line(message), FilterWarning, stacklevel=3)
    return result


def _wanted_count(limit: int | None, last: int | None) -> int | None:
    if limit is not None and last is not None:
        raise InvalidArgument(translatable("Set either limit, for the first matches, or last."))
    _check_count(**{name: count for name, count in (("limit", limit), ("last", last)) if count is not None})
    return limit or last


def _check_complete(found: int, wanted: int | None) -> None:
    if wanted is None and found > FOUND_MAX:
        raise HostError(translatable("More than {count:,} records match. Narrow the filter, or set a limit.").format(count=FOUND_MAX))


def _filter_problems(finder: MatchReader, *, has_matches: bool) -> list[str]:
    """Return a search's warnings, or the error that replaces them."""
    try:
        return finder.warnings(finder.stable, has_matches=has_matches)
    except (ValueError, ClientError) as error:
        return [str(error)]


def _arrivals(finder: MatchReader, *, may_quote: bool) -> list[str]:
    """Describe the latest records in the topic, whether or not they match."""
    from kafkalab.records.finding import decoded_record
    from kafkalab.records.reading.scan import latest_records
    from kafkalab.records.record import TransactionStatus

    topic = finder.logs.topic
    lines = [f"{topic} has an open transaction. Its records, and any after them, count once it ends."] * finder.has_open_transaction
    if not any(finder.stable.values()):
        return lines or [f"{topic} is empty."]
    with suppress(ClientError):
        # Read twice as many offsets, because every second one may be a transaction marker.
        if latest := latest_records(finder.logs, finder.stable, 2 * LATEST_SHOWN)[-LATEST_SHOWN:]:
            lines.append(f"The latest records in {topic}:")
        for record in latest:
            shown = decoded_record(record, finder.decoder) if may_quote else f"{topic}-{record.partition} offset {record.offset}"
            lines.append(f"  {shown}{' (aborted)' if record.transaction_status is TransactionStatus.ABORTED else ''}")
    return lines


def _check_count(**counts: int) -> None:
    check_types(InvalidArgument, int, **counts)
    for name, count in counts.items():
        if count < 1:
            raise InvalidArgument(translatable("{name} must be at least 1.").format(name=name))


@contextmanager
def _as_invalid_argument() -> Iterator[None]:
    """Convert the errors of formats and filters, which are value errors unless a library is not installed."""
    try:
        yield
    except ValueError as error:
        raise InvalidArgument(*error.args) from None
    except ModuleNotFoundError as error:
        raise HostError(explain_missing(error)) from None
