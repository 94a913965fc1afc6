"""Counts the records that each application produces and consumes. The counts come from the ledger, so they are complete even if only a
sample of the requests is captured.
"""

import math
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Final

from kafkalab.analysis.applications.faults import Faults
from kafkalab.analysis.applications.progress import Mark, Received, Start
from kafkalab.analysis.applications.recovery import IDLE_MS_MIN, note_work
from kafkalab.analysis.applications.state import (
    STRETCHES_MAX,
    Application,
    ConnectionId,
    GroupSession,
    Progress,
    Reading,
    Source,
    Stretch,
    TrackedClient,
    Writing,
    add_names,
    entry,
    reading_of,
)
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.ledger.progress import MARKERS_MAX, Markers
from kafkalab.analysis.ledger.spans import without
from kafkalab.analysis.telemetry.ledger import PRODUCER_KINDS, LedgerLevel, ProducerCounts, is_lower_bound
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, Given, GroupOffset, LogPlace, NodeReport, Rejection, WrittenRuns
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, GroupOffsetKey
from kafkalab.engine.telemetry.view import LevelView

LOGS_MAX: Final = 20_000
_COUNTS: Final = ("acknowledged", "rejected", *PRODUCER_KINDS)


@dataclass(slots=True)
class _Log:
    """Tracks a partition's transaction markers, which occupy offsets but are not counted as records."""

    markers: Markers = field(default_factory=Markers)
    marker_count: int = 0
    first_written: float = math.inf
    written_ms: float = -math.inf
    after_idleness: float = math.inf
    """The first offset that was written after the last failure, if that was long after the cluster had recovered."""

    def knows_markers_from(self, offset: int) -> bool:
        return self.first_written <= offset and self.marker_count <= MARKERS_MAX


