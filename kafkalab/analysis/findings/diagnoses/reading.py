"""Diagnoses consumer problems by examining the offsets that consumers fetch."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from typing import Final, NamedTuple

from kafkalab.analysis.applications.failures import writes_dead_letters
from kafkalab.analysis.applications.progress import Role
from kafkalab.analysis.applications.state import WRITING_MS, Retry, Verdict, entry
from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX, Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.skipped import added
from kafkalab.analysis.findings.suspects import EXTEND_ERROR_HANDLER
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.partitions import PartitionFacts
from kafkalab.analysis.telemetry.findings import Finding, QuickFix, RequestId, SkippedRange
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.frameworks import RESTORE_CONSUMER
from kafkalab.engine.telemetry.levels import ReplicaLevel

READ_COMMITTED: Final = 1
LATEST: Final = -1
"""The ListOffsets timestamp that requests the latest offset."""

_Reader = tuple[Client, str, int]
"""Identifies a partition's consumer as a (client, topic, partition) tuple."""


class _Position(NamedTuple):
    offset: int
    at_ms: float
    connection: ConnectionId
    request: RequestId


class OpenTransaction(ClientDiagnosis):
    """Detects a ``read_committed`` consumer that is blocked at the first offset of an open transaction."""

    kind = "open-transaction"
    lesson = "exactly-once"
    title = translatable("Blocked by a transaction")
    advice = translatable("Commit or abort the transaction in the producer. To read uncommitted records, change {setting}.")
    setting = "isolation.level"
    warns_after_ms = 5_000
    lasts_ms = 0
    apis = (ApiKey.FETCH,)
    includes_quiet_fetches = True
    OPEN_MS_MIN: Final = 1_000
    """Report a transaction only if it stays open for at least this long. It is normal for a transaction to block consumers briefly."""
    SILENT_MS_MAX: Final = 30_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._positions: Recent[_Reader, _Position] = Recent()

    def on_request(self, seen: Seen) -> None:
        if self.cluster.transactions and seen.request is not None and seen.request.isolation_level == READ_COMMITTED:
            for part in seen.partitions:
                # Compute the consumer's position from the returned batches, because its next fetch may come much later.
                offset = max([part.asked_offset, *(batch.header.last_offset + 1 for batch in part.batches)])
                self._positions[seen.client, part.topic, part.partition] = _Position(offset, seen.at_ms, seen.connection, seen.id)

    def review(self) -> None:
        cluster = self.cluster
        reported: set[tuple[Client, int]] = set()  # A transaction usually blocks several partitions, and gets one finding per client.
        for reader, position in sorted(self._positions.items()):
            client, topic, partition = reader
            replica = cluster.leader_replica(topic, partition)
            if replica is not None and 0 <= replica.last_stable_offset <= position.offset < replica.high_watermark:
                if (client, replica.open_producer_id) not in reported or (client, f"{topic}-{partition}") in self.findings:
                    self._report(reader, position, replica)
                reported.add((client, replica.open_producer_id))
            elif replica is not None:
                self.resolve(client, f"{topic}-{partition}")
            if position.connection not in cluster.connections or cluster.now_ms - position.at_ms > self.SILENT_MS_MAX:
                del self._positions[reader]

    def _report(self, reader: _Reader, position: _Position, replica: ReplicaLevel) -> None:
        client, topic, partition = reader
        place = f"{topic}-{partition}"
        transactions = self.cluster.transactions
        name = next((name for name, each in transactions.items() if each.producer_id == replica.open_producer_id), "")
        holder = transactions.get(name)
        if holder is None or holder.state != "Ongoing" or (open_ms := self.cluster.now_ms - holder.started_ms) < self.OPEN_MS_MIN:
            self.resolve(client, place)
            return
        text = translatable(
            "{client} is blocked at offset {offset} of {partition} (end offset {end}). It reads only committed records, so it is "
            "waiting for transaction {transaction} to end. The transaction has been open for {span} (timeout: {timeout})."
        ).format(
            client=client,
            offset=replica.last_stable_offset,
            partition=place,
            end=replica.high_watermark,
            transaction=name,
            span=seconds(open_ms),
            timeout=seconds(holder.timeout_ms),
        )
        is_expected = self._is_being_filled(name) or self.cluster.faults.pauses.may_be_paused(holder.producer_id)
        self.report(
            client,
            joined((text, self._owner_of(name)), " "),
            subject=place,
            group=self.cluster.group_of(client, topic, position.request),
            topic=topic,
            proof=[position.request],
            action=QuickFix(translatable("Abort transaction"), "abort_transaction", (("transactional_id", name),)),
            since_ms=holder.started_ms,
            severity=self.graded(client, place, is_warning=False) if is_expected else None,
            verdict=Verdict("waiting", translatable("An open transaction keeps it from reading {partition}.").format(partition=place)),
        )

    def _owner_of(self, transactional_id: str) -> str:
        """Say which application has opened a transaction, if that is known."""
        for application in self.cluster.applications.by_name.values():
            if transactional_id in application.open_transactions:
                if application.is_alive:
                    return translatable("It belongs to {application}.").format(application=application.name)
                return translatable("It belongs to {application}, which has exited.").format(application=application.name)
        return ""

    def _is_being_filled(self, transactional_id: str) -> bool:
        """Whether a transaction's producer is still writing. A sink that commits with each checkpoint keeps one open for that long."""
        for application in self.cluster.applications.active:
            if transactional_id in application.open_transactions:
                owners = (client.instance for client in application.clients() if client.transactional_id == transactional_id)
                return any(self.cluster.now_ms - instance.written_ms < WRITING_MS for instance in owners)
        return False


