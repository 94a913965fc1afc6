"""Helps the user to empty groups, for changes that Kafka allows only while a group has no members."""

from collections.abc import Callable, Iterable, Sequence

from PySide6.QtWidgets import QPushButton
from shiboken6 import isValid

from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.bridge.calls import Call, Several, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import join_names, short_name


def is_connected(cluster: ClusterModel, member: GroupMemberLevel) -> bool:
    """Whether a member is known to have an open connection. This is never known on an attached cluster."""
    return any(connection.level.member_id == member.member_id for connection in cluster.connections.values())


def advice_for(cluster: ClusterModel, members: Sequence[GroupMemberLevel]) -> str:
    """Say what the user must do about the members that are in the way, or return an empty string if there are none."""
    if connected := [member for member in members if is_connected(cluster, member)]:
        return tr("Stop {applications} first. Kafka changes the offsets of a group only while it has no members.").format(
            applications=_names_of(cluster, connected)
        )
    if not members:
        return ""
    if cluster.can("see_clients"):
        text = tr("{applications} disconnected without leaving. Remove the group members, or wait until their sessions expire.")
    else:
        text = tr("Stop {applications} first. If it has crashed, remove the members, or wait until their sessions expire.")
    return text.format(applications=_names_of(cluster, members))


def _names_of(cluster: ClusterModel, members: Iterable[GroupMemberLevel]) -> str:
    names = {cluster.label_of(cluster.application_of(member)) or member.client_id for member in members}
    return join_names([short_name(name) for name in sorted(names)])


class RemoveMembersButton(QPushButton):
    """Removes the members that are not known to be connected. It is visible only while there are any."""

    def __init__(self, context: WindowContext, on_failure: Callable[[str], object]) -> None:
        super().__init__(tr("Remove members"), autoDefault=False)
        self._context = context
        self._on_failure = on_failure
        self._removals: list[Call] = []
        self.clicked.connect(self._remove)

    def offer(self, groups: Iterable[Group]) -> None:
        """Set the groups that need to be empty."""
        self._removals = [removal for group in groups for removal in _removals_from(self._context.cluster, group)]
        self.setVisible(bool(self._removals))

    def _remove(self) -> None:
        self.setEnabled(False)
        python = "\n".join(removal.python for removal in self._removals)
        self._context.gateway.do(Several(self._removals, tr("Remove members"), python), self._finish)

    def _finish(self, result: CommandResult) -> None:
        # The dialog may have closed in the meantime.
        if not isValid(self):
            return
        self.setEnabled(True)
        if result.failure is not None:
            self._on_failure(result.failure.answer)


def _removals_from(cluster: ClusterModel, group: Group) -> list[Call]:
    absent = [member for member in group.members if not is_connected(cluster, member)]
    if group.group_type in ("classic", "consumer"):
        return [call("remove_members", group.group_id, member.member_id) for member in absent]
    # Kafka has no request that removes a member from the other types of group.
    return [call("remove_exited_members", group.group_id)] if absent and cluster.can("manage") else []
