"""Tells what was added to the demo from what belongs to the user. Does not use Qt."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from kafkalab.client.built_in_names import FORM_CLIENT_ID, is_built_in
from kafkalab.ui.bridge.programs import ProgramSpec
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group


def uses_only(spec: ProgramSpec, topic: str) -> bool:
    """Whether a built-in client uses this topic and no other."""
    return set(spec.topics.values()) == {topic}


class UserData(NamedTuple):
    """What the user's own clients have left in the demo topic."""

    writers: list[str]  # applications that wrote records
    groups: list[str]  # groups that committed offsets


@dataclass(slots=True)
class Additions:
    """The built-in clients that have used the demo topic, and the groups that they created. Removed clients still count."""

    client_ids: set[str] = field(default_factory=set)
    group_ids: set[str] = field(default_factory=set)

    def note(self, specs: Iterable[ProgramSpec], cluster: ClusterModel, topic: str) -> None:
        """Take note of clients before they start, while a group that they will create does not exist yet."""
        for spec in specs:
            if uses_only(spec, topic):
                self.client_ids.add(spec.name)
                if spec.kind == "consumer" and spec.text("group.id") not in cluster.groups:
                    self.group_ids.add(spec.text("group.id"))

    def user_data(self, cluster: ClusterModel, topic: str) -> UserData:
        """Return whose records and offsets would be deleted with the topic."""
        writers = {cluster.label_of(each.application) for each in cluster.ledger.writers(topic) if not self._is_own(each.application)}
        groups = [
            group.group_id for group in cluster.groups.values() if _has_offsets(group, topic) and not self.is_own_group(cluster, group)
        ]
        return UserData(sorted(writers), sorted(groups))

    def _is_own(self, application: str) -> bool:
        return application in self.client_ids or application == FORM_CLIENT_ID or is_built_in(application)

    def is_own_group(self, cluster: ClusterModel, group: Group) -> bool:
        """Whether the demo or an added client created a group, and no application of the user has used it."""
        users = {name for name, application in cluster.applications.items() if group.group_id in application.groups}
        users.update(map(cluster.application_of, group.members))
        is_created_here = group.group_id in self.group_ids or any(map(is_built_in, users))
        return is_created_here and all(map(self._is_own, users))


def _has_offsets(group: Group, topic: str) -> bool:
    return any(place.topic == topic and place.committed >= 0 for place in group.partitions.values())
