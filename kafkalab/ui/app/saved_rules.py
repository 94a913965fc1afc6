"""Saves the fault rules for a cluster that the app runs. When the cluster restarts, the rules are restored but left disabled."""

from typing import Any

from PySide6.QtCore import QObject

from kafkalab.engine.faults.rule_checks import InvalidRule, checked
from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.app.own_session import DesktopApp
from kafkalab.ui.bridge.command_gateway import CommandResult


class SavedRules(QObject):
    """Saves a cluster's fault rules as a list of ``add_rule`` arguments, alongside the user's other saved items. This object lives as long
    as its :class:`DesktopApp`.
    """

    def __init__(self, session: DesktopApp) -> None:
        super().__init__(session)
        self._session = session
        self._context = session.window.context
        self._key = f"rules/{session.switcher.current.key}"
        self._rules: list[Rule] = []
        self._is_saving = False
        session.gateway.finished.connect(self._restore)
        session.pump.changed.connect(self._save)
        self._context.closing.connect(self._stop_saving)

    def _items(self) -> list[object]:
        items = self._context.saved.under(self._key).get("")
        return items if isinstance(items, list) else []

    def _restore(self, result: CommandResult) -> None:
        if result.command.name != "start_cluster" or not result.ok:
            return
        self._rules, self._is_saving = [], True
        if rules := list(filter(None, map(_parse_rule, self._items()))):
            self._context.jobs.start(lambda _: self._session.host.forward("restore_rules", rules))

    def _stop_saving(self) -> None:
        self._is_saving = False

    def _save(self) -> None:
        if self._session.host.may_start:
            # Stop saving the fault rules, because the cluster process has died. The rules are no longer in the model, but the user did not
            # delete them, so the saved copies must be kept.
            self._stop_saving()
        rules = [state.rule for state in self._session.cluster.rules]
        if self._is_saving and rules != self._rules:
            self._rules = rules
            # Preserve items that this version cannot parse, because a newer version may have written them.
            unknown = [item for item in self._items() if _parse_rule(item) is None]
            self._context.saved.put(self._key, [*(rule.arguments for rule in rules), *unknown] or None)


def _parse_rule(item: Any) -> Rule | None:
    try:
        return checked(Rule(**item))
    except InvalidRule, TypeError:
        return None
