"""Adds the action that forgets an application."""

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    cluster = context.cluster

    def selected() -> Application | None:
        link = context.selection.link
        return cluster.applications.get(link.name) if link is not None and link.kind is LinkKind.APPLICATION else None

    def why_not() -> str:
        application = selected()
        candidates = cluster.applications.values() if application is None else [application]
        return tr("Only an application that is not running can be forgotten.") if all(each.is_running for each in candidates) else ""

    def run() -> None:
        from kafkalab.ui.features.clusters.forgetting import ForgetDialog, forget

        if (application := selected()) is None:
            ForgetDialog(context).open()
        else:
            forget(context, application.name)

    context.registry.add(
        Action(
            "application.forget",
            tr("Forget application"),
            run,
            menu="Clients",
            on=[LinkKind.APPLICATION],
            tip=tr("Removes the application from Flow and the lists until it connects again. No records or offsets are deleted."),
            why_not=why_not,
            is_offered=context.manages_cluster,
            destroys=True,
        )
    )
