"""Adds writers and readers to the records of a trace. It uses the ledger where there is one, and otherwise only the groups' offsets."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ledger.passages import RUN_MS_MAX, GroupPassage, Passage, Visit
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.analysis.telemetry.drops import DROPPED_RECORDS
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.analysis.trace.failures import with_failures, without_stale_failures
from kafkalab.analysis.trace.ordering import in_time_order
from kafkalab.analysis.trace.outcome import outcome_of
from kafkalab.analysis.trace.resets import Resets, is_skipped
from kafkalab.analysis.trace.results import OWN_WRITER, ReaderState, Trace, TracedException, TracedReader, TracedRecord
from kafkalab.analysis.trace.wording import SKIPPED_BY_RESET
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, GroupKey, GroupOffsetKey, TopicKey
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel
from kafkalab.engine.telemetry.view import LevelView

MESSAGE_LENGTH_MAX: Final = 120
_FORWARDING_KINDS: Final = ("dead-lettered", "sent-to-retry-topic")
"""The findings about single records that a trace shows through their dead letters."""


def with_lost_records(trace: Trace, lost: Iterable[TracedRecord], limit: int) -> Trace:
    """Add the matches that are no longer in the log, as far as the limit allows."""
    found = {(record.position, record.leader_epoch): record for record in (*lost, *trace.records)}
    return trace._replace(records=tuple(found.values())[-limit:], is_truncated=trace.is_truncated or len(found) > limit)


def with_activity(
    trace: Trace, levels: Mapping[LevelKey, Level], passages: Sequence[Passage] | None = None, resets: Resets | None = None
) -> Trace:
    """Return the trace with each record's writer and readers, in time order.

    :param passages: what the ledger knows about each record. Without a ledger, applications are unknown, and only groups are named.
    """
    groups = _Groups(LevelView(levels), resets or {}, names_applications=passages is not None)
    known = [Passage()] * len(trace.records) if passages is None else passages
    records = [groups.describe(record, passage) for record, passage in zip(trace.records, known, strict=True)]
    return trace._replace(records=tuple(with_failures(without_stale_failures(in_time_order(records)))))


class _Drop(NamedTuple):
    reason: str
    logged_ms: float


class _Groups:
    """The groups that read each topic, according to their coordinators."""

    def __init__(self, view: LevelView, resets: Resets, *, names_applications: bool) -> None:
        self._view = view
        self._resets = resets
        self._names_applications = names_applications
        self._applications: defaultdict[str, dict[str, set[str]]] = defaultdict(dict)
        """The applications of the members, keyed by topic and group."""
        self._in_flight: dict[tuple[str, str, int], InFlightLevel] = {}
        self._summaries = SummaryIndex(view.of(ApplicationKey).values())
        found = view.get(FindingsKey())
        findings = () if found is None else found.findings
        active = [finding for finding in findings if finding.is_warning and not finding.is_resolved]
        self._warnings = [finding for finding in active if finding.kind not in (*_FORWARDING_KINDS, DROPPED_RECORDS)]
        self._drops = {
            (drops.group, dropped.position): _Drop(drops.reason, dropped.logged_ms)
            for summary in self._summaries.by_key.values()
            for drops in summary.drops
            for dropped in drops.records
        }
        self._skips = [finding for finding in findings if finding.skipped is not None]
        for offset_key in view.of(GroupOffsetKey):
            self._applications[offset_key.topic].setdefault(offset_key.group_id, set())
        for key, group in view.of(GroupKey).items():
            for member in group.members:
                for topic in {topic for topic, _ in member.assignment}:
                    self._applications[topic].setdefault(key.group_id, set()).add(member.application)
        for share, level in sorted(view.of(InFlightKey).items(), key=lambda item: item[1].leader_epoch):
            self._in_flight[share.group_id, share.topic, share.partition] = level

    def describe(self, record: TracedRecord, passage: Passage) -> TracedRecord:
        written_ms = _written_ms(record, passage)
        writer = OWN_WRITER if passage.write.application.startswith(OWN_CLIENT_PREFIXES) else passage.write.application
        record = record._replace(writer=writer, written_ms=written_ms, is_lost=record.is_lost or passage.is_lost)
        readers = [self._with_status(record, reader) for reader in self._readers(record, passage)]
        return record._replace(readers=tuple(sorted(readers, key=lambda reader: (reader.name, reader.group))))

    def _readers(self, record: TracedRecord, passage: Passage) -> Iterator[TracedReader]:
        ungrouped = [visit for visit in passage.visits if not visit.group]
        for application in {visit.application for visit in ungrouped}:
            yield _visited(record, application, "", [visit for visit in ungrouped if visit.application == application])
        # The ledger follows only groups, so nothing else shows that a reader without one has passed a record.
        skippers = {each.application for each in self._skips if not each.group and self._lists(each, record)}
        if record.transaction != "aborted":
            for application in skippers - {visit.application for visit in passage.visits}:
                yield TracedReader(application, "", "skipped")
        for group in {*self._applications[record.topic], *passage.groups}:
            known = passage.groups.get(group, GroupPassage("", False if passage.is_observed else None, False, -1))
            visits = [visit for visit in passage.visits if visit.group == group]
            reader = _visited(record, self._application(record.topic, group, known), group, visits)
            if record.is_lost or record.transaction == "aborted":
                # Offsets say nothing about such a record, so list only those who received it.
                if reader.fetch_count:
                    yield reader._replace(committed_ms=None)
                continue
            has_fetched = bool(reader.fetch_count) or known.has_fetched
            if not has_fetched and any(reader.application in ("", visit.application) for visit in ungrouped):
                has_fetched = None
            state = self._state(record, group, known._replace(has_fetched=has_fetched))
            reader = reader._replace(state=state, fetch_count=reader.fetch_count or int(bool(has_fetched)))
            reader = reader._replace(drop_reason=self._drop_reason(record, group, visits))
            yield self._with_resets(record, reader, visits) if state == "committed" else reader._replace(committed_ms=None)

    def _drop_reason(self, record: TracedRecord, group: str, visits: Sequence[Visit]) -> str:
        drop = self._drops.get((group, RecordPosition(record.topic, record.partition, record.offset)))
        if drop is None:
            return ""
        # An earlier line was about another record at this position, or about an attempt before the application was reset.
        times = (record.written_ms, *(visit.at_ms for visit in visits if not visit.is_commit))
        is_earlier = any(at_ms is not None and drop.logged_ms < at_ms - RUN_MS_MAX for at_ms in times)
        return "" if is_earlier else drop.reason

    def _with_resets(self, record: TracedRecord, reader: TracedReader, visits: Sequence[Visit]) -> TracedReader:
        """Keep a reset from passing for the reader's own commit."""
        resets = self._resets.get(GroupOffsetKey(reader.group, record.topic, record.partition))
        if not resets:
            return reader
        readers = {reader.application, *(visit.application for visit in visits if not visit.is_commit)} - {""}
        group = self._view.get(GroupKey(reader.group))
        if is_skipped(record.offset, resets, visits, readers, had_members=group is not None and group.generation > 0):
            return reader._replace(committed_ms=None, skip_reason=SKIPPED_BY_RESET)
        committer = next((visit.application for visit in reversed(visits) if visit.is_commit), "")
        return reader if committer in readers else reader._replace(committed_ms=None)

    def _application(self, topic: str, group: str, known: GroupPassage) -> str:
        if not self._names_applications:
            return ""
        members = self._applications[topic].get(group, set())
        return next(iter(members)) if len(members) == 1 and not known.has_fetched else known.application

    def _state(self, record: TracedRecord, group: str, known: GroupPassage) -> ReaderState:
        offset, place = record.offset, (group, record.topic, record.partition)
        level, share = self._view.get(GroupOffsetKey(*place)), self._in_flight.get(place)
        outcome = outcome_of(offset, known.committed_offset if level is None else level.offset, share)
        if outcome == "archived":
            return "archived"
        has_passed = known.has_passed if share is None else offset < share.start_offset
        if has_passed and known.has_fetched is False:
            return "skipped"
        if outcome == "committed":
            return "committed"
        return "uncommitted" if known.has_fetched is None else "fetched" if known.has_fetched else "not-fetched"

    def _with_status(self, record: TracedRecord, reader: TracedReader) -> TracedReader:
        summary = self._summaries.by_key.get(self._summaries.key_of(reader.application, reader.group))
        warning = next((finding.title for finding in self._warnings if _concerns(finding, record, reader)), "")
        reason = reader.skip_reason or next((finding.title for finding in self._skips if self._has_skipped(finding, record, reader)), "")
        status = summary.status if summary is not None and summary.is_certain else None
        exception = None if summary is None else _exception_at(record, reader, summary)
        return reader._replace(status=status, warning=warning, skip_reason=reason, exception=exception)

    def _has_skipped(self, finding: Finding, record: TracedRecord, reader: TracedReader) -> bool:
        is_same_reader = finding.group == reader.group and (bool(reader.group) or finding.application == reader.application)
        return is_same_reader and self._lists(finding, record)

    def _lists(self, finding: Finding, record: TracedRecord) -> bool:
        """Whether a record is among a finding's skipped records."""
        if finding.skipped is None or finding.topic != record.topic or record.is_lost:
            return False
        topic = self._view.get(TopicKey(record.topic))
        is_same_topic = topic is None or topic.topic_id == finding.skipped.topic_id
        return is_same_topic and any(each.holds(record.partition, record.offset) for each in finding.skipped.ranges)


