"""Diagnoses why a Streams application, or one of its threads, is not processing any records."""

from collections.abc import Iterable
from typing import ClassVar, Final

from kafkalab.analysis.applications.state import Verdict
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, listed, seconds
from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX, Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.restores import StoreRestore, restores
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.coordinator.group.streams.topology import StreamsStatusCode
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import GroupLevel

DETAIL_LENGTH_MAX: Final = 500
_NO_TASKS: Final = Verdict("failing", translatable("The coordinator assigns it no tasks, because its topics do not fit its topology."))


class _NotReady(ClientDiagnosis):
    """Base class for checks that detect when the group coordinator sends an error status to Kafka Streams threads.

    A stream thread fails soon after it receives such a status. The finding therefore remains active even after the thread has exited.
    """

    apis = (ApiKey.STREAMS_GROUP_HEARTBEAT,)
    status: ClassVar[StreamsStatusCode]

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._sources: Recent[str, dict[str, int]] = Recent(FINDINGS_PER_KIND_MAX)  # The partition counts of each group's source topics

    def still_holds(self, finding: Finding) -> bool:
        """Keep reporting the problem until the source topics change, because restarting the application before then would cause the same
        failure.
        """
        sources = self._sources.get(finding.group, {})
        return bool(sources) and finding.group in self.cluster.groups and sources == self._partition_counts(sources)

    def _partition_counts(self, names: Iterable[str]) -> dict[str, int]:
        topics = self.cluster.topics
        return {name: topics[name].partitions if name in topics else 0 for name in names}

    def on_request(self, seen: Seen) -> None:
        request, response = seen.request, seen.response
        if request is None or response is None or response.error_code or request.member_epoch < 0 or response.status is None:
            return
        group = request.group_id
        # Every Streams thread receives the same status. Keep a single finding, attributed to the first thread that received the status.
        earlier = [client for client, subject in self.findings if subject == group]
        detail = next((status.status_detail for status in response.status if status.status_code == self.status), None)
        if detail is not None:
            if (member := self.cluster.members.get(request.member_id)) is not None:
                self._sources[group] = self._partition_counts(member.topics)
            self.tell(earlier[0] if earlier else seen.client, group, detail[:DETAIL_LENGTH_MAX], seen)
        elif earlier:
            self.resolve(earlier[0], group)

    def tell(self, client: Client, group: str, detail: str, seen: Seen) -> None:
        """Report the problem that the streams group's status indicates. The report includes the coordinator's detail message."""
        raise NotImplementedError


class MissingSourceTopic(_NotReady):
    """Detects a topology with a source topic that does not exist."""

    kind = "missing-source-topic"
    lesson = "word-count"
    title = translatable("Source topic does not exist")
    advice = translatable("Create the topic before the application starts, or correct its name in the topology.")
    status = StreamsStatusCode.MISSING_SOURCE_TOPICS

    def tell(self, client: Client, group: str, detail: str, seen: Seen) -> None:
        member = self.cluster.members.get(seen.request.member_id)
        missing = [] if member is None else sorted(member.topics - self.cluster.topics.keys())
        text = translatable("No tasks are assigned to application {group}. The coordinator reports: {detail}").format(
            group=group, detail=detail
        )
        if missing:
            text = joined((text, self.cluster.nearest_topic(missing[0])), " ")
        self.report(client, text, subject=group, group=group, topic=missing[0] if missing else "", proof=[seen.id], verdict=_NO_TASKS)


class NotCopartitioned(_NotReady):
    """Detects a join between topics that have different partition counts. Also detects an internal topic that no longer matches its source
    topic.
    """

    kind = "not-copartitioned"
    lesson = "joins"
    title = translatable("Topics are not co-partitioned")
    advice = translatable("Joined topics must have the same number of partitions. Add partitions, or call repartition() before the join.")
    status = StreamsStatusCode.INCORRECTLY_PARTITIONED_TOPICS

    def tell(self, client: Client, group: str, detail: str, seen: Seen) -> None:
        text = translatable("No tasks are assigned to application {group}. The coordinator reports: {detail}").format(
            group=group, detail=f"{detail}."
        )
        advice = None
        if detail.startswith("Existing topic"):
            advice = translatable(
                "An existing internal topic has the wrong number of partitions for this topology. Delete the group and its internal topics."
            )
        self.report(client, text, subject=group, group=group, proof=[seen.id], advice=advice, verdict=_NO_TASKS)


