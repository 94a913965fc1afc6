"""Diagnoses applications that never start their work, or that exit before it is complete."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.applications.faults import RECOVERY_MS
from kafkalab.analysis.applications.state import SETUP_APIS, GroupSession, Instance, Reading, TrackedClient, Verdict
from kafkalab.analysis.findings.bursts import Bursts
from kafkalab.analysis.findings.diagnosis import listed, seconds
from kafkalab.analysis.findings.instances import service_instances
from kafkalab.analysis.findings.libraries import JAVA
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.guesses import guess
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.frameworks import is_changelog
from kafkalab.engine.telemetry.levels import ConnectionKey, GroupOffsetKey
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery

_FETCHES: Final = apis_with(ApiRole.READ)
_FETCH_NAMES: Final = frozenset(API_SPECS[api].name for api in _FETCHES)
_MAY_LACK_FLUSH: Final = guess(translatable("Did it call flush()?"))
_FLUSH: Final = translatable("Sending is asynchronous. Flush or close the producer, and wait for the result, before the application exits.")


def _evidence(client: TrackedClient) -> list[RequestId]:
    return [] if client.last_request is None else [client.last_request]


class _RunDiagnosis(OutcomeDiagnosis):
    def _latest_runs(self) -> Iterator[Instance]:
        """Yield the latest instance of each application or service, if it was seen from its start and no fault has affected it."""
        for application in self.cluster.applications.active_services:
            instance = application.latest
            if instance.started_ms > self.cleared_ms and instance.is_seen_from_start and not self.cluster.excuses(application.name):
                yield instance

    def _resolve_all(self, instance: Instance) -> None:
        application = instance.application
        for (client, subject), finding in list(self.findings.items()):
            if client.application == application.name and instance in service_instances(application, finding):
                self.resolve(client, subject)


class NeverSent(_RunDiagnosis):
    """Detects an application that creates a producer and exits without sending anything."""

    kind = "never-sent"
    lesson = "batches"
    title = translatable("Exited without sending")
    advice = _FLUSH
    severity = "hint"
    apis = (ApiKey.METADATA,)
    RUN_MS_MAX: Final = 5_000
    """Report a producer that never requested a topic's metadata only if it exited within this time. A producer that ran longer probably had
    nothing to send.
    """
    WINDOW_MS: Final = 10_000
    LOOKUPS_MIN: Final = 5
    """After this many successful Metadata requests for the same topics, a producer is assumed to be waiting for something to appear in the
    metadata.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._lookups = Bursts()
        self._awaited_topics: Recent[TrackedClient, tuple[str, ...]] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if (
            not row.topics
            or row.error_code
            or seen.connection not in self.cluster.connections
            or self.cluster.excuses(seen.client.application)
        ):
            return
        client = self.cluster.applications.client_of(seen)
        if self._lookups.add((seen.client, row.instance, row.topics), seen, self.WINDOW_MS).count >= self.LOOKUPS_MIN:
            self._awaited_topics[client] = row.topics

    def review(self) -> None:
        for instance in self._latest_runs():
            if "sent" in instance.milestones:
                self._resolve_all(instance)
            elif instance.has_exited and instance.apis <= SETUP_APIS and not instance.requested_group:
                self._examine(instance)

    def _examine(self, instance: Instance) -> None:
        producer = instance.producer
        if producer is None:
            return
        client = client_key(producer)
        topics = self.cluster.topics
        counts = [f"{name}: {topics[name].partitions}" for name in self._awaited_topics.get(producer, ()) if name in topics]
        if counts:
            text = translatable(
                "{client} kept refreshing metadata and exited without sending a record. It was probably waiting for a partition "
                "that does not exist. Partition counts: {counts}."
            ).format(client=client, counts=listed(counts))
            advice = translatable(
                "Partitions are numbered from 0. Send to an existing partition, or let the producer choose the partition."
            )
            self.report(client, text, advice=advice, proof=_evidence(producer))
        elif instance.requested_topics:
            text = translatable("{client} looked up {topics} and exited without sending a record.")
            text = text.format(client=client, topics=listed(sorted(instance.requested_topics)))
            self.report(client, joined((text, _MAY_LACK_FLUSH), " "), proof=_evidence(producer))
        elif instance.last_ms - instance.started_ms <= self.RUN_MS_MAX:
            text = translatable("{client} connected and exited without sending a record.")
            text = text.format(client=client)
            self.report(client, joined((text, _MAY_LACK_FLUSH), " "), proof=_evidence(producer))