@dataclass(slots=True)
class _Start:
    group: str
    proof: list[RequestId]
    end_offset: int = -1


class BeganAtEnd(ClientDiagnosis):
    """Detects a consumer that skipped existing records because it had no committed offset and started at the latest offset."""

    kind = "began-at-end"
    lesson = "offsets"
    title = translatable("Started at the latest offset")
    advice = translatable(
        "To also read existing records, configure {setting} to start from the earliest offset. This only applies when the group "
        "has no committed offset."
    )
    setting = "auto.offset.reset"
    severity = "hint"
    apis = (ApiKey.OFFSET_FETCH, ApiKey.LIST_OFFSETS, ApiKey.FETCH)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._starts: Recent[_Reader, _Start] = Recent()
        self._connections: Recent[tuple[Client, str], ConnectionId] = Recent(FINDINGS_PER_KIND_MAX)

    def still_holds(self, finding: Finding) -> bool:
        """The finding stays active for as long as the consumer carries on without the earlier records."""
        return self._connections.get((Client.of(finding), finding.subject)) in self.cluster.connections

    def on_request(self, seen: Seen) -> None:
        api = seen.row.api_key
        if api != ApiKey.OFFSET_FETCH and not self._starts:
            return
        for part in seen.partitions:
            reader = (seen.client, part.topic, part.partition)
            start = self._starts.get(reader)
            if part.error_code:
                continue
            if api == ApiKey.OFFSET_FETCH and part.offset < 0 and seen.row.groups and not seen.row.error_code:
                self._starts[reader] = _Start(seen.row.groups[0], [seen.id])
            elif start is not None and api == ApiKey.LIST_OFFSETS:
                if part.asked_offset == LATEST:
                    start.end_offset = part.offset
                    start.proof[1:] = [seen.id]
            elif start is not None:
                del self._starts[reader]
                if api == ApiKey.FETCH and part.asked_offset == start.end_offset:
                    self._report(reader, start, seen)

    def _report(self, reader: _Reader, start: _Start, fetch: Seen) -> None:
        client, topic, partition = reader
        replica = self.cluster.leader_replica(topic, partition)
        if replica is None or start.end_offset <= replica.log_start_offset:
            return
        subject = f"{start.group} {topic}"
        self._connections[client, subject] = fetch.connection
        earlier = SkippedRange(partition, replica.log_start_offset, start.end_offset)
        skipped = added(self.cluster, self.findings.get((client, subject)), start.group, topic, earlier)
        text = translatable(
            "{client} found no committed offset for group {group} and started reading at the end of {topic}. This is probably due "
            "to {setting}. Number of earlier offsets: {count}."
        ).format(client=client, group=start.group, topic=topic, setting=self.spelled(client), count=skipped.records)
        self.report(client, text, subject=subject, group=start.group, topic=topic, proof=[*start.proof, fetch.id], skipped=skipped)


@dataclass(slots=True)
class _Rewinds:
    last_offset: int  # taken from the last fetch that returned records
    offset: int  # the offset that the consumer rewinds to
    first_ms: float
    times: int
    difference: str = ""  # how one of the records differs from its neighbors
    odd_offset: int | None = None  # the offset of that record
    last_records: int = 1  # how many records the last fetch from the offset returned
    repeated_records: int = 1  # how many of them the fetch before it returned too
    members: frozenset[str] | None = None  # the members of the consumer's groups at its last rewind


