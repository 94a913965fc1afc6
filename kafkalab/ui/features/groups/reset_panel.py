"""The controls that preview and apply an offset reset, above the partitions on an application's page."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.client import tool_lines
from kafkalab.client.resets import OffsetChange
from kafkalab.records.times import format_time
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.features.groups.reset_form import Reset, ResetForm
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.shell.changes.consent import ConsentDialog
from kafkalab.ui.shell.changes.interruption import Interruption
from kafkalab.ui.shell.changes.members import RemoveMembersButton
from kafkalab.ui.shell.changes.parts import StatusLine, ToolLine, padded_row, stage_column
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.changes.restart_offer import RestartOffer
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import set_role
from kafkalab.ui.widgets.boxes import hbox

ASK_INTERVAL_S: Final = 2.0


class ResetPanel(StageView):
    """Resets a group's offsets. It takes no room until the form is opened.

    Kafka allows a reset only while the group is empty, so the user can defer the reset until the last member leaves.
    """

    PARTS = (Part.GROUPS, Part.RATES)

    def __init__(
        self, context: WindowContext, chosen: Callable[[], Group | None], show_preview: Callable[[Sequence[OffsetChange] | None], None]
    ) -> None:
        super().__init__()
        self._context, self._chosen = context, chosen
        self._show_preview = show_preview
        self._group_id = ""
        self._reset: Reset | None = None
        self._changes: Sequence[OffsetChange] = ()
        self._problem = ""
        self._waiting: dict[str, Reset] = {}
        self._interruptions: dict[str, Interruption] = {}  # keyed by group id
        self._is_resetting = False
        self._resetting_group = ""
        self._preview = Query(context, self, lambda reason: self._previewed((), reason))
        self._final = Query(context, self, self._failed)

        self.form = ResetForm()
        self._is_form_requested = False
        self.close_button = QPushButton(tr("Close"))
        self.close_button.clicked.connect(self._close_form)
        self._form_row = QWidget()
        hbox((self.form, 1), self.close_button, on=self._form_row, margins=(0, 0, DOCK_PADDING, 0), spacing=0)
        self.status = StatusLine()
        self.button = QPushButton()
        self.remove_members = RemoveMembersButton(context, lambda reason: context.tell(reason, error=True))
        self.restart = RestartOffer(context)
        self.tool_line = ToolLine(context)
        column = stage_column(self)
        column.addWidget(self._form_row)
        self._button_row, self._tool_row = QWidget(), QWidget()
        self._button_row.setLayout(padded_row(self.button, self.remove_members, self.status, self.restart, grows=self.status))
        self._tool_row.setLayout(padded_row(self.tool_line))
        column.addWidget(self._button_row)
        column.addWidget(self._tool_row)
        self.form.changed.connect(self._read_form)
        self.form.field.returnPressed.connect(self.button.click)
        self.button.clicked.connect(self._on_reset_clicked)
        self.restart.toggled.connect(self._show)
        context.selection.changed.connect(self._refresh_when_seen)
        context.undo.replayed.connect(self._read_form)

    def apply(self, changes: ChangeSet) -> None:
        """Apply model changes. A pending offset reset runs even while the tab is hidden."""
        self._start_pending_resets()
        super().apply(changes)

    def refresh(self) -> None:
        """Show the selected group, and update the reset preview."""
        super().refresh()
        group = self._chosen()
        self.form.offer(
            sorted(group.partitions) if group else (),
            sorted(name for name, topic in self._context.cluster.topics.items() if not topic.internal),
        )
        if (group_id := group.group_id if group else "") != self._group_id:
            if self._group_id:
                # Clear the form when the selection changes. Deleting a group also changes the selection. If the form kept its input,
                # pressing Return would reset the offsets of the newly selected group.
                self._is_form_requested = False
                self.form.clear()
            self._group_id = group_id
            self.form.scope.setCurrentIndex(0)
            self._read_form()
        self._show()

    def open_form(self) -> None:
        """Show the reset form and focus its input field."""
        self.refresh()
        self._is_form_requested = True
        self._show()
        self.form.setFocus(Qt.FocusReason.ShortcutFocusReason)

    def _close_form(self) -> None:
        self._is_form_requested = False
        self.form.clear()
        self._read_form()

    def _read_form(self) -> None:
        self._preview.cancel()
        self._reset = None
        self._changes = ()
        self._problem = ""
        try:
            if self._group_id:
                self._reset = self._waiting.get(self._group_id) or self.form.reset(self._group_id, int(self._context.cluster.now_ms))
        except ValueError as e:
            self._problem = tr_message(str(e))
        set_role(self.form.field, "invalid" if self._problem else "")
        self._show()

    def _previewed(self, changes: Sequence[OffsetChange], problem: str = "") -> None:
        self._changes, self._problem = changes, problem
        self._show()

    def _show(self) -> None:
        if self._reset is not None and self._preview.is_due(ASK_INTERVAL_S):
            self._preview.ask(self._reset.plan, self._previewed)
        group = self._context.cluster.groups.get(self._group_id)
        members, is_waiting = len(group.members) if group else 0, self._group_id in self._waiting
        locked = self._context.gateway.why_not()
        tool = self._reset.tool if self._reset else []
        self.tool_line.show_tool(tool_lines.for_share_group(tool) if tool and group and group.is_share_type else tool)
        is_form_open = self._is_form_requested or bool(self._reset or self._problem)
        self._show_preview(self._changes if is_form_open else None)
        self._form_row.setVisible(is_form_open)
        self.close_button.setEnabled(not is_waiting)
        self._button_row.setVisible(bool(self._reset or self._problem))
        self._tool_row.setVisible(bool(self.tool_line.words()))
        self.form.setEnabled(not is_waiting and not self._context.is_past)
        is_interrupting = self._group_id in self._interruptions
        if not is_interrupting:
            self.restart.offer([self._group_id] if self._reset is not None and not locked and not is_waiting else [])
        self.restart.setEnabled(not is_interrupting)
        in_the_way = self.restart.plan.remaining(group.members if group else ())
        self.button.setText(tr("Stop waiting") if is_waiting else tr("Reset when group is empty") if in_the_way else tr("Reset offsets"))
        self.button.setEnabled(is_waiting or (bool(self._changes) and not locked and not self._is_resetting))
        self.button.setToolTip(visible_lines(locked or tr("Offsets can only be reset when the group has no members.")))
        self.remove_members.offer([group] if group is not None and in_the_way and self._reset is not None and not locked else [])
        if self._problem:
            self.status.say(self._problem, "error")
        elif is_waiting and is_interrupting and not in_the_way:
            self.status.say(tr("Waiting for the clients to stop…"))
        elif is_waiting:
            self.status.say(
                trn(
                    "Waiting for {n} member to leave. Stop the consumers.", "Waiting for {n} members to leave. Stop the consumers.", members
                ),
                "warn",
            )
        elif self._reset is not None:
            when = [format_time(self._reset.target.number)[:-4]] if self._reset.target.kind == "time" else []
            self.status.say(
                " · ".join([short_name(self._group_id), *when, *_effects(self._changes)]) if self._changes else tr("Querying the cluster…"),
                "",
            )
        else:
            self.status.say("")

    # --- carrying out ----------------------------------------------------------------------------

    def _on_reset_clicked(self) -> None:
        if self._waiting.pop(self._group_id, None) is not None:
            self._end_interruption(self._group_id, is_changed=False)
            self._read_form()
        elif self._reset is not None:
            reset = self._reset.as_previewed(self._changes)
            if self._context.consent.applies:
                self._ask_for_consent(reset)
            else:
                self._schedule(reset)

    def _ask_for_consent(self, reset: Reset) -> None:
        """Ask now, because the reset may have to wait for the group's members to leave."""
        asked = _setting_offsets(reset.group, self._changes)
        effects = _effects(self._changes)
        if (group := self._context.cluster.groups.get(reset.group)) is not None and group.members:
            effects.append(tr("These numbers can change until the group is empty."))
        loss = "\n".join(effects) or self._context.consent.warning_of(asked)
        dialog = ConsentDialog(self._context, tr_message(call("reset_offsets", reset.group).text()), loss)
        dialog.accepted.connect(partial(self._schedule, reset))
        dialog.open()

    def _schedule(self, reset: Reset) -> None:
        self._waiting[reset.group] = reset
        if reset.group == self._group_id:
            self._reset = reset
            if not self.restart.plan.is_empty:
                on_failure = partial(self._give_up, reset.group)
                self._interruptions[reset.group] = Interruption(self._context, self.restart.plan, self._start_pending_resets, on_failure)
        self._start_pending_resets()
        self._show()

    def _give_up(self, group_id: str, reason: str) -> None:
        self._waiting.pop(group_id, None)
        self._end_interruption(group_id, is_changed=False)
        self._context.tell(tr("The offsets were not reset: {reason}").format(reason=reason), error=True)

    def _end_interruption(self, group_id: str, *, is_changed: bool) -> None:
        if (interruption := self._interruptions.pop(group_id, None)) is not None:
            interruption.end(is_changed=is_changed)

    def _start_pending_resets(self) -> None:
        if self._context.is_past:
            return
        for group_id, reset in list(self._waiting.items()):
            if (group := self._context.cluster.groups.get(group_id)) is None:
                del self._waiting[group_id]
                self._end_interruption(group_id, is_changed=False)
            elif not group.members and not self._is_resetting and not self._is_stopping_programs(group_id):
                del self._waiting[group_id]
                self._is_resetting = True
                self._resetting_group = group_id
                # Recompute the plan, because members may have committed offsets as they left. Undo must restore the offsets that the reset
                # actually overwrites.
                self._final.ask(reset.plan, partial(self._commit, reset))

    def _is_stopping_programs(self, group_id: str) -> bool:
        return group_id in self._interruptions and not self._interruptions[group_id].is_ready

    def _commit(self, reset: Reset, changes: Sequence[OffsetChange]) -> None:
        def finished(result: CommandResult) -> None:
            self._is_resetting = False
            self._end_interruption(reset.group, is_changed=result.ok)
            done = " · ".join([tr("Offsets for {group} were reset").format(group=short_name(reset.group)), *_effects(changes)])
            if not result.ok:
                self._context.tell_failure(result)
                return
            if reset == self._reset:
                self._close_form()
            self._context.tell(done)

        asked = _setting_offsets(reset.group, changes)
        old = {str(change.partition): None if change.old is None else tuple(change.old) for change in changes}
        self._context.consent.give(asked)
        self._context.undo.do(asked, call("set_offsets", reset.group, old), finished)

    def _failed(self, reason: str) -> None:
        self._is_resetting = False
        self._give_up(self._resetting_group, reason)


def _setting_offsets(group_id: str, changes: Sequence[OffsetChange]) -> Call:
    return call("set_offsets", group_id, {str(change.partition): change.new for change in changes})


def _effects(changes: Sequence[OffsetChange]) -> list[str]:
    words = []
    if again := -sum(min(0, change.shift) for change in changes):
        words.append(trn("{n} record will be read again", "{n} records will be read again", again))
    if skipped := sum(max(0, change.shift) for change in changes):
        words.append("▲ " + trn("{n} record will be skipped", "{n} records will be skipped", skipped))
    if limited := sum(change.new != change.wanted for change in changes):
        words.append(trn("{n} offset was clamped to the valid range", "{n} offsets were clamped to the valid range", limited))
    return words
