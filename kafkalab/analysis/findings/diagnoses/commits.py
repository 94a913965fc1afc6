"""Diagnoses problems with offset commits."""

import math
import re
from collections import deque
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from kafkalab.analysis.applications.state import Instance, Reading
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.libraries import BASED_ON_LIBRDKAFKA, FETCH_WHEN_POLLED, KAFKA_GO
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.partitions import PartitionFacts
from kafkalab.analysis.telemetry.evidence import OffsetRange
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.events import Event, GroupStateChanged, OffsetsReset, TopicDeleted
from kafkalab.engine.telemetry.frameworks import connector_of

_COMMITS: Final = apis_with(ApiRole.COMMIT)
_CONSOLE_GROUP: Final = re.compile(r"console-consumer-\d+")
"""The group that kafka-console-consumer.sh generates for a single run, in which it deliberately does not commit."""
_MAY_BE_BLOCKED: Final = translatable(
    "Its handler may be blocked at offset {offset} of {partition}. Rule that out first, because auto-commit would skip the record."
)
_MAY_BE_BLOCKED_LATER: Final = translatable(
    "Its handler may be blocked at or after offset {offset} of {partition}. Rule that out first, because auto-commit would skip the record."
)
REQUEST_LATE_MS: Final = 2_000
"""How much later than an event the captured request that caused it can be read."""
EVENT_EARLY_MS: Final = 1.0
"""The tolerance for comparing event times with request times. Event times are rounded down to whole milliseconds, and a consumer can leave
its group within a millisecond of its last request.
"""


class _FirstFetch(NamedTuple):
    at_ms: float
    topic: str
    request: RequestId
    instance: Instance