class NeverFetched(_RunDiagnosis):
    """Detects a consumer that never sends a Fetch request."""

    kind = "never-fetched"
    lesson = "groups"
    title = translatable("Never started consuming")
    advice = translatable("Subscribe to a topic, then poll in a loop. The first polls return nothing while the consumer joins its group.")
    severity = "hint"
    IDLE_MS: Final = 15_000
    CLOSES_WITHIN_MS: Final = 1_000

    def review(self) -> None:
        for instance in self._latest_runs():
            if not instance.apis.isdisjoint(_FETCHES) or "committed" in instance.milestones:
                self._resolve_all(instance)
            elif instance.requested_group and not self._is_fetching(instance):
                self._examine(instance, instance.requested_group)

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        """Mark a running member that was assigned a partition with unread records."""
        for finding in self.findings.values():
            application = self.cluster.applications.by_name.get(finding.application)
            if finding.last_ms < self.cluster.now_ms or application is None or not application.is_running:
                continue
            assigned = sorted(application.assignments.get(finding.group, ()))
            if unread := [f"{topic}-{number}" for topic, number in assigned if self._has_unread_records(finding.group, topic, number)]:
                reason = translatable("It has not fetched from {partition} since it was assigned. It may be blocked, or may not poll.")
                yield application.name, Verdict("stuck", reason.format(partition=unread[0]), is_certain=False, group=finding.group)

    def _has_unread_records(self, group: str, topic: str, partition: int) -> bool:
        replica = self.cluster.leader_replica(topic, partition)
        committed = self.cluster.view.get(GroupOffsetKey(group, topic, partition))
        return replica is not None and max(replica.log_start_offset, 0 if committed is None else committed.offset) < replica.high_watermark

    def _is_fetching(self, instance: Instance) -> bool:
        """Whether telemetry shows that the application instance is fetching records.

        Telemetry is more reliable here than the sampled requests, because a Fetch request is not sampled until its long poll has ended.
        """
        levels = (self.cluster.view.get(ConnectionKey(node_id, number)) for node_id, _, number in instance.connections)
        return any(name in _FETCH_NAMES for level in levels if level is not None for name, _, _ in level.apis)

    def _quit_while_joining(self, instance: Instance, session: GroupSession) -> bool:
        """Whether a consumer was closed while joining its group. This includes a consumer that left immediately after joining, because some
        libraries wait for the join to complete before they close.
        """
        if not session.has_joined:
            return session.protocol != "manual"
        joining_ms = instance.waited_ms.get("join", 0.0)
        member_ms = session.ended_ms - session.started_ms - joining_ms
        return bool(session.topics) and member_ms < min(joining_ms, self.CLOSES_WITHIN_MS)

    def _examine(self, instance: Instance, group: str) -> None:
        consumer = max(instance.clients.values(), key=lambda client: client.latest_session(group) is not None)
        session = consumer.latest_session(group)
        is_idle = instance.ended_ms is None and self.cluster.now_ms - instance.milestone_ms >= self.IDLE_MS
        if not instance.has_exited and (not is_idle or self.cluster.excuses(instance.application.name, RECOVERY_MS)):
            return
        if "assigned" in instance.milestones:
            text = translatable("{client} was assigned partitions in group {group}, but did not fetch from them within {span}.")
        elif session is not None and instance.has_exited and self._quit_while_joining(instance, session):
            text = translatable("{client} exited {span} after connecting, before it had finished joining group {group}.")
        elif instance.apis <= SETUP_APIS and not instance.has_exited and group not in instance.application.assignments:
            # Report only consumers that are still running, because tools create short-lived consumers just to list topics.
            text = translatable("{client} looked up the coordinator for group {group}, but did not join the group within {span}.")
        else:
            return
        client = client_key(consumer)
        span = seconds(instance.last_ms - instance.started_ms if instance.has_exited else self.IDLE_MS)
        self.report(client, text.format(client=client, group=group, span=span), subject=group, group=group, proof=_evidence(consumer))


