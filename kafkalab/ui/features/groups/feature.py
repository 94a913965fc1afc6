"""Adds the table of groups, the tabs for rebalances and records in flight, and the actions that change a group."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups.auto_removal import add_auto_removal
from kafkalab.ui.features.groups.heading import group_line
from kafkalab.ui.features.groups.record_times import RecordTimes
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from kafkalab.ui.shell.services.applications import shown_application, shown_group
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.client.resets import OffsetChange


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    chosen = partial(shown_group, context)

    def overview() -> QWidget:
        from kafkalab.ui.features.groups.overview import GroupsOverview

        return GroupsOverview(context)

    def reset_panel(show_preview: Callable[[Sequence[OffsetChange] | None], None]) -> QWidget:
        from kafkalab.ui.features.groups.reset_panel import ResetPanel

        return context.adopt(ResetPanel(context, chosen, show_preview))

    def in_flight() -> QWidget:
        from kafkalab.ui.features.groups.in_flight_tab import InFlightTab

        return InFlightTab(context, chosen)

    def rebalances() -> QWidget:
        from kafkalab.ui.features.groups.rebalances_tab import RebalancesTab

        return RebalancesTab(context, chosen)

    def ask(order: Order) -> None:
        from kafkalab.ui.features.groups.questions import ask_about_group

        ask_about_group(context, order)

    for command in ("reset_offsets", "set_offsets", "remove_members", "delete_group"):
        context.questions.add(command, ask)
    RecordTimes(context)
    context.services.reset_panel = reset_panel
    context.services.group_line = lambda group: group_line(group, context.cluster.now_ms)
    context.add_tab(CLIENTS, "groups", tr("Groups"), overview, order=20, help_page="groups.md")
    tab = context.add_tab(CLIENT, "rebalances", tr("Rebalances"), rebalances, order=25, help_page="groups.md#rebalances")
    tab.is_offered = lambda: chosen() is not None
    tab = context.add_tab(
        CLIENT, "in_flight", tr("Records in flight"), in_flight, order=22, help_page="share-groups.md#inspect-a-share-group"
    )
    # The tab is unavailable for an external cluster. Only partition leaders track in-flight records, and no Kafka API exposes those
    # records.
    tab.is_offered = lambda: (group := chosen()) is not None and group.is_share_type and context.cluster.can("see_node_states")
    _GroupActions(context).register()
    add_auto_removal(context)


class _GroupActions:
    """The actions for the selected or displayed group."""

    def __init__(self, context: WindowContext) -> None:
        self._context = context

    def register(self) -> None:
        context = self._context
        on = [LinkKind.GROUP, LinkKind.APPLICATION]
        action = partial(Action, on=on, why_not=self._why_no_group, is_offered=self._is_offered)
        add_change(context, action("groups.reset", tr("Reset offsets…"), self._open_reset, commands=["reset_offsets", "set_offsets"]))
        tip = tr("Moves a stopped group past a record that it cannot process.")
        context.registry.add(
            action("groups.skip", tr("Skip a record…"), self._skip_next, menu="Group", tip=tip, why_not=self._why_no_skip, needs="change")
        )
        if context.has_cluster and context.cluster.can("change"):
            context.notice_handlers["skip"] = lambda subject: self._skip_at(*subject)
            context.notice_handlers["skip_chosen"] = lambda subject: self._skip_at(*subject, is_chosen=True)
        tip = tr("Saves the committed offsets to a CSV file that you can use to reset the group later.")
        context.registry.add(action("groups.export", tr("Export offsets…"), self._export, menu="Group", tip=tip))
        for name, text, run, command, why_not in (
            ("groups.remove_members", tr("Remove members…"), self._remove_members, "remove_members", self._why_no_members),
            ("groups.delete", tr("Delete group…"), self._delete, "delete_group", self._why_no_deletion),
        ):
            add_change(context, action(name, text, run, commands=[command], why_not=why_not, destroys=True))
        context.add_inspector_button([LinkKind.GROUP], "groups.reset")

    def _group(self) -> Group | None:
        link = self._context.selection.link
        is_selected = link is not None and link.kind in (LinkKind.GROUP, LinkKind.APPLICATION)
        shown = shown_application(self._context)
        return shown.group if (shown.link == link if is_selected else self._context.stage.current == CLIENT) else None

    def _is_offered(self) -> bool:
        """Omit the actions while an application without a group is selected."""
        link = self._context.selection.link
        return link is None or link.kind is not LinkKind.APPLICATION or self._group() is not None

    def _why_no_group(self) -> str:
        return "" if self._group() else tr("Select a group first.")

    def _why_no_members(self) -> str:
        if (group := self._group()) and group.is_share_type:
            return tr("Kafka does not support removing members from a share group.")
        return tr("The group has no members.") if group and not group.members else self._why_no_group()

    def _why_no_deletion(self) -> str:
        return tr("Only groups without members can be deleted.") if (group := self._group()) and group.members else self._why_no_group()

    def _why_no_skip(self) -> str:
        group = self._group()
        if group is not None and not group.partitions:
            return tr("The group has no partitions or offsets.")
        return _why_not_skippable(group) or self._why_no_group()

    def _skip_next(self) -> None:
        from kafkalab.ui.features.groups.skip_dialog import SkipDialog

        if (group := self._group()) and group.partitions:
            SkipDialog(self._context, group.group_id).open()

    def _skip_at(self, group_id: str, topic: str, partition: int, offset: int | None, *, is_chosen: bool = False) -> None:
        from kafkalab.ui.features.groups.skip_dialog import SkipDialog

        context = self._context
        if reason := context.gateway.why_not() or _why_not_skippable(context.cluster.groups.get(group_id)):
            context.tell(reason)
        else:
            SkipDialog(context, group_id, TopicPartition(topic, partition), offset, is_chosen=is_chosen).open()

    def _open_reset(self) -> None:
        from kafkalab.ui.features.groups.reset_panel import ResetPanel

        self._context.show_page(CLIENT, "summary")
        if (panel := self._context.stage.tab.findChild(ResetPanel)) is not None:
            panel.open_form()

    def _export(self) -> None:
        from kafkalab.ui.features.groups.dialogs import ask_to_export

        if group := self._group():
            ask_to_export(self._context, group)

    def _remove_members(self) -> None:
        from kafkalab.ui.features.groups.dialogs import RemoveMembersDialog

        if group := self._group():
            RemoveMembersDialog(self._context, group).open()

    def _delete(self) -> None:
        from kafkalab.ui.features.groups.dialogs import ask_to_delete

        if group := self._group():
            ask_to_delete(self._context, group)


def _why_not_skippable(group: Group | None) -> str:
    if group is not None and group.is_share_type:
        return tr("A share group skips a record by itself once the record reaches the delivery limit.")
    return ""
