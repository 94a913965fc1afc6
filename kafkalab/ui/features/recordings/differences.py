"""Compares the cluster state at two points in time."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import is_chosen_client_id
from kafkalab.ui.model.core.entities import Group, Topic
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NODE_SIGNS
from kafkalab.ui.theme.formats import UNKNOWN, format_count, format_offset


class ComparedFact(NamedTuple):
    """A single property of a cluster resource, to be compared between two points in time."""

    thing: str
    name: str
    link: Link


class Difference(NamedTuple):
    """A property with its old and new values. A value is None if the property did not exist or was unknown at that time."""

    fact: ComparedFact
    before: str | int | None
    after: str | int | None

    @property
    def step_words(self) -> str:
        """Describe how far an offset has moved."""
        if not isinstance(self.before, int) or not isinstance(self.after, int):
            return ""
        return ("+" if self.after > self.before else "−") + format_count(abs(self.after - self.before))


Facts = Iterator[tuple[ComparedFact, str | int]]


def value_words(value: str | int | None) -> str:
    """Format a value for display."""
    return UNKNOWN if value is None else format_offset(value) if isinstance(value, int) else value


def differences(before: ClusterModel, after: ClusterModel, *, with_internal: bool = False) -> list[Difference]:
    """List the differences. Offset changes are listed after state changes, because offsets change whenever there is traffic."""
    old, new = dict(_cluster_properties(before, with_internal)), dict(_cluster_properties(after, with_internal))
    found = [Difference(fact, old.get(fact), new.get(fact)) for fact in {**old, **new} if old.get(fact) != new.get(fact)]
    return sorted(found, key=lambda difference: isinstance(difference.before, int) or isinstance(difference.after, int))


def _cluster_properties(cluster: ClusterModel, with_internal: bool) -> Facts:
    for _, node in sorted(cluster.nodes.items()):
        yield ComparedFact(node.name, tr("state"), node.link), NODE_SIGNS[node.state].word
    for office in cluster.failover.offices(cluster.now_ms):
        yield ComparedFact(office.name, tr("leader"), office.link), _leader(office.bands[-1].leader, office.bands[-1].epoch)
    for (kind, resource, name), setting in cluster.settings.items():
        value = tr("default") if setting.value is None else tr("hidden") if setting.is_sensitive else setting.value
        is_topic = kind == "topic"
        yield (
            ComparedFact(
                resource if is_topic else f"{kind} {resource}".strip(), name, Link.topic(resource) if is_topic else Link.cluster()
            ),
            value,
        )
    for topic in cluster.sorted_topics:
        if with_internal or not topic.internal:
            yield from _topic_properties(topic)
    for _, group in sorted(cluster.groups.items()):
        yield from _group_properties(cluster, group)


def _topic_properties(topic: Topic) -> Facts:
    for partition in topic.sorted_partitions:
        values: dict[str, str | int] = {
            tr("leader"): _leader(partition.serving_leader, partition.leader_epoch),
            "ISR": _format_ids(sorted(partition.isr)),
            tr("replicas"): _format_ids(partition.replica_ids),
            tr("log start offset"): partition.log_start_offset,
            tr("high watermark"): partition.high_watermark,
            tr("log end offset"): partition.log_end_offset,
        }
        thing, link = str(partition.topic_partition), partition.link
        yield from ((ComparedFact(thing, name, link), value) for name, value in values.items() if value != -1)


def _group_properties(cluster: ClusterModel, group: Group) -> Facts:
    yield ComparedFact(group.group_id, tr("state"), group.link), group.state_text
    yield ComparedFact(group.group_id, tr("assignment"), group.link), group.epoch_words
    names = {member.member_id: _member_name(cluster, member) for member in group.members}
    for tp, place in sorted(group.partitions.items()):
        thing = f"{group.group_id} · {tp}"
        # Members may share a name, so append the last characters of the member id to distinguish them.
        owner = f"{names.get(place.member_id, '')} (…{place.member_id[-4:]})" if place.member_id else tr("none")
        yield ComparedFact(thing, tr("assigned to"), group.link), owner
        if place.committed >= 0:
            yield ComparedFact(thing, tr("committed offset"), group.link), place.committed


def _member_name(cluster: ClusterModel, member: GroupMemberLevel) -> str:
    return member.client_id if is_chosen_client_id(member.client_id) else cluster.label_of(cluster.application_of(member))


def _leader(node_id: int, epoch: int) -> str:
    return tr("none") if node_id < 0 else tr("{node_id} in epoch {epoch}").format(node_id=node_id, epoch=format_offset(epoch))


def _format_ids(node_ids: Iterable[int]) -> str:
    return ", ".join(map(str, node_ids)) or tr("none")
