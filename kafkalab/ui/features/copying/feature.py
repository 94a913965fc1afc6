"""Adds the *Copy to…* and *Copy from…* actions."""

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import TOPICS
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    def show(*, is_outgoing: bool) -> None:
        from kafkalab.ui.features.copying.dialog import CopyDialog

        kept = (dialog for dialog in context.window.findChildren(CopyDialog) if dialog.is_outgoing == is_outgoing)
        dialog = next(kept, None) or CopyDialog(context, is_outgoing=is_outgoing)
        if is_outgoing and not dialog.is_running and (link := context.selection.link) is not None and link.kind is LinkKind.TOPIC:
            dialog.topics.setText(link.name)
        dialog.present()

    context.registry.add(
        Action(
            "copy.to",
            tr("Copy to…"),
            lambda: show(is_outgoing=True),
            menu="Cluster",
            bar="Cluster",
            order=60,
            on=[LinkKind.CLUSTER, LinkKind.TOPIC, TOPICS],
            tip=tr("Copies topics, records, offsets and ACLs to another cluster"),
        ),
        Action(
            "copy.from",
            tr("Copy from…"),
            lambda: show(is_outgoing=False),
            menu="Cluster",
            bar="Cluster",
            order=60,
            on=[LinkKind.CLUSTER, TOPICS],
            tip=tr("Copies topics, records, offsets and ACLs from another cluster into this one"),
            needs="change",
        ),
    )
