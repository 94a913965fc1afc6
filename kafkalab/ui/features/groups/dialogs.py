"""The dialogs for removing group members, deleting a group and exporting a group's offsets."""

from pathlib import Path

from kafkalab.client import tool_lines
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.features.groups.lanes import partition_words
from kafkalab.ui.features.groups.offset_files import write_offsets
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.client_names import is_chosen_client_id
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog, confirm
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.saving import ask_path


class RemoveMembersDialog(ChangeDialog):
    """Asks whether to remove a specific member or all members from a group."""

    def __init__(self, context: WindowContext, group: Group) -> None:
        note = tr("The group rebalances without waiting for the session timeout. Consumers that are still running will rejoin.")
        super().__init__(context, tr("Remove members from {group}").format(group=group.group_id), tr("Remove"), note)
        self._group = group
        self.member = Chooser(tr("Member"))
        names = {member.member_id: group.member_names[member.member_id] for member in group.members}
        for group_member in group.members:
            self.member.addItem(f"{names[group_member.member_id]} · {group_member.client_host}", group_member.member_id)
        self.member.addItem(tr("All members"), None)
        self.add_field(tr("Member"), self.member)

    def read(self) -> Call:
        return call("remove_members", self._group.group_id, self.member.currentData())

    def python(self) -> str:
        """Select the member without its generated ids, which change at its next start. If that is impossible, no call is shown."""
        group = self._group
        member = next((each for each in group.members if each.member_id == self.member.currentData()), None)
        if member is None or len(group.members) == 1:
            return call("remove_members", group.group_id).python
        is_unique = sum(each.client_id == member.client_id for each in group.members) == 1
        if member.instance_id or (is_unique and is_chosen_client_id(member.client_id)):
            return call("remove_members", group.group_id, member.instance_id or member.client_id).python
        return ""

    def check(self) -> None:
        freed = [tp for member in self._group.members if self.member.currentData() in (None, member.member_id) for tp in member.assignment]
        self.effect.setText(
            tr("The following partitions will be revoked: {partitions}.").format(partitions=partition_words(freed)) if freed else ""
        )
        super().check()


def committed_offsets(group: Group) -> dict[str, tuple[int, str]]:
    """Return the group's committed offsets in the format that ``set_offsets`` expects."""
    return {str(tp): (place.committed, place.metadata) for tp, place in group.partitions.items() if place.committed >= 0}


def ask_to_delete(context: WindowContext, group: Group) -> None:
    """Open the dialog that deletes a group."""
    name, offsets = group.group_id, committed_offsets(group)
    deletion = call("delete_group", name)
    tool = tool_lines.delete_group(name)
    if group.is_share_type:
        # Undo cannot restore a share group. Undo writes the saved offsets back, which would recreate the group as a consumer group.
        note = tr("New members will start at the position set by share.auto.offset.reset. No records are deleted. This cannot be undone.")
        confirm(context, deletion, tr("Delete group"), note=note, tool=tool_lines.for_share_group(tool))
        return
    note = tr("New consumers will start at the position set by auto.offset.reset. No records are deleted, and Undo restores the offsets.")
    undo = call("set_offsets", name, offsets) if offsets else None
    effect = trn(
        "Deletes {group} and its {n} committed offset.", "Deletes {group} and its {n} committed offsets.", len(offsets), group=visible(name)
    )
    confirm(context, deletion, tr("Delete group"), effect, note=note, tool=tool, undo=undo)


def ask_to_export(context: WindowContext, group: Group) -> None:
    """Ask for a file, and write the group's offsets to it."""

    def write(path: Path) -> None:
        offsets = {tp: place.committed for tp, place in group.partitions.items() if place.committed >= 0}
        context.jobs.start(
            lambda _: write_offsets(path, offsets),
            on_result=lambda _: context.tell(tr("Saved to {path}").format(path=path)),
            on_error=lambda error: context.tell(tr("Could not write {path}: {reason}").format(path=path, reason=error), error=True),
        )

    ask_path(context.window, "offsets.csv", "CSV (*.csv)", write)