class UnreadRecords(_RunDiagnosis):
    """Detects a standalone consumer (one without a group) that has not read all existing records, even though it spent time waiting
    for new ones.
    """

    kind = "unread-records"
    lesson = "offsets"
    title = translatable("Existing records not read")
    advice = translatable("Read all partitions, or join a consumer group (see {setting}) so that partitions are assigned automatically.")
    setting = "group.id"
    severity = "hint"
    WAIT_MS_MIN: Final = 2_000
    """Report a consumer only if it has waited at least this long for records. This excludes tools that read specific records and then exit
    immediately.
    """
    RUNNING_WAIT_MS_MIN: Final = 15_000
    """A running consumer gets longer, because it may still be starting the readers of its other partitions."""

    def review(self) -> None:
        for instance in self._latest_runs():
            wait_ms_min = self.WAIT_MS_MIN if instance.has_exited else self.RUNNING_WAIT_MS_MIN
            if not instance.requested_group and instance.waited_ms.get("records", 0.0) >= wait_ms_min:
                for reading in instance.application.readings.values():
                    if not reading.group and reading.partitions and reading.topic in self.cluster.topics:
                        self._examine(reading)

    def _examine(self, reading: Reading) -> None:
        topic = reading.topic
        consumer = next(iter(reading.partitions.values())).client
        client = client_key(consumer)
        count = self.cluster.topics[topic].partitions
        replicas = {index: replica for index in range(count) if (replica := self.cluster.leader_replica(topic, index)) is not None}
        starts = {
            index: replica.log_start_offset for index, replica in replicas.items() if replica.high_watermark > replica.log_start_offset
        }
        skipped = 0
        for index, progress in reading.partitions.items():
            if index in starts and progress.polls.requested_offset is not None:
                skipped += max(0, progress.polls.requested_offset - starts[index])
        if skipped and not reading.records and consumer.instance.has_exited:
            text = translatable("{client} started at the end of {topic} and received no records. Offsets skipped: {count:,}.")
            text = text.format(client=client, topic=topic, count=skipped)
            advice = translatable("To read existing records, seek to the earliest offset or check the {setting} setting.")
            self.report(client, text, subject=topic, topic=topic, advice=advice, setting="auto.offset.reset", proof=_evidence(consumer))
        elif reading.partitions.keys() == {0} and starts.keys() - {0} and not is_changelog(topic):
            # Report the consumer only if it read partition 0, which several libraries use by default. Any other partition was probably
            # chosen deliberately.
            text = translatable(
                "{client} read only partition 0 of {topic}. The topic has {count} partitions, and there are records in other partitions."
            )
            self.report(client, text.format(client=client, topic=topic, count=count), subject=topic, topic=topic, proof=_evidence(consumer))
        else:
            self.resolve(client, topic)


@dataclass(slots=True)
class _AbandonedRequests:
    """Produce requests whose client closed the connection before the response arrived."""

    request: RequestId
    last_ms: float = 0.0
    records: int = 0