class _StreamThreadDiagnosis(ClientDiagnosis):
    """Base class for checks that detect problems in individual Kafka Streams threads. Supports both group protocols."""

    lasts_ms = 0

    def review(self) -> None:
        for name, group in self.cluster.groups.items():
            if group.streams is not None:
                texts = self.texts(name, group)
                for member in group.members:
                    if member.member_id in texts:
                        proof = [
                            seen_member.join for seen_member in [self.cluster.members.get(member.member_id)] if seen_member is not None
                        ]
                        setting = self.setting_of(group)
                        self.report(
                            self.cluster.client_of(member), texts[member.member_id], subject=name, group=name, proof=proof, setting=setting
                        )
                    else:
                        self.resolve(self.cluster.client_of(member), name)

    def texts(self, name: str, group: GroupLevel) -> dict[str, str]:
        """Return a description of the problem for each affected member, keyed by member id."""
        raise NotImplementedError

    def setting_of(self, group: GroupLevel) -> str:
        raise NotImplementedError


class MoreInstancesThanTasks(_StreamThreadDiagnosis):
    """Detects a stream thread that has no active or standby task because there are not enough tasks. Only stable groups are checked."""

    kind = "more-instances-than-tasks"
    lesson = "word-count"
    title = translatable("More instances than tasks")
    advice = translatable(
        "Each task runs on a single thread. Run fewer instances, reduce {setting}, or add partitions to the source topics."
    )
    severity = "hint"

    def texts(self, name: str, group: GroupLevel) -> dict[str, str]:
        threads = () if group.streams is None else group.streams.members
        tasks = sum(len(thread.active) for thread in threads)
        if group.state != "Stable" or not 0 < tasks < len(threads):
            return {}
        idle = {thread.member_id for thread in threads if not (thread.active or thread.standby or thread.warmup)}
        text = translatable("{client} has no tasks assigned. Application {group} has more stream threads ({threads}) than tasks ({tasks}).")
        return {
            member.member_id: text.format(client=self.cluster.client_of(member), group=name, threads=len(threads), tasks=tasks)
            for member in group.members
            if member.member_id in idle
        }

    def setting_of(self, group: GroupLevel) -> str:
        return "num.stream.threads"


class LongRestore(_StreamThreadDiagnosis):
    """Detects an active task that is not processing records because its state store is still being restored from the changelog."""

    kind = "long-restore"
    lesson = "word-count"
    title = translatable("Processing blocked by state restoration")
    advice = translatable(
        "Preserve state.dir across restarts. Set {setting} to 1 to keep a standby copy of the state store on another instance."
    )
    warns_after_ms = 10_000
    TOLD_AFTER_MS: Final = 2_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        # The time at which each member was first seen restoring its state, keyed by group and then by member id.
        self._since_ms: Recent[str, dict[str, float]] = Recent(200)

    def texts(self, name: str, group: GroupLevel) -> dict[str, str]:
        cluster = self.cluster
        by_member: dict[str, list[StoreRestore]] = {}
        for restore in restores(group, cluster.restore_consumers.values(), self._high_watermark):
            by_member.setdefault(restore.member_id, []).append(restore)
        before = self._since_ms.get(name, {})
        since_ms = self._since_ms[name] = {member_id: before.get(member_id, cluster.now_ms) for member_id in by_member}
        text = translatable(
            "{client} in application {group} has been restoring state from {topics} for {span} and is still {left} offsets behind. "
            "These tasks are blocked until the restore finishes: {tasks}."
        )
        return {
            member.member_id: text.format(
                client=self.cluster.client_of(member),
                group=name,
                topics=listed(sorted({restore.topic for restore in own})),
                span=seconds(waited_ms),
                left=sum(restore.end_offset - restore.offset for restore in own),
                tasks=listed(list(dict.fromkeys(f"{restore.task[0]}_{restore.task[1]}" for restore in own))),
            )
            for member in group.members
            if (own := by_member.get(member.member_id)) and (waited_ms := cluster.now_ms - since_ms[member.member_id]) >= self.TOLD_AFTER_MS
        }

    def _high_watermark(self, topic: str, partition: int) -> int | None:
        replica = self.cluster.leader_replica(topic, partition)
        return None if replica is None else replica.high_watermark

    def setting_of(self, group: GroupLevel) -> str:
        return "group.streams.num.standby.replicas" if group.group_type == "streams" else "num.standby.replicas"


DIAGNOSES: Final = (MissingSourceTopic, NotCopartitioned, MoreInstancesThanTasks, LongRestore)
