"""The indicator that appears on every page while fault injection rules are active or requests are paused."""

from PySide6.QtWidgets import QApplication, QPushButton

from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.client_names import short_client_name
from kafkalab.ui.shell.context import WindowContext


def live_count(cluster: ClusterModel) -> int:
    """Return the number of fault injection rules that are active and could match the next request."""
    return sum(state.is_live for state in cluster.rules)


class RuleMark(QPushButton):
    """The top bar indicator for fault injection rules. When a rule pauses a request, the indicator also shows a message and flashes the
    window in the taskbar.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._told = ""
        self._known: set[object] = set()
        self.setProperty("tone", "warn")
        self.clicked.connect(lambda: context.show_page(FAULTS))
        self.hide()
        context.changed.connect(self._apply)
        context.stage.page_changed.connect(self._dismiss_message)

    def _apply(self, changes: ChangeSet) -> None:
        if Part.RULES not in changes:
            return
        context = self._context
        held, live = context.cluster.held, live_count(context.cluster)
        waiting = trn("{n} request held", "{n} requests held", len(held))
        self.setText(f"‖ {waiting}" if held else "● " + trn("{n} rule active", "{n} rules active", live))
        self.setVisible(bool(held or live))
        fresh, self._known = [request for key, request in held.items() if key not in self._known], set(held)
        if fresh and not context.is_past:
            QApplication.alert(context.window)
            text = tr("Rule {rule} is holding the {api} request from {client}.")
            # Do not show the message if it would hide an error that the user has not read yet.
            if context.stage.current != FAULTS and not context.stage.banner.is_error:
                client = short_client_name(fresh[0].application, fresh[0].client_id, context.cluster.label_of(fresh[0].application))
                self._told = text.format(rule=fresh[0].rule_id, api=fresh[0].api, client=client)
                context.tell(self._told, action=context.registry["rules.held"])
        self._dismiss_message()

    def _dismiss_message(self) -> None:
        stage = self._context.stage
        if self._told and stage.banner.text() == self._told and (stage.current == FAULTS or not self._context.cluster.held):
            stage.banner.dismiss()