class SameOffset(ClientDiagnosis):
    """Detects a consumer that repeatedly fetches the records at the same offset.

    A page that is reloaded and a script that replays a topic do that too, so a warning needs a group that cannot get past the offset.
    """

    kind = "same-offset"
    lesson = "dead-letters"
    assumes_poll_loop = True
    title = translatable("Stuck at the same offset")
    advice = translatable("Inspect the record. Limit the number of retries, then skip the record or send it to a dead-letter topic.")
    lasts_ms = 15_000
    apis = (ApiKey.FETCH, ApiKey.OFFSET_COMMIT)
    TIMES_MIN: Final = 5
    RESTARTS_WITHIN_MS: Final = 60_000
    RELOAD_MS_MIN: Final = 3_000
    """A reader without a group that takes this long between fetches is showing a page, not retrying."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._returns: Recent[tuple[ConnectionId, str, int], _Rewinds] = Recent()
        self._committed: Recent[_Reader, int] = Recent()  # taken from requests, so that commits and fetches are in order

    def still_holds(self, finding: Finding) -> bool:
        """A consumer that has never committed may be restarting, only to fail on the next record."""
        is_recent = self.cluster.now_ms - finding.last_ms < self.RESTARTS_WITHIN_MS
        return is_recent and self._has_never_committed(finding.application, finding.group, finding.topic)

    def _has_never_committed(self, name: str, group: str, topic: str) -> bool:
        application = self.cluster.applications.by_name.get(name)
        reading = None if application is None or not application.is_running else application.readings.get((group, topic))
        return bool(group) and reading is not None and not reading.has_commits

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        # A consumer that commits is judged by its commits, because it may give up on the record and carry on.
        for finding in self.findings.values():
            if not finding.is_resolved and self._has_never_committed(finding.application, finding.group, finding.topic):
                if finding.is_warning:
                    reason = translatable("It fetches the same records of {topic} again and again, and has committed nothing.")
                else:
                    reason = translatable(
                        "It fetches {topic} from the start again and again, and has committed nothing. It may be failing on a record, or "
                        "replaying the topic on purpose."
                    )
                reason = reason.format(topic=finding.topic)
                yield finding.application, Verdict("stuck", reason, is_certain=finding.is_warning, group=finding.group)

    def on_request(self, seen: Seen) -> None:
        if seen.row.is_idle or not seen.row.is_delivered:
            return
        for part in seen.partitions:
            if seen.row.api_key == ApiKey.OFFSET_COMMIT:
                if not part.error_code:
                    self._committed[seen.client, part.topic, part.partition] = part.asked_offset
            elif part.batches and part.asked_offset >= 0:
                self._on_records(seen, part)

    def _on_records(self, seen: Seen, part: PartitionFacts) -> None:
        key = (seen.connection, part.topic, part.partition)
        offset = part.asked_offset
        known = self._returns.get(key)
        if known is None or (offset != known.offset and offset <= known.last_offset):
            is_repeated = known is not None and known.last_offset == offset
            self._returns[key] = _Rewinds(offset, offset, seen.at_ms, times=2 if is_repeated else 1)
            return
        known.last_offset = offset
        if offset != known.offset:
            return
        # Faust seeks back several times in each rebalance. A consumer that rejoins to retry a record does not change the members.
        members = self._fellow_members(seen)
        if known.members not in (None, members) and known.times < self.TIMES_MIN:
            known.times = 0
            known.first_ms = seen.at_ms
        known.members = members
        known.times += 1
        # A batch can start before the offset that was asked for.
        records = max(1, part.record_count - max(0, offset - part.batches[0].header.base_offset))
        known.repeated_records = min(records, known.last_records)
        known.last_records = records
        if known.times == self.TIMES_MIN:
            odd = self.cluster.applications.deliveries.inspect(seen.client.application, part.topic, part.partition, offset).odd
            if odd is not None:
                known.difference = odd.description
                known.odd_offset = odd.offset
        if known.times >= self.TIMES_MIN:
            self._report(seen, part, known)

    def _fellow_members(self, seen: Seen) -> frozenset[str]:
        """Return the member ids in a client's groups, or none while it is the only member. A lone member's id changes if it rejoins."""
        names = {member.group for member in self.cluster.members.of_client(seen.client, seen.at_ms)}
        groups = [self.cluster.groups[name] for name in names if name in self.cluster.groups]
        return frozenset(member.member_id for group in groups if len(group.members) > 1 for member in group.members)

    def _report(self, seen: Seen, part: PartitionFacts, rewinds: _Rewinds) -> None:
        client = seen.client
        committed = self._committed.get((client, part.topic, part.partition))
        is_in_group = committed is not None or bool(self.cluster.members.of_client(client, seen.at_ms))
        group = self.cluster.group_of(client, part.topic, seen.id) if is_in_group else ""
        is_held_back = is_in_group and (committed is None or committed <= rewinds.offset)
        is_leisurely = seen.at_ms - rewinds.first_ms >= self.RELOAD_MS_MIN * (rewinds.times - 1)
        if self._is_restoring(client, group, part) or (is_leisurely and not is_in_group):
            return
        replica = self.cluster.leader_replica(part.topic, part.partition)
        is_first_record = replica is not None and rewinds.offset <= replica.log_start_offset
        may_be_replay = is_first_record and committed is None and not rewinds.difference
        severity = self.graded(client, str(part), is_warning=is_held_back and not may_be_replay)
        suspect_offset = rewinds.offset if rewinds.odd_offset is None else rewinds.odd_offset
        if severity == "warning" and suspect_offset != rewinds.offset:
            text = translatable(
                "{client} fetched offset {offset} of {partition} at least {times} times in {span}. It is probably failing to "
                "process a later record and seeking back to retry the batch."
            )
        elif severity == "warning":
            text = translatable(
                "{client} fetched offset {offset} of {partition} at least {times} times in {span}. It is probably failing to "
                "process that record and seeking back to retry it."
            )
        else:
            text = translatable(
                "{client} fetched offset {offset} of {partition} at least {times} times in {span}. It may be retrying a record that it "
                "fails on, or reading the same records again on purpose."
            )
        span = seconds(seen.at_ms - rewinds.first_ms)
        text = text.format(client=client, offset=rewinds.offset, partition=part, times=rewinds.times, span=span)
        record = (part.partition, suspect_offset)
        self.report(
            client,
            joined((text, rewinds.difference), " "),
            subject=str(part),
            group=group,
            topic=part.topic,
            proof=[seen.id],
            severity=severity,
            record=record,
        )
        self._note_retry(seen, Origin(part.topic, *record), group, rewinds, may_be_new=is_held_back)

    def _is_restoring(self, client: Client, group: str, part: PartitionFacts) -> bool:
        """Whether the partition holds the application's own state, which it reads again after each rebalance."""
        application = self.cluster.applications.by_name.get(client.application)
        reading = None if application is None else application.readings.get((group, part.topic))
        progress = None if reading is None else reading.partitions.get(part.partition)
        return progress is not None and progress.usage.role is Role.OWN_STATE

    def review(self) -> None:
        """End the findings whose consumer has given up on the record. If its fate is known, another finding tells it."""
        for key, finding in list(self.findings.items()):
            if (application := self.cluster.applications.by_name.get(finding.application)) is None:
                continue
            if writes_dead_letters(application) and finding.advice is not EXTEND_ERROR_HANDLER:
                self.findings[key] = replace(finding, advice=EXTEND_ERROR_HANDLER)
            retry = application.retries.get(Origin(finding.topic, finding.partition, finding.offset))
            if retry is not None and retry.fate == "passed":
                self.resolve(*key)
            elif retry is not None and retry.fate != "retried":
                del self.findings[key]

    def _note_retry(self, seen: Seen, place: Origin, group: str, rewinds: _Rewinds, *, may_be_new: bool) -> None:
        application = self.cluster.applications.by_name.get(seen.client.application)
        if application is None or not (may_be_new or place in application.retries):
            return
        retry = entry(application.retries, place, lambda: Retry(seen.client_id, group, seen.id, 0, 0.0, 0.0, rewinds.difference))
        retry.ignores_commits |= retry.fate in ("skipped", "passed")
        retry.group = group or retry.group
        retry.fate = "retried"
        retry.records = rewinds.repeated_records
        retry.times = rewinds.times
        retry.first_ms = rewinds.first_ms
        retry.last_ms = seen.at_ms


