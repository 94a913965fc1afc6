"""Diagnoses members that do not belong together in one group."""

from collections import Counter
from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.applications.state import Verdict
from kafkalab.analysis.applications.stoppages import SHUTDOWN_MS_MAX
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, listed
from kafkalab.analysis.findings.members import HEARTBEATS
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey


class SameInstanceId(ClientDiagnosis):
    """Detects a static member that the coordinator rejects because another member has the same instance id."""

    kind = "same-instance-id"
    lesson = "rebalance"
    title = translatable("Duplicate instance id")
    advice = translatable("Give each running consumer its own {setting}.")
    setting = "group.instance.id"
    apis = (*HEARTBEATS, ApiKey.JOIN_GROUP, ApiKey.SYNC_GROUP, ApiKey.OFFSET_COMMIT)

    def on_request(self, seen: Seen) -> None:
        if seen.row.error_code not in (Errors.FENCED_INSTANCE_ID, Errors.UNRELEASED_INSTANCE_ID) or (request := seen.request) is None:
            return
        instance = getattr(request, "group_instance_id", None) or getattr(request, "instance_id", None)
        if not instance:
            return
        group = request.group_id
        twins = [
            member
            for member_id, member in self.cluster.members.items()
            if (member.group, member.instance_id) == (group, instance) and member_id != request.member_id
        ]
        # The other member may not be known yet, because its JoinGroup request may still be waiting for a response.
        other = twins[-1].client if twins and str(twins[-1].client) != str(seen.client) else translatable("another member")
        text = translatable(
            "{client} received {error} from group {group} because {other} joined with the same instance id, {instance}."
        ).format(client=seen.client, error=seen.row.error, group=group, other=other, instance=instance)
        self.report(seen.client, text, subject=group, group=group, proof=[*(twin.join for twin in twins[-1:]), seen.id])


class DifferentSubscriptions(ClientDiagnosis):
    """Detects a stable group whose members subscribe to different topics."""

    kind = "different-subscriptions"
    lesson = "groups"
    title = translatable("Different subscriptions")
    advice = translatable(
        "Give each application its own {setting}. Otherwise, restarting one application triggers a rebalance for the others."
    )
    setting = "group.id"
    warns_after_ms = 10_000
    lasts_ms = 0

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._conflicts: Recent[str, set[tuple[str, frozenset[str]]]] = Recent()
        """The member ids and subscriptions of each group when they last differed."""

    def _may_be_shutting_down(self, client: Client, group: str) -> bool:
        finding = self.findings.get((client, group))
        return finding is not None and finding.is_warning and self.cluster.now_ms - finding.last_ms < SHUTDOWN_MS_MAX

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        """Mark the subscribers of a topic that none of them was assigned. KafkaJS assigns only the topics of the group's leader."""
        active = [finding for finding in self.findings.values() if not finding.is_resolved and finding.group in self.cluster.groups]
        lasting = {finding.group for finding in active if finding.is_warning}
        for name in {finding.group for finding in active}:
            members = list(self.cluster.members_of(self.cluster.groups[name]))
            served = {topic for state, member in members for topic, _ in state.assignment if topic in member.topics}
            for _, member in members:
                for topic in sorted((member.topics & self.cluster.topics.keys()) - served):
                    reason = translatable("Group {group} has assigned {topic} to none of its subscribers.").format(group=name, topic=topic)
                    if name in lasting:
                        yield member.client.application, Verdict("stuck", reason, group=name)
                    else:
                        reason = joined((reason, translatable("Its members may still be changing their subscriptions.")), " ")
                        yield member.client.application, Verdict("ok", reason, is_certain=False, group=name)

    def review(self) -> None:
        for name, group in self.cluster.groups.items():
            members = [member for _, member in self.cluster.members_of(group) if member.topics]
            if not members or group.state != "Stable":
                continue
            ((usual, _),) = Counter(member.topics for member in members).most_common(1)
            other = next(member for member in members if member.topics == usual)
            odd = {member.client: member for member in members if member.topics != usual}
            subscriptions = {(state.member_id, member.topics) for state, member in self.cluster.members_of(group)}
            if odd:
                self._conflicts[name] = subscriptions
            has_only_shrunk = subscriptions < self._conflicts.get(name, set())
            for client in {member.client for member in members} - odd.keys():
                if not (has_only_shrunk and self._may_be_shutting_down(client, name)):
                    self.resolve(client, name)
            for client, member in odd.items():
                if str(client) == str(other.client):
                    text = translatable(
                        "In group {group}, one consumer in {client} subscribes to {topics}, but another subscribes to {other_topics}."
                    )
                    advice = translatable("Use a separate {setting} for each subscription, or subscribe all consumers to the same topics.")
                else:
                    text = translatable("In group {group}, {client} subscribes to {topics}, but {other} subscribes to {other_topics}.")
                    advice = self.advice
                text = text.format(
                    group=name,
                    client=client,
                    topics=listed(sorted(member.topics)),
                    other=other.client,
                    other_topics=listed(sorted(usual)),
                )
                self.report(client, text, subject=name, group=name, proof=[other.join, member.join], advice=advice)


class GroupIdReused(ClientDiagnosis):
    """Detects different local applications that split a topic between them because they use the same group id."""

    kind = "group-id-reused"
    lesson = "groups"
    title = translatable("Different applications in one group")
    advice = translatable("If each application needs all records, give each application its own {setting}.")
    setting = "group.id"
    severity = "hint"

    def review(self) -> None:
        for name, group in self.cluster.groups.items():
            if group.state != "Stable":
                continue
            # Consider only members with a known process id. Without a process id, the application is named after its client id, so two
            # instances of one application could look like different applications.
            local = {state.instance: member for state, member in self.cluster.members_of(group) if state.instance.isdigit()}
            members = sorted(
                (member for member in local.values() if member.connection in self.cluster.connections), key=lambda member: member.joined_ms
            )
            for member in members[1:]:
                first = members[0]
                if member.client.application != first.client.application and (topics := member.topics & first.topics):
                    text = translatable(
                        "{client} and {other} are both in group {group}, so each record in {topics} reaches only one of them."
                    )
                    text = text.format(client=member.client, other=first.client, group=name, topics=listed(sorted(topics)))
                    self.report(member.client, text, subject=name, group=name, proof=[first.join, member.join])


DIAGNOSES: Final = (SameInstanceId, DifferentSubscriptions, GroupIdReused)