class RecordCounter:
    """Updates each application's record counts from broker reports and ledger totals.

    :param client_of: looks up the tracked client by application name, instance, client id and time.
    """

    def __init__(
        self, applications: dict[str, Application], client_of: Callable[[str, str, str, float], TrackedClient], faults: Faults
    ) -> None:
        self._faults = faults
        self._applications = applications
        self._client_of = client_of
        self._logs: dict[LogPlace, _Log] = {}
        self._totals: dict[str, dict[tuple[str, str], ProducerCounts]] = {}

    def records_between(self, reading: Reading, partition: int, start: int, end: int) -> int:
        """Return the number of offsets in a range, excluding the known transaction markers."""
        return self.records_in(LogPlace(reading.topic_id, reading.topic, partition), start, end)

    def records_in(self, place: LogPlace, start: int, end: int) -> int:
        """Like :meth:`records_between`, for any partition."""
        if end <= start:
            return 0
        log = self._logs.get(place)
        return end - start if log is None else log.markers.records(start, end)

    def take_reports(self, reports: Sequence[NodeReport]) -> None:
        reads: list[Given | GroupOffset] = []
        for report in reports:
            for place, offset in report.markers:
                log = self._log(place)
                log.markers.add(offset)
                log.marker_count += 1
            for written in report.written:
                self._on_written(written)
            failures: list[Attempt | Rejection] = [*report.rejections]
            failures += (attempt for attempt in report.attempts if attempt.fate in (BatchFate.ERROR, BatchFate.NO_ANSWER))
            for failure in failures:
                if not failure.client_id.startswith(OWN_CLIENT_PREFIXES):
                    self._client_of(failure.application, failure.instance, failure.client_id, failure.at_ms).instance.reach("sent")
            reads += (*report.group_offsets, *report.given, *report.given_internal)
        for fact in sorted(reads, key=attrgetter("order_ms")):
            if fact.client_id.startswith(OWN_CLIENT_PREFIXES):
                continue
            client = self._client_of(fact.application, fact.instance, fact.client_id, fact.at_ms)
            if isinstance(fact, Given):
                self._on_fetched(client, fact)
            else:
                _on_offset(client, fact)
                if fact.is_commit:
                    note_work(client.instance, "commit", fact.group, fact.connection[0], (fact.at_ms, fact.at_ms), self._faults)
        for report in reports:
            # These also show where a consumer waits that has received nothing.
            for started in report.started:
                _extend_stretch(self._client_of(started.application, started.instance, started.client_id, started.at_ms), started)
        if deleted := {topic_id for report in reports for topic_id in report.deleted_topics}:
            self._logs = {place: log for place, log in self._logs.items() if place.topic_id not in deleted}
        if any(report.has_gap for report in reports):
            running = (application for application in self._applications.values() if application.is_running)
            for application in running:
                for reading in application.open_readings:
                    reading.is_exact = False

    def take_totals(self, topic: str, level: LedgerLevel | None) -> None:
        """Update each application's record counts when a topic's ledger totals change.

        Adding deltas instead of copying the totals preserves the counts when the topic is deleted or the ledger is cleared.
        """
        before = self._totals.pop(topic, {})
        if level is None:
            return
        self._totals[topic] = {(row.application, row.client_id): row for row in level.applications}
        for key, row in self._totals[topic].items():
            previous = before.get(key, ProducerCounts(row.client_id))
            if row == previous or row.client_id.startswith(OWN_CLIENT_PREFIXES):
                continue
            application = self._applications.get(row.application)
            if application is None:
                continue
            writing = application.writing(topic)
            writing.counts.update({name: getattr(row, name) - getattr(previous, name) for name in _COUNTS})
            writing.is_exact &= not is_lower_bound("acknowledged", row.limits)
            application.is_changed = True
        for counts in level.groups:
            if counts.skipped:
                self._note_skipped(counts.group, topic, counts.skipped)

    def _note_skipped(self, group: str, topic: str, skipped: int) -> None:
        for application in self._applications.values():
            reading = application.readings.get((group, topic))
            if reading is not None and reading.skipped != skipped:
                reading.skipped = skipped
                application.is_changed = True

    def _log(self, place: LogPlace) -> _Log:
        return entry(self._logs, place, _Log, LOGS_MAX)

    def _has_failed_since(self, since_ms: float) -> bool:
        return any(failed_ms >= since_ms for failed_ms in self._faults.failures.values())

    def _on_written(self, written: WrittenRuns) -> None:
        log = self._log(written.place)
        log.first_written = min(log.first_written, written.runs[0])
        start_offset, _, first_ms = written.runs[:3]
        if self._has_failed_since(log.written_ms):
            log.after_idleness = start_offset if self._faults.calm_ms(first_ms) >= IDLE_MS_MIN else math.inf
        log.written_ms = max(log.written_ms, written.last_ms)
        if written.client_id.startswith(OWN_CLIENT_PREFIXES):
            return
        client = self._client_of(written.application, written.instance, written.client_id, written.last_ms)
        records = sum(written.runs[1::3]) - sum(written.runs[0::3])
        client.written += records
        client.is_producer = True
        client.acks = written.acks
        client.is_idempotent = written.is_idempotent
        add_names(client.written_topics, [written.place.topic])
        client.instance.reach("sent")
        client.instance.written_ms = max(client.instance.written_ms, written.last_ms)
        was_idle = written.first_age_ms is not None and self._faults.calm_ms(first_ms - written.first_age_ms) >= IDLE_MS_MIN
        span_ms = (first_ms, written.last_ms)
        note_work(client.instance, "write", written.place, written.connection[0], span_ms, self._faults, was_idle=was_idle)
        writing = client.instance.application.writing(written.place.topic)
        own = entry(client.instance.writings, written.place.topic, Writing)
        for each in (writing, own):
            each.by_partition[written.place.partition] += records
            each.last_ms = max(each.last_ms, written.last_ms)
        if written.acks:
            client.instance.reach("acknowledged")
            own.counts["acknowledged"] += records
        else:
            writing.counts["without_acks"] += records
            own.counts.update(without_acks=records, in_doubt=records)

    def _on_fetched(self, client: TrackedClient, given: Given) -> None:
        place = given.place
        log = self._log(place)
        ranges = list(without(given.start_offset, given.end_offset, () if given.is_vague else given.holes))
        records = sum(log.markers.records(start, end) for start, end in ranges)
        if given.share_group and client.latest_session(given.share_group) is None:
            client.session(given.share_group, given.at_ms)
        source = _source(client, given, records)
        _extend_stretch(client, given)
        reading = reading_of(source, (given.share_group,) if given.share_group else source.groups)
        reading.is_shared = bool(given.share_group)
        progress = _progress_in(reading, place, client)
        is_internal = place.topic in INTERNAL_TOPICS and not given.share_group
        # In an internal topic, the holes include the markers.
        knows_markers = is_internal or log.knows_markers_from(given.start_offset)
        if given.is_vague or (progress.polls.has_seen_transactions and not knows_markers):
            reading.is_exact = False
        if records:
            client.instance.reach("fetched")
            was_idle = given.start_offset >= log.after_idleness and not self._has_failed_since(log.written_ms)
            note_work(client.instance, "fetch", place, given.connection[0], (given.at_ms, given.last_ms), self._faults, was_idle=was_idle)
            session = client.session_at(reading.group, given.at_ms)
            # A monitor rereads an internal topic on purpose and need not commit it, so its records are only counted.
            if not is_internal:
                _take_records(progress, client, session, given, ranges[-1][1])
            progress.client = client
            progress.session = session
        progress.position = given.end_offset