def _exception_at(record: TracedRecord, reader: TracedReader, summary: ApplicationSummary) -> TracedException | None:
    if record.is_lost or reader.state in ("not-fetched", "skipped"):
        return None
    position = RecordPosition(record.topic, record.partition, record.offset)
    proven_first = sorted(summary.exceptions, key=lambda each: position not in each.proven_records)
    for exception in proven_first:
        # An earlier exception was about another record at this position, for example in a topic that has been recreated.
        is_earlier = record.written_ms is not None and exception.last_ms < record.written_ms - RUN_MS_MAX
        if position in exception.records and not is_earlier:
            latest = exception.latest
            message = latest.message.partition("\n")[0][:MESSAGE_LENGTH_MAX] if exception.record == position else ""
            location = "" if latest.location is None else str(latest.location)
            return TracedException(latest.type, message, location, is_record_proven=position in exception.proven_records)
    return None


def _concerns(finding: Finding, record: TracedRecord, reader: TracedReader) -> bool:
    if not reader.application or (finding.application, finding.topic) != (reader.application, record.topic):
        return False
    if finding.group and finding.group != reader.group:
        return False
    if finding.offset >= 0:
        return (finding.partition, finding.offset) == (record.partition, record.offset)
    if finding.candidates:
        return any(offsets.holds(RecordPosition(record.topic, record.partition, record.offset)) for offsets in finding.candidates)
    return reader.fetched_ms is not None and reader.fetched_ms >= finding.first_ms


