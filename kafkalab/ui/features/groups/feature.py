"""Adds the table of groups, the tabs for offsets and rebalances, and the actions that change a group."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.groups.chosen import ChosenGroup
from kafkalab.ui.itemmodels.facts import group_table, text_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.entities import Group
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.changes.actions import add_change, focus_on_click
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.questions import Order
from kafkalab.ui.shell.stage import GROUPS


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    chosen = ChosenGroup(context)

    def overview() -> QWidget:
        from kafkalab.ui.features.groups.overview import GroupsOverview

        return GroupsOverview(context)

    def members() -> QWidget:
        from kafkalab.ui.features.groups.members_tab import GroupsView

        view = GroupsView(context.cluster, context.selection, context.registry)
        view.follow(context.selection.latest(LinkKind.GROUP))
        return view

    def offsets() -> QWidget:
        from kafkalab.ui.features.groups.offsets_tab import OffsetsTab

        return OffsetsTab(context, chosen)

    def rebalances() -> QWidget:
        from kafkalab.ui.features.groups.rebalances_tab import RebalancesTab

        return RebalancesTab(context, chosen)

    def ask(order: Order) -> None:
        from kafkalab.ui.features.groups.questions import ask_about_group

        ask_about_group(context, order)

    for command in ("reset_offsets", "set_offsets", "remove_members", "delete_group"):
        context.questions.add(command, ask)
    context.set_overview(GROUPS, overview, help_page="groups.md")
    page = context.add_tab(GROUPS, "members", tr("Members"), members, order=10)
    page.facts = lambda: text_table((), ()) if (group := chosen()) is None else group_table(group)
    context.add_tab(GROUPS, "offsets", tr("Offsets"), offsets, order=20, help_page="groups.md#offsets")
    context.add_tab(GROUPS, "rebalances", tr("Rebalances"), rebalances, order=30, help_page="groups.md#rebalances")
    _GroupActions(context, chosen).register()


class _GroupActions:
    """They act on the selected group, or on the one that the Groups view shows."""

    def __init__(self, context: WindowContext, chosen: ChosenGroup) -> None:
        self._context = context
        self._chosen = chosen

    def register(self) -> None:
        context = self._context
        add_change(
            context, "groups.reset", tr("Reset offsets…"), "reset_offsets", focus_on_click(context, GROUPS, "offsets"), self._why_no_group
        )
        tip = tr("Saves the committed offsets as a CSV file, to which the group can be reset later.")
        context.registry.add("groups.export", tr("Export offsets…"), self._export, menu="Group", tip=tip, why_not=self._why_no_group)
        add_change(context, "groups.remove_members", tr("Remove members…"), "remove_members", self._remove_members, self._why_no_members)
        add_change(context, "groups.delete", tr("Delete group…"), "delete_group", self._delete, self._why_no_deletion)
        names = ("groups.reset", "groups.export", "groups.remove_members", "groups.delete")
        context.add_menu_entries([LinkKind.GROUP], *names)
        for name in names:
            context.add_inspector_button([LinkKind.GROUP], name)

    def _group(self) -> Group | None:
        link = self._context.selection.link
        if link is not None and link.kind is LinkKind.GROUP:
            return self._context.cluster.groups.get(link.name)
        return self._chosen() if self._context.stage.current == GROUPS else None

    def _why_no_group(self) -> str:
        return "" if self._group() else tr("Select a group first.")

    def _why_no_members(self) -> str:
        return tr("The group has no members.") if (group := self._group()) and not group.members else self._why_no_group()

    def _why_no_deletion(self) -> str:
        return tr("A group can be deleted once it has no members.") if (group := self._group()) and group.members else self._why_no_group()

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