class NeverCommits(ClientDiagnosis):
    """Detects a consumer that is receiving records while its group commits no offsets."""

    kind = "never-commits"
    lesson = "offsets"
    assumes_poll_loop = True
    title = translatable("Never commits")
    advice = translatable(
        "If its handler is neither blocked nor failing, commit offsets after processing (see {setting}). Unless the application commits "
        "later or stores its offsets elsewhere, records are reprocessed or skipped after a restart."
    )
    setting = "enable.auto.commit"
    severity = "hint"
    apis = (ApiKey.FETCH, *_COMMITS)
    includes_faulted_requests = True
    COMMITS_WITHIN_MS: Final = 15_000
    """How long a consumer may go without committing. The value is three times the usual auto-commit interval."""
    AUTO_COMMIT_MS: Final = 7_000
    """The usual auto-commit interval, plus a margin. A process that exits sooner may not have had a chance to commit."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._committing: Recent[str, None] = Recent()
        # Tracks when each client first received records, keyed by client and group.
        self._sent: Recent[tuple[Client, str], _FirstFetch] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.api_key in _COMMITS:
            self._committing.update(dict.fromkeys(row.groups))
            for client, group in [key for key in self.findings if key[1] in row.groups]:
                self.resolve(client, group)
        # Kafka Connect commits for a sink task, by default once a minute.
        elif not row.is_idle and not connector_of(row.client_id):
            for member in self.cluster.members.of_client(seen.client, seen.at_ms - EVENT_EARLY_MS):
                # Assume that a Kafka Streams application commits its offsets, because Kafka Streams commits automatically every 30 s.
                commits = member.group in self._committing or self.cluster.is_streams_application(member.group)
                if not commits and (seen.client, member.group) not in self._sent and not _CONSOLE_GROUP.fullmatch(member.group):
                    for part in seen.partitions:
                        if part.record_count and part.topic in member.topics:
                            instance = self.cluster.applications.client_of(seen).instance
                            self._sent[seen.client, member.group] = _FirstFetch(seen.at_ms, part.topic, seen.id, instance)

    def review(self) -> None:
        for (client, group), sent in list(self._sent.items()):
            has_left = self._has_left(client, group, sent.instance)
            waited_ms = self.cluster.now_ms - sent.at_ms
            had_time = sent.instance.last_ms - sent.at_ms >= self.AUTO_COMMIT_MS
            could_commit = had_time and not self.cluster.excuses(client.application, self.AUTO_COMMIT_MS)
            is_overdue = waited_ms >= self.COMMITS_WITHIN_MS and not self.cluster.excuses(client.application, self.COMMITS_WITHIN_MS)
            has_exited = sent.instance.has_exited and (could_commit or is_overdue)
            has_ended = has_left or has_exited
            if has_ended or group in self._committing:
                del self._sent[client, group]
            if group in self._committing or not (has_ended or is_overdue):
                continue
            # A crash before the first auto-commit shows nothing about how the program commits.
            if sent.instance.has_failed and not had_time and not has_left:
                continue
            # A consumer that keeps failing on its first records has nothing to commit.
            reading = sent.instance.application.readings.get((group, sent.topic))
            if reading is not None and any(progress.is_retrying for progress in reading.partitions.values()):
                continue
            if has_left:
                text = translatable("{client} fetched records from {topic} but left group {group} without committing offsets.")
            elif has_exited:
                text = translatable("{client} fetched records from {topic} but exited without committing offsets for group {group}.")
            else:
                text = translatable("{client} fetched records from {topic} {span} ago, but group {group} has not committed since.")
            text = text.format(client=client, topic=sent.topic, group=group, span=seconds(waited_ms))
            record = (-1, -1)
            candidates: tuple[OffsetRange, ...] = ()
            if not has_ended and reading is not None and (held := self._blocked_records(client, reading)) is not None:
                is_one = held.end_offset - held.start_offset == 1
                record = (held.partition, held.start_offset if is_one else -1)
                candidates = () if is_one else (held,)
                blocked = _MAY_BE_BLOCKED if is_one else _MAY_BE_BLOCKED_LATER
                text = joined((text, blocked.format(partition=f"{sent.topic}-{held.partition}", offset=held.start_offset)), " ")
            self.report(
                client, text, subject=group, group=group, topic=sent.topic, proof=[sent.request], record=record, candidates=candidates
            )

    def _blocked_records(self, client: Client, reading: Reading) -> OffsetRange | None:
        """Return what a consumer has received from its first partition, unless something shows that its handler has returned since."""
        fetches_show_work = self.cluster.library(client) in FETCH_WHEN_POLLED
        received = [(progress, progress.received.start) for progress in reading.partitions.values() if progress.received is not None]
        if not received:
            return None
        progress, _ = min(received, key=lambda pair: pair[1].at_ms)
        has_polled_again = fetches_show_work and progress.is_fetched(self.cluster.now_ms)
        if has_polled_again or not progress.may_be_at_first_record:
            return None
        return OffsetRange(reading.topic, progress.partition, progress.uncommitted.start, progress.uncommitted.stop)

    def _has_left(self, client: Client, group: str, instance: Instance) -> bool:
        """Whether a client is no longer a member. The coordinator's event can arrive before the member's last requests have been read."""
        tracked = instance.clients.get(client.client_id)
        session = None if tracked is None else tracked.latest_session(group)
        is_leave_seen = session is None or not session.is_active
        at_ms = self.cluster.now_ms if is_leave_seen else self.cluster.now_ms - REQUEST_LATE_MS
        return not any(member.group == group for member in self.cluster.members.of_client(client, at_ms))


@dataclass(slots=True)
class _CommitRun:
    first_ms: float
    commits: int = 0
    waited_ms: float = 0.0


class CommitsEachRecord(ClientDiagnosis):
    """Detects a consumer that commits at a high rate because it commits after every record.

    A commit is counted only if other records from the same fetch remain uncommitted after it. This avoids false positives on low-traffic
    topics, where each poll returns just one record.
    """

    kind = "commits-each-record"
    lesson = "offsets"
    assumes_poll_loop = True
    title = translatable("Commits after every record")
    advice = translatable(
        "Commits are expensive because each one is written to a log and replicated. Commit once per poll, or enable auto-commit "
        "(see {setting})."
    )
    setting = "enable.auto.commit"
    severity = "hint"
    apis = (ApiKey.FETCH, ApiKey.OFFSET_COMMIT)
    COMMITS_MIN: Final = 20
    KAFKA_GO_COMMITS_MIN: Final = 500
    KAFKA_GO_WAITING_SHARE_MIN: Final = 0.25
    """The minimum fraction of time that a kafka-go consumer must spend waiting for commits before a hint is shown. By default, kafka-go
    commits after every record. This is a problem only if it slows down a consumer that has a large backlog.
    """
    BACKLOG_MIN: Final = 500
    """With this many records waiting, the fetch need not be known. A large response can still be on its way while it is processed."""
    FETCHES_KEPT_MAX: Final = 64
    SPACING_MS_MAX: Final = 500

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._offsets: Recent[tuple[ConnectionId, str, int], int] = Recent()
        self._runs: Recent[ConnectionId, _CommitRun] = Recent(CLIENTS_MAX)
        # For each recent fetch response, the offsets that lie partway through it. A consumer that commits one of these offsets has
        # committed only some of the records it fetched.
        self._mid_fetch: Recent[tuple[Client, str, int], deque[range]] = Recent()

    def on_request(self, seen: Seen) -> None:
        if seen.row.api_key == ApiKey.FETCH:
            self._on_fetch(seen)
        elif seen.row.groups and not seen.row.error_code:
            self._on_commit(seen)

    def _on_fetch(self, seen: Seen) -> None:
        if seen.row.is_idle:
            return
        for part in seen.partitions:
            if part.batches and (part.record_count > 1 or part.is_cut):
                end_offset = part.offset if part.is_cut else part.batches[-1].header.last_offset + 1
                fetches = self._mid_fetch.setdefault((seen.client, part.topic, part.partition), deque(maxlen=self.FETCHES_KEPT_MAX))
                fetches.append(range(part.batches[0].header.base_offset + 1, end_offset))

    def _has_backlog(self, part: PartitionFacts) -> bool:
        replica = self.cluster.leader_replica(part.topic, part.partition)
        return replica is not None and replica.high_watermark - part.asked_offset >= self.BACKLOG_MIN

    def _on_commit(self, seen: Seen) -> None:
        advance = 0
        is_mid_fetch = False
        for part in seen.partitions:
            key = (seen.connection, part.topic, part.partition)
            advance += part.asked_offset - self._offsets.get(key, part.asked_offset)
            self._offsets[key] = part.asked_offset
            fetches = self._mid_fetch.get((seen.client, part.topic, part.partition), ())
            is_mid_fetch |= any(part.asked_offset in offsets for offsets in fetches) or self._has_backlog(part)
        run = self._runs.get(seen.connection)
        if (
            run is None
            or not 0 <= advance <= seen.weight
            or seen.at_ms - run.first_ms > max(run.commits, self.COMMITS_MIN) * self.SPACING_MS_MAX
        ):
            self._runs[seen.connection] = _CommitRun(seen.at_ms)
            return
        if not advance or not is_mid_fetch:
            return
        run.commits += advance
        run.waited_ms += advance * seen.row.latency_ms
        is_excessive = run.commits >= self.COMMITS_MIN
        advice = self.advice
        if self.cluster.library(seen.client) == KAFKA_GO:
            is_slowed = run.waited_ms >= self.KAFKA_GO_WAITING_SHARE_MIN * (seen.at_ms - run.first_ms)
            is_excessive = is_slowed and run.commits >= self.KAFKA_GO_COMMITS_MIN
            advice = translatable(
                "The kafka-go reader blocks until each commit completes. Set {setting} so that it commits periodically in the "
                "background instead."
            )
        if is_excessive:
            group = seen.row.groups[0]
            text = translatable(
                "{client} committed offsets for group {group} at least {count} times in {span}, advancing by one record at a time."
            ).format(client=seen.client, count=run.commits, span=seconds(seen.at_ms - run.first_ms), group=group)
            self.report(seen.client, text, subject=group, group=group, proof=[seen.id], advice=advice)


class _Commit(NamedTuple):
    offset: int
    at_ms: float
    request: RequestId


class _Seek(NamedTuple):
    offset: int
    at_ms: float


class CommitsBackwards(ClientDiagnosis):
    """Detects a member that commits an offset below the group's committed offset.

    Offset reset tools are not members and are ignored. A member that also fetches the earlier records again has gone back on purpose, and
    gets a hint.
    """

    kind = "commits-backwards"
    lesson = "offsets"
    title = translatable("Committed offset moved backward")
    advice = translatable(
        "If the consumer is not seeking backward intentionally, check whether it commits from multiple threads or mixes manual "
        "commits with auto-commit (see {setting})."
    )
    setting = "enable.auto.commit"
    apis = (ApiKey.FETCH, ApiKey.OFFSET_COMMIT)
    events = (GroupStateChanged, OffsetsReset, TopicDeleted)
    CALM_MS_MIN: Final = 60_000
    """A commit that moves an offset backward triggers a warning only if the cluster has had no faults, and the group no failed commit,
    for this long.

    The delay avoids false warnings after a failover or a timeout, when librdkafka and kafka-go may resend an old commit after a newer one.
    """
    SEEK_WITHIN_MS: Final = 60_000
    """How far apart a seek and the commit that it causes can be."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._commits: Recent[tuple[str, str, int], _Commit] = Recent(10_000)
        self._ignore_until_ms: Recent[tuple[str, str], float] = Recent()  # For each group or topic, commits up to this time are ignored
        self._failed_ms: Recent[str, float] = Recent()  # keyed by group
        self._fetched: Recent[tuple[ConnectionId, str, int], int] = Recent()  # the first offset of the last fetch that returned records
        self._seeks: Recent[tuple[Client, str, int], _Seek] = Recent()

    def on_request(self, seen: Seen) -> None:
        if seen.row.api_key == ApiKey.FETCH:
            if not seen.row.is_idle:
                self._on_fetch(seen)
        elif seen.row.groups:
            for part in seen.partitions:
                self._on_commit(seen, seen.row.groups[0], part)

    def _on_fetch(self, seen: Seen) -> None:
        for part in seen.partitions:
            if not part.batches:
                continue
            key = (seen.connection, part.topic, part.partition)
            if part.asked_offset <= self._fetched.get(key, -1):
                self._seeks[seen.client, part.topic, part.partition] = _Seek(part.asked_offset, seen.at_ms)
                self._downgrade(seen, part)
            self._fetched[key] = part.asked_offset

    def _downgrade(self, fetch: Seen, part: PartitionFacts) -> None:
        """Turn the warning into a hint if the consumer committed its new position before it fetched from there."""
        for key, finding in list(self.findings.items()):
            commit = self._commits.get((finding.group, part.topic, part.partition))
            if Client.of(finding) != fetch.client or commit is None or commit.request not in finding.request_ids:
                continue
            if commit.offset == part.asked_offset and fetch.at_ms - commit.at_ms <= self.SEEK_WITHIN_MS:
                self.findings[key] = replace(finding, severity="hint")

    def _on_commit(self, seen: Seen, group: str, part: PartitionFacts) -> None:
        if part.offset < 0:
            self._failed_ms[group] = seen.at_ms
            return
        before = self._commits.get((group, part.topic, part.partition))
        self._commits[group, part.topic, part.partition] = _Commit(part.offset, seen.at_ms, seen.id)
        void_ms = max(self._ignore_until_ms.get(("group", group), 0), self._ignore_until_ms.get(("topic", part.topic), 0))
        if before is None or before.at_ms <= void_ms or part.offset >= before.offset or not seen.request.member_id:
            return
        has_failed_lately = seen.at_ms - self._failed_ms.get(group, -math.inf) < self.CALM_MS_MIN
        is_excused = has_failed_lately or self.cluster.excuses(seen.client.application, self.CALM_MS_MIN)
        if is_excused and self.cluster.library(seen.client) in (*BASED_ON_LIBRDKAFKA, KAFKA_GO):
            return
        seek = self._seeks.get((seen.client, part.topic, part.partition))
        follows_seek = seek is not None and seek.offset <= part.offset and seen.at_ms - seek.at_ms <= self.SEEK_WITHIN_MS
        text = translatable(
            "{client} moved the committed offset for {partition} in group {group} back from {before} to {offset}. After a "
            "restart, the records in between will be consumed again."
        ).format(client=seen.client, offset=part.offset, partition=part, group=group, before=before.offset)
        self.report(
            seen.client,
            text,
            subject=group,
            group=group,
            topic=part.topic,
            proof=[before.request, seen.id],
            severity="hint" if is_excused or follows_seek else "warning",
        )

    def on_event(self, event: Event) -> None:
        # Once a group is empty or was reset, stop comparing new commits with its earlier commits. KafkaLab's own resets are not
        # captured as requests. Use the event's timestamp as the cutoff, because older requests may be processed after the event.
        if isinstance(event, OffsetsReset) or (isinstance(event, GroupStateChanged) and event.new_state in ("Empty", "Dead")):
            self._ignore_until_ms["group", event.group_id] = event.at_ms + EVENT_EARLY_MS
        elif isinstance(event, TopicDeleted):
            self._ignore_until_ms["topic", event.topic] = event.at_ms + EVENT_EARLY_MS