def _written_ms(record: TracedRecord, passage: Passage) -> float | None:
    at_ms = passage.write.at_ms
    # If the record was fetched earlier, the time is that of an idempotent retry.
    if at_ms is None or any(
        visit.at_ms is not None and visit.at_ms < at_ms - RUN_MS_MAX for visit in passage.visits if not visit.is_commit
    ):
        return None
    # The time is that of the first record in a range, so the record's own timestamp can be closer.
    return record.timestamp_ms if at_ms < record.timestamp_ms <= passage.write.until_ms else at_ms


def _visited(record: TracedRecord, application: str, group: str, visits: Sequence[Visit]) -> TracedReader:
    """Describe a reader from its fetches and commits. A time that is known only roughly is never put before the step that it follows."""
    fetches = [visit for visit in visits if not visit.is_commit]
    fetched_ms = _not_before(fetches[0].at_ms if fetches else None, record.written_ms)
    # If the group was moved back, only its latest commit of the record is in effect.
    committed_ms = _not_before(next((visit.at_ms for visit in reversed(visits) if visit.is_commit), None), fetched_ms)
    return TracedReader(fetches[-1].application if fetches else application, group, "fetched", fetched_ms, committed_ms, len(fetches))


def _not_before(at_ms: float | None, earlier_ms: float | None) -> float | None:
    return at_ms if at_ms is None or earlier_ms is None else max(at_ms, earlier_ms)