class UnacknowledgedAtExit(_RunDiagnosis):
    """Detects an application that exits with writes in flight, an open transaction, or share group records that it never acknowledged."""

    kind = "unacknowledged-at-exit"
    lesson = "batches"
    title = translatable("Exited with unacknowledged records")
    advice = _FLUSH
    severity = "hint"
    apis = (ApiKey.PRODUCE,)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._abandoned: Recent[tuple[TrackedClient, str], _AbandonedRequests] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        is_abandoned = row.delivery in (Delivery.LOST, Delivery.UNANSWERED) and row.cause is ClosingCause.CLIENT
        if not (is_abandoned or self._abandoned):
            return
        for part in seen.partitions:
            key = (self.cluster.applications.client_of(seen), part.topic)
            if is_abandoned and seen.request.acks and not self.cluster.excuses(seen.client.application):
                abandoned = self._abandoned.setdefault(key, _AbandonedRequests(seen.id))
                abandoned.records += part.record_count
                abandoned.last_ms = row.arrived_ms
            elif row.is_delivered and key in self._abandoned and row.connection.opened_ms > self._abandoned[key].last_ms:
                # The producer timed out and reconnected to retry.
                del self._abandoned[key]

    def review(self) -> None:
        for (producer, topic), abandoned in list(self._abandoned.items()):
            if producer.instance.has_exited:
                del self._abandoned[producer, topic]
                self._report_writes(producer, topic, abandoned.records, [abandoned.request])
        for instance in self._latest_runs():
            if not instance.has_exited:
                continue
            for tracked in instance.clients.values():
                self._examine_ledger(tracked)
                self._examine_transaction(tracked)
                self._examine_share_groups(tracked)

    def _examine_ledger(self, producer: TrackedClient) -> None:
        """Report a producer's unacknowledged records. The count comes from the ledger, so request sampling does not affect it.

        The count accumulates across application restarts. It is therefore used only if the application was started just once and no fault
        occurred while it was running.
        """
        application = producer.instance.application
        if application.runs > 1 or self.cluster.excuses(application.name, self.cluster.now_ms - application.started_ms):
            return
        for topic in producer.written_topics & application.writings.keys():
            counts = application.writings[topic].counts
            if (records := counts["in_doubt"] - counts["without_acks"]) > 0:
                self._report_writes(producer, topic, records, _evidence(producer))

    def _report_writes(self, producer: TrackedClient, topic: str, records: int, proof: list[RequestId]) -> None:
        client = client_key(producer)
        text = translatable(
            "{client} exited before its last writes to {topic} were acknowledged (records in flight: at least {count:,}). "
            "Any records that were still in its buffer are lost."
        ).format(client=client, topic=topic, count=records)
        self.report(client, text, subject=topic, topic=topic, proof=proof)

    def _examine_transaction(self, producer: TrackedClient) -> None:
        client = client_key(producer)
        name = producer.transactional_id
        if name in producer.instance.application.open_transactions and producer.written:
            text = translatable("{client} exited without ending transaction {name}, so the records in that transaction will be aborted.")
            advice = translatable("Commit or abort the transaction before exiting. An open transaction blocks read_committed consumers.")
            self.report(client, text.format(client=client, name=name), subject=name, advice=advice, proof=_evidence(producer))

    def _examine_share_groups(self, consumer: TrackedClient) -> None:
        if "committed" in consumer.instance.milestones:
            return
        client = client_key(consumer)
        for session in consumer.sessions:
            group = session.group
            if session.protocol == "share" and group in consumer.fetched and consumer.fetched[group].total():
                text = translatable("{client} exited without acknowledging any records, so share group {group} will redeliver them.")
                advice = translatable("Acknowledge the records and commit the acknowledgments before exiting.")
                self.report(
                    client, text.format(client=client, group=group), subject=group, group=group, advice=advice, proof=_evidence(consumer)
                )


class NeverLeft(_RunDiagnosis):
    """Detects a process that exited while partitions were still assigned to its consumer. Static members and Kafka Streams applications
    exit this way by design.
    """

    kind = "never-left"
    lesson = "rebalance"
    title = translatable("Exited without leaving the group")
    advice = translatable("Stop the polling loop and then close the consumer before the application exits.")
    severity = "hint"

    def review(self) -> None:
        for instance in self._latest_runs():
            if not instance.has_exited or instance.was_stopped:
                self._resolve_all(instance)
                continue
            for consumer in instance.clients.values():
                for group in {session.group for session in consumer.sessions}:
                    self._examine(consumer, group)

    def _examine(self, consumer: TrackedClient, name: str) -> None:
        client = client_key(consumer)
        session = consumer.latest_session(name)
        group = self.cluster.groups.get(name)
        if session is None or session.has_left or group is None or group.streams is not None:
            self.resolve(client, name)
            return
        for state, member in self.cluster.members_of(group):
            if (member.client, state.instance) == (client, consumer.instance.id) and state.assignment and member.instance_id is None:
                text = translatable(
                    "{client} exited without leaving group {group}. Its partitions are not reassigned until its session expires."
                )
                advice = self.advice
                if self.cluster.library(client) == JAVA:
                    advice = translatable(
                        "Call close() in the polling thread before exiting. To interrupt polling from another thread, call wakeup()."
                    )
                self.report(
                    client, text.format(client=client, group=name), subject=name, group=name, advice=advice, proof=[member.heartbeat]
                )


DIAGNOSES: Final = (NeverSent, NeverFetched, UnreadRecords, UnacknowledgedAtExit, NeverLeft)
