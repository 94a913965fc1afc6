"""Removes the group members that a program has left behind, so that nothing waits for their sessions to expire."""

from collections.abc import Callable, Collection
from typing import Final

from PySide6.QtCore import QObject

from kafkalab.ui.bridge.calls import Call, Several, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext

TIMEOUT_MS: Final = 20_000


def send_unrecorded(context: WindowContext, asked: Call | Several, on_result: Callable[[CommandResult], object] | None = None) -> None:
    """Send a command that Undo passes over, just as it does not notice a program that is started in a terminal."""
    with context.undo.unrecorded():
        context.gateway.do(asked, on_result)


class MemberRemoval(QObject):
    """Asks until the members are gone, because a coordinator keeps a member while it has not seen its connection close.

    :param instances: the processes that have exited.
    :param on_end: called once the members are gone, or cannot be removed.
    """

    def __init__(
        self, context: WindowContext, group_ids: Collection[str], instances: Collection[str], on_end: Callable[[], object] = lambda: None
    ) -> None:
        super().__init__(context)
        self._context = context
        self._group_ids = sorted(group_ids)
        self._instances = instances
        self._on_end = on_end
        self._deadline_ms = context.player.history.live.now_ms + TIMEOUT_MS
        self._is_asking = False
        context.changed.connect(self._check)
        # The first request does not depend on the model, which may not show a member yet.
        self._ask()

    def _ask(self) -> None:
        removals = [call("remove_exited_members", group_id) for group_id in self._group_ids]
        self._is_asking = True
        send_unrecorded(self._context, Several(removals, tr("Remove members"), ""), self._take_result)

    def _take_result(self, result: CommandResult) -> None:
        self._is_asking = False
        if not result.ok or self._is_over():
            self._end()

    def _check(self) -> None:
        if self._is_asking:
            return
        if self._is_over():
            self._end()
        else:
            self._ask()

    def _is_over(self) -> bool:
        live = self._context.player.history.live
        members = (member for group_id in self._group_ids if group_id in live.groups for member in live.groups[group_id].members)
        return live.now_ms > self._deadline_ms or all(member.instance not in self._instances for member in members)

    def _end(self) -> None:
        self._context.changed.disconnect(self._check)
        self.deleteLater()
        self._on_end()
