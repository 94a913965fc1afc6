"""Forgets an application that is gone for good. This changes only what the app shows."""

from functools import partial

from PySide6.QtGui import QAction

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import Observed
from kafkalab.ui.itemmodels.tables import natural
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.application_memory import LatestRun
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.form import FormDialog


class ForgetDialog(FormDialog):
    """Asks which application to forget."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.window, tr("Forget application"), tr("Forget"), context.registry["application.forget"].toolTip())
        self._context = context
        absent = (application for application in context.cluster.applications.values() if not application.is_running)
        self._names = {application.label: application.name for application in absent}
        self.application = self.add_field(tr("Application"), Chooser(tr("Application")))
        self.application.offer(sorted(self._names, key=natural), "")

    def read(self) -> str:
        application = self._context.cluster.applications.get(self._names.get(self.application.currentText(), ""))
        if application is None or application.is_running:
            raise ValueError(tr("Only an application that is not running can be forgotten."))
        return application.name

    def execute(self, asked: str) -> None:
        self.succeed(asked)
        forget(self._context, asked)


def forget(context: WindowContext, name: str) -> None:
    """Forget an application as one step that can be undone. If that leaves a group without an application, offer to delete the group."""
    cluster = context.cluster
    history = context.player.history
    application = cluster.applications[name]
    forgetting = partial(_forget, name, LatestRun.of(application))
    restoring = partial(_restore, name, application.earlier)
    launcher = context.services.launcher
    commands = [saved for saved in launcher.saved if saved.spec.application == name]

    def redo() -> None:
        history.edit(forgetting)
        launcher.remove(saved for saved in commands if saved in launcher.saved)

    def undo() -> None:
        history.edit(restoring)
        launcher.add(commands)
        context.stage.banner.dismiss()

    redo()
    subject = Observed(("application", name), application.label, partial(_is_running, context, name), words=None)
    text = tr("Forget {name}").format(name=application.label)
    context.undo.push(text, undo, redo, Expectation.of_value(subject, False, False))
    if context.stage.current == CLIENT:
        context.show_page(CLIENTS, "all")
    used = {group_id for other in cluster.applications.values() if other is not application for group_id in other.groups}
    group_id = next((group_id for group_id in application.groups if group_id not in used), None)
    if group_id is None:
        context.tell(tr("Forgot {name}.").format(name=application.label))
    else:
        text = tr("Forgot {name}. Its group {group} still exists.").format(name=application.label, group=group_id)
        context.tell(text, action=_deleting(context, Link.group(group_id)))


def _deleting(context: WindowContext, group: Link) -> QAction:
    """Return an action that deletes this group, whatever is selected by then."""

    def delete() -> None:
        context.stage.banner.dismiss()
        if context.cluster.exists(group):
            context.show_link(group)
            context.registry.refresh()
            context.registry["groups.delete"].trigger()

    action = QAction(caption(tr("Delete group…")), context)
    action.triggered.connect(delete)
    context.stage.banner.dismissed.connect(action.deleteLater)
    return action


def _is_running(context: WindowContext, name: str) -> bool:
    application = context.cluster.applications.get(name)
    return application is not None and application.is_running


def _forget(name: str, run: LatestRun, model: ClusterModel) -> None:
    model.memory.forget(name, run)


def _restore(name: str, earlier: RememberedApplication | None, model: ClusterModel) -> None:
    model.memory.restore(name, earlier)