def _source(client: TrackedClient, given: Given, records: int = 0) -> Source:
    opened_ms = given.at_ms - (given.order_ms - given.connection[2])
    return Source(client, given.place.topic, connection_id(given.connection), opened_ms, given.at_ms, records)


def _extend_stretch(client: TrackedClient, given: Given) -> None:
    if given.share_group or given.place.topic in INTERNAL_TOPICS or given.start_offset < 0:
        return
    stretches = client.instance.stretches
    if (stretch := stretches.get(given.place)) is not None:
        stretch.start_offset = min(stretch.start_offset, given.start_offset)
        stretch.end_offset = max(stretch.end_offset, given.end_offset)
    elif len(stretches) < STRETCHES_MAX:
        stretches[given.place] = Stretch(_source(client, given), given.start_offset, given.end_offset)


def _progress_in(reading: Reading, place: LogPlace, client: TrackedClient) -> Progress:
    """Return the application's read progress in a partition. The tracked offsets are reset if the topic was recreated."""
    if reading.topic_id not in (0, place.topic_id):
        reading.partitions.clear()
    reading.topic_id = place.topic_id
    return reading.progress(place.partition, client)


def _take_records(progress: Progress, client: TrackedClient, session: GroupSession | None, given: Given, records_end: int) -> None:
    before = progress.received
    is_repeat = False
    seek_ms = None
    if before is not None:
        is_same_reader = client.instance is progress.client.instance and not given.share_group
        is_repeat = is_same_reader and given.last_start_offset <= before.fetch_offset
        seek_ms = before.seek_ms if given.start_offset == progress.position else given.at_ms
    start = _start(progress, client, session, given)
    progress.received = Received(start, given.last_start_offset, records_end, given.last_ms, is_repeat, seek_ms)
    progress.trail.add_fetch(Mark(given.start_offset, given.at_ms))
    progress.trail.add_fetch(Mark(given.last_start_offset, given.last_ms))


def _start(progress: Progress, client: TrackedClient, session: GroupSession | None, given: Given) -> Start:
    """Return where the reader of a fetch started. Each run has its own start, as does a session that begins at another offset."""
    offset = given.start_offset
    before = progress.received
    ignores_commits = offset < (progress.commits.reported or 0)
    if before is None:
        return Start(offset, given.at_ms, ignores_commits=ignores_commits)
    previous = progress.client.instance
    if client.instance is previous and (session is progress.session or offset == progress.position):
        return before.start if offset >= before.start.offset else before.start._replace(offset=offset)
    # A partition that moves from one running member to another is not a restart.
    is_same_start = offset == before.start.offset and progress.session is not None and not progress.session.is_active
    has_crashed = previous.has_exited and progress.session is not None and not progress.session.has_left
    return Start(
        offset,
        given.at_ms,
        attempts=before.start.attempts + 1 if is_same_start else 1,
        has_earlier_range=True,
        crashed_after_ms=previous.last_ms - before.start.at_ms if has_crashed and offset < before.records_end else None,
        ignores_commits=ignores_commits,
    )