class OffsetOutOfRange(ClientDiagnosis):
    """Detects a consumer that requests an offset outside the partition's offset range."""

    kind = "offset-out-of-range"
    lesson = "retention"
    title = translatable("Offset out of range")
    advice = translatable(
        "The records may have been deleted by retention, or the topic may have been recreated. Use {setting} to choose where the "
        "consumer resumes."
    )
    setting = "auto.offset.reset"
    apis = (ApiKey.FETCH,)
    REBUILDS_STORE: Final = translatable(
        "Kafka Streams recovers by itself: it discards the task's local state and restores it from the changelog. Entries that were "
        "deleted from the changelog are not restored."
    )

    def on_request(self, seen: Seen) -> None:
        if not seen.row.error_code:
            return
        for part in seen.partitions:
            if part.error_code == Errors.OFFSET_OUT_OF_RANGE and (replica := self.cluster.leader_replica(part.topic, part.partition)):
                text = translatable("{client} requested offset {offset} of {partition}, but the valid range is {start} to {end}.").format(
                    client=seen.client,
                    offset=part.asked_offset,
                    partition=part,
                    start=replica.log_start_offset,
                    end=replica.high_watermark,
                )
                group = self.cluster.group_of(seen.client, part.topic, seen.id)
                report = partial(self.report, seen.client, text, subject=part.topic, group=group, topic=part.topic, proof=[seen.id])
                if seen.client_id.endswith(RESTORE_CONSUMER):
                    report(severity="hint", advice=self.REBUILDS_STORE, setting="")
                else:
                    report()


DIAGNOSES: Final = (OpenTransaction, BeganAtEnd, SameOffset, OffsetOutOfRange)
