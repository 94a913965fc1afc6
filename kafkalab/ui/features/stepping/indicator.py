"""The indicator that appears on every page while an application is stepping."""

from PySide6.QtWidgets import QPushButton

from kafkalab.analysis.stepping.wording import waiting_text
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.listings.stepping import stepping_applications
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption


class SteppingIndicator(QPushButton):
    """Shows in the top bar that the cluster keeps records back. It is separate from the health, so that no problem can hide it."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.setToolTip(tr("The brokers deliver an application's records only step by step. Click to see them."))
        self.clicked.connect(self._open)
        self.hide()
        context.changed.connect(self._apply)

    def _apply(self, changes: ChangeSet) -> None:
        if Part.STEPS not in changes:
            return
        cluster = self._context.cluster
        levels = cluster.stepping.values()
        if count := sum(level.waiting_count for level in levels):
            text = tr_message(waiting_text(count, is_exact=all(level.is_count_exact for level in levels)))
        elif len(levels) == 1:
            text = tr("{application} is stepping").format(application=short_name(cluster.label_of(next(iter(cluster.stepping)))))
        else:
            text = trn("{n} application is stepping", "{n} applications are stepping", len(levels))
        self.setText(caption(f"‖ {text}"))
        self.setVisible(bool(levels))

    def _open(self) -> None:
        context = self._context
        if applications := stepping_applications(context.cluster):
            context.show_link(applications[0].link)
            context.show_page(CLIENT, "steps")
        else:
            context.show_page(CLIENTS)
