"""Adds the Configs tabs to the topic and cluster pages, and the action that upgrades the cluster's feature levels."""

from functools import partial

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from kafkalab.ui.widgets.actions import Action


def can_upgrade(context: WindowContext) -> bool:
    """Whether the cluster can be upgraded. The cluster must support feature levels and be managed by KafkaLab."""
    return context.cluster.can("manage") and context.cluster.has_quorum and not context.cluster.has_ensemble


def install(context: WindowContext) -> None:
    """Add the config tabs. Also make text commands ask for confirmation if a config change would delete records."""

    def of_topic() -> QWidget:
        from kafkalab.ui.features.settings.topic_tab import TopicSettings

        return TopicSettings(context)

    def of_cluster() -> QWidget:
        from kafkalab.ui.features.settings.cluster_tab import ClusterSettings

        return ClusterSettings(context)

    def ask(order: Order) -> None:
        from kafkalab.ui.features.settings.questions import ask_to_alter

        ask_to_alter(context, order)

    def offer_upgrade(order: Order | None = None) -> None:
        from kafkalab.ui.features.settings.upgrade import ask_to_upgrade

        ask_to_upgrade(context, order)

    for tab in (
        context.add_tab(TOPIC, "settings", tr("Configs"), of_topic, order=40, help_page="topics.md#configs"),
        context.add_tab(CLUSTER, "settings", tr("Configs"), of_cluster, order=35, help_page="app.md#configs"),
    ):
        tab.takes_focus = tab.asks_cluster = True
    for command in ("alter_topic", "alter_brokers"):
        context.questions.add(command, ask)
    show = partial(context.show_field, CLUSTER, "settings")
    context.registry.add(Action("cluster.settings", tr("Cluster-wide broker configs"), show, commands=["alter_brokers"], needs="read"))
    context.questions.add("upgrade", offer_upgrade)
    context.registry.add(
        Action(
            "cluster.upgrade",
            tr("Upgrade the cluster…"),
            offer_upgrade,
            menu="Cluster",
            on=[LinkKind.CLUSTER],
            commands=["upgrade"],
            is_offered=partial(can_upgrade, context),
        )
    )