class _Source(NamedTuple):
    """Identifies the sender of a request. The connection is the only way to distinguish consumers that run in the same process and share a
    client id.
    """

    client: Client
    instance: str
    connection: ConnectionId


class AssignedTwice(ClientDiagnosis):
    """Detects two consumers that share a group id but never join the group, so that both fetch the same records and commit offsets for
    them.
    """

    kind = "assigned-twice"
    lesson = "groups"
    title = translatable("Partition assigned twice")
    advice = translatable(
        "Manual assignment bypasses group coordination. Subscribe to the topic so that its partitions are divided among the "
        "consumers, or give each consumer its own {setting}."
    )
    setting = "group.id"
    apis = (ApiKey.FETCH, ApiKey.OFFSET_COMMIT)
    skips_excused_requests = True
    READERS_KEPT_MAX: Final = 8

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._fetched: Recent[tuple[str, int], Recent[_Source, range]] = Recent()
        self._commits: Recent[tuple[str, str, int], tuple[_Source, _Commit]] = Recent()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.is_idle or row.error_code or not row.is_delivered:
            return
        source = _Source(seen.client, row.instance, seen.connection)
        if row.api_key == ApiKey.FETCH:
            self._on_fetch(seen, source)
        elif row.groups and seen.request is not None and not seen.request.member_id:
            self._on_commit(seen, source, row.groups[0])

    def _on_fetch(self, seen: Seen, source: _Source) -> None:
        for part in seen.partitions:
            if part.batches:
                readers = self._fetched.setdefault((part.topic, part.partition), Recent(self.READERS_KEPT_MAX))
                start = readers[source].start if source in readers else part.asked_offset
                readers[source] = range(start, part.batches[-1].header.next_offset)

    def _on_commit(self, seen: Seen, source: _Source, group: str) -> None:
        for part in seen.partitions:
            key = (group, part.topic, part.partition)
            commit = _Commit(part.asked_offset, seen.at_ms, seen.id)
            other, before = self._commits.get(key, (source, commit))
            self._commits[key] = (source, commit)
            if other == source or other.connection not in self.cluster.connections:
                continue
            # Check whether both consumers fetched the record just before the lower of their two committed offsets. A consumer that simply
            # takes over from the committed offset never fetches that record. A normal handover is therefore not reported, even if the
            # previous consumer had fetched past its commit.
            end = min(before.offset, commit.offset)
            readers = self._readers(source, part, end)
            other_readers = self._readers(other, part, end)
            if readers and other_readers and len(readers | other_readers) > 1:
                text = translatable(
                    "{client} fetched the same records from {partition} as another consumer. Both consumers commit offsets for group "
                    "{group} without joining the group."
                ).format(client=seen.client, partition=part, group=group)
                self.report(seen.client, text, subject=group, group=group, topic=part.topic, proof=[before.request, seen.id])

    def _readers(self, committer: _Source, part: PartitionFacts, end: int) -> set[ConnectionId]:
        """Return the open connections on which the committing client fetched the record at offset ``end - 1``."""
        readers = self._fetched.get((part.topic, part.partition), Recent())
        return {
            reader.connection
            for reader, offsets in readers.items()
            if (reader.client, reader.instance) == (committer.client, committer.instance)
            and reader.connection in self.cluster.connections
            and end - 1 in offsets
        }


DIAGNOSES: Final = (NeverCommits, CommitsEachRecord, CommitsBackwards, AssignedTwice)
