"""The confirmation dialog for upgrading an older cluster's feature levels. It explains what the upgrade enables and warns that the upgrade
is irreversible.
"""

from typing import Final

from kafkalab.client.features import Feature, describe_features, upgrade_of
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.shell.changes.change_dialog import confirm
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.widgets.form import FormDialog

_GAINS: Final = {
    ("metadata.version", 32): translatable("ACLs for IP address ranges"),
    ("metadata.version", 33): translatable("support for unregistering removed controllers"),
    ("eligible.leader.replicas.version", 1): translatable("safe election of leaders that are not in the ISR"),
    ("group.version", 1): translatable("the KIP-848 consumer protocol"),
    ("share.version", 1): translatable("share groups"),
    ("share.version", 2): translatable("dead-letter queues"),
    ("streams.version", 1): translatable("streams groups"),
    ("transaction.version", 2): translatable("a new producer epoch for each transaction"),
}


def ask_to_upgrade(context: WindowContext, order: Order | None) -> None:
    """Fetch the current feature levels and ask for confirmation."""

    def tell(text: str) -> None:
        FormDialog(context.window, tr("Upgrade the cluster"), note=text).open()

    def ask(features: list[Feature]) -> None:
        if not (levels := upgrade_of(features)):
            tell(tr("This cluster's feature levels are already up to date."))
            return
        lines = [_line(feature, levels[feature.name]) for feature in features if feature.name in levels]
        final = tr(
            "This cannot be undone. Earlier versions of KafkaLab and Apache Kafka will not be able to open the data directory. "
            "Nodes and clients keep running, and all records are kept."
        )
        tool = ["kafka-features", "upgrade", *(word for name, level in levels.items() for word in ("--feature", f"{name}={level}"))]
        dialog = confirm(context, call("upgrade"), tr("Upgrade"), "\n".join(lines), note=f"▲ {final}", tool=tool)
        # Resize the dialog explicitly, because Qt does not increase a dialog's height to fit a wrapped label.
        dialog.resize(dialog.width(), dialog.height() + dialog.effect.heightForWidth(dialog.effect.width()) // 2)

    if order is not None:
        order.withdraw()
    Query(context, context, tell).ask(describe_features, ask)


def _line(feature: Feature, level: int) -> str:
    gains = [tr(text) for (name, since), text in _GAINS.items() if name == feature.name and feature.level < since <= level]
    return f"{feature.name} {feature.text(feature.level)} → {feature.text(level)}: {', '.join(gains)}"
