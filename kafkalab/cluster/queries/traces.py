"""Cluster methods that trace a value or a record across topics."""

import threading
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Protocol

from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.analysis.trace.results import RECORDS_DEFAULT, RECORDS_MAX, VALUE_LENGTH_MAX, Trace, TracedRecord, TraceSubject
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.queries.applications import ApplicationQueries
from kafkalab.cluster.queries.requests import CaptureRefused
from kafkalab.cluster.query import query
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.keys import Level, LevelKey

if TYPE_CHECKING:
    from kafkalab.engine.record.batch import Record


class RecordFinder(Protocol):
    """Searches and decodes records. :mod:`kafkalab.records` provides it."""

    def search(self, subject: TraceSubject, limit: int, cancel: threading.Event) -> Trace:
        """Search the topics once."""

    def lost(self, subject: TraceSubject, entry: LedgerEntry, records: Iterable[Record]) -> Iterable[TracedRecord]:
        """Return those of a ledger entry's lost records that contain the value."""


class TraceQueries(ApplicationQueries):
    """A cluster mixin that provides traces."""

    _lost_matches: tuple[object, tuple[TracedRecord, ...]] = (None, ())
    """The result of the last search for lost records, with its input. A live trace asks again every second."""

    @query()
    def trace(self, value: str, *, field: str = "", limit: int = RECORDS_DEFAULT) -> Trace:
        """Find the records in all topics that contain a value, with their writers and readers, in time order.

        :param value: a whole value in a key, a decoded value or a header, such as an order ID.
        :param field: match only in fields and headers of this name, or in ``key``.
        :param limit: the maximum number of records.
        :raises HostError: if the value is empty. A partition that cannot be read is listed in the result's ``problems``.
        """
        check_types(CaptureRefused, str | int, value=value)
        check_types(CaptureRefused, str, field=field)
        check_types(CaptureRefused, int, limit=limit)
        if not 0 < len(text := str(value).strip()) <= VALUE_LENGTH_MAX:
            raise CaptureRefused(translatable("Enter a value of 1 to {most:,} characters to trace.").format(most=VALUE_LENGTH_MAX))
        if not 0 < limit <= RECORDS_MAX:
            raise CaptureRefused(translatable("The limit must be from 1 to {most:,}.").format(most=RECORDS_MAX))
        return self._with_activity(self._record_finder().search(TraceSubject(text, field), limit, self._closing), limit)

    @query()
    def trace_record(self, topic: str, partition: int, offset: int) -> TracedRecord:
        """Return one record with its writer and readers.

        :raises HostError: if there is no such record.
        """
        check_types(CaptureRefused, str, topic=topic)
        check_types(CaptureRefused, int, partition=partition, offset=offset)
        position = Origin(topic, partition, offset)
        trace = self.trace_activity(self._record_finder().search(TraceSubject(record=position), RECORDS_DEFAULT, self._closing))
        if (record := next((record for record in trace.records if record.position == position), None)) is None:
            raise HostError(joined((translatable("No record was found at {position}.").format(position=position), *trace.problems), " "))
        return record

    @query()
    def trace_activity(self, trace: Trace) -> Trace:
        """Update the writers and readers of a trace's records, without searching the topics again."""
        check_types(CaptureRefused, Trace, trace=trace)
        return self._with_activity(trace, max(RECORDS_DEFAULT, len(trace.records)))

    def _record_finder(self) -> RecordFinder:
        raise NotImplementedError

    def _current_levels(self) -> Mapping[LevelKey, Level]:
        raise NotImplementedError

    def _with_activity(self, trace: Trace, limit: int) -> Trace:
        from kafkalab.analysis.ledger.passages import Passage
        from kafkalab.analysis.trace.activity import with_activity, with_lost_records
        from kafkalab.analysis.trace.resets import resets_in

        self.flush_telemetry()
        trace = with_lost_records(trace, self._lost_records(trace.subject), limit)
        partitions: dict[tuple[str, int], list[TracedRecord]] = {}
        for record in trace.records:
            partitions.setdefault((record.topic, record.partition), []).append(record)
        passages: list[Passage] = []
        for partition, own in partitions.items():
            passages += self._ledger.passages(*partition, [(record.offset, record.leader_epoch) for record in own])
        grouped = tuple(record for own in partitions.values() for record in own)
        return with_activity(trace._replace(records=grouped), self._current_levels(), passages, resets_in(self._events))

    def _lost_records(self, subject: TraceSubject) -> tuple[TracedRecord, ...]:
        """Search the captured requests, which hold the only copy of a lost record."""
        from kafkalab.analysis.requests.sent_records import whole_records_of

        if not (subject.value and self._ring.settings.of_clients and (losses := self._ledger.losses())):
            return ()
        asked, found = self._lost_matches
        if asked != (subject, losses):
            rows, finder = self.requests("Produce"), self._record_finder()
            found = tuple(record for entry in losses for record in finder.lost(subject, entry, whole_records_of(rows, entry)))
            self._lost_matches = (subject, losses), found
        return found