def follow_group_offsets(application: Application, view: LevelView, now_ms: float) -> None:
    """Take the committed offsets from the coordinators' gauges, because the brokers' reports omit the commits in transactions."""
    is_followed = application.is_running or any(client.transactional_id for client in application.clients())
    for reading in application.open_readings:
        if not (is_followed or reading.is_shared):
            continue
        for progress in reading.partitions.values():
            level = view.get(GroupOffsetKey(reading.group, reading.topic, progress.partition))
            if level is None or level.offset < 0:
                continue
            if progress.committed is None or level.offset > progress.committed:
                progress.client.instance.advanced_ms = now_ms
            progress.commits.offset = level.offset
            progress.commits.stored_ms = level.commit_ms


def _on_offset(client: TrackedClient, fact: GroupOffset) -> None:
    application = client.instance.application
    topic = fact.place.topic
    session = client.session(fact.group, fact.at_ms)
    add_names(session.topics, [topic])
    if fact.offset < 0 and not fact.is_commit and len(client.instance.missing_offsets) < STRETCHES_MAX:
        client.instance.missing_offsets.add((fact.group, fact.place))
    if fact.is_commit:
        client.instance.reach("committed")
        recount(application, topic)
    elif not session.has_joined and (fact.group, topic) not in application.readings:
        # An offset lookup does not prove that the client is a consumer, because monitoring tools also look up offsets.
        return
    progress = _progress_in(application.reading(fact.group, topic), fact.place, client)
    commits = progress.commits
    reported = -1 if commits.reported is None else commits.reported
    is_set_by_tool = fact.is_commit and not session.has_joined and client is not progress.client
    was_reset = is_set_by_tool or (not fact.is_commit and fact.offset < reported)
    if was_reset and progress.received is not None:
        # The consumer is expected to read its records again.
        progress.received = progress.received._replace(start=progress.received.start._replace(attempts=0))
    if fact.is_commit and fact.offset > reported:
        client.instance.advanced_ms = fact.at_ms
    if fact.is_commit and client is progress.client:
        commits.reports_by_reader += 1
        progress.note_commit(fact.offset, fact.at_ms)
    commits.reported = fact.offset if fact.offset >= 0 else None
    commits.offset = commits.reported


def connection_id(reported: tuple[int, int, float]) -> ConnectionId:
    """Convert the id of a connection in a broker's report to its id in the captured requests."""
    node_id, number, opened_ms = reported
    return node_id, opened_ms, number


def recount(application: Application, topic: str) -> None:
    """Count a topic's fetches under their groups, once the groups of all that were counted without one are known.

    The evidence can come late. For example, the group of a consumer that sets its own start offsets is unknown until its first commit.
    """
    ungrouped = application.readings.get((NO_GROUP, topic))
    if ungrouped is None or not all(len(groups := source.groups) == 1 and groups != (NO_GROUP,) for source in ungrouped.sources.values()):
        return
    if sum(source.records for source in ungrouped.sources.values()) != ungrouped.records:
        return
    del application.readings[NO_GROUP, topic]
    readings = {reading_of(source, source.groups) for source in ungrouped.sources.values()}
    for source in ungrouped.sources.values():
        source.client.fetched.get(NO_GROUP, Counter()).pop(topic, None)
    for reading in readings:
        reading.is_exact &= ungrouped.is_exact
    # The offsets are meaningless if they were mixed from several groups.
    if len(readings) == 1:
        (reading,) = readings
        for partition, progress in ungrouped.partitions.items():
            known = reading.partitions.get(partition, progress)
            if known is progress or known.position is None:
                progress.commits.offset = known.commits.offset
                progress.commits.reported = known.commits.reported
                reading.partitions[partition] = progress
    application.is_changed = True
