"""Adds the actions that start a Connect worker or a word count application. Also adds the Java processes tab, which appears once such a
process is running.
"""

from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import CONNECT
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.widgets.actions import Action

TAB: Final = "java"
PROCESS_COMMANDS: Final = ("kill_java", "stop_java", "restart_java", "remove_java")
"""The cluster commands that have a button on the Java processes tab."""


def install(context: WindowContext) -> None:
    """Install the feature. Regardless of how a Java process is started, the user is asked to confirm any download."""

    def build() -> QWidget:
        from kafkalab.ui.features.java.view import JavaView

        return JavaView(context)

    def ask(kind: JavaKind, order: Order) -> None:
        from kafkalab.ui.features.java.jars_dialog import with_java

        if order.asked.values["download"] or not context.cluster.can("manage"):
            order.send()
        else:
            with_java(context, kind, order.send, order.asked.values["kafka_home"])

    def is_offered() -> bool:
        return bool(context.cluster.java.by_name)

    context.questions.add("start_streams_demo", partial(ask, JavaKind.WORD_COUNT))
    for kind, command, title, places in (
        (JavaKind.CONNECT, "start_connect", tr("Start a Connect worker"), [CONNECT]),
        (JavaKind.WORD_COUNT, "start_word_count", tr("Start the WordCount demo"), []),
    ):
        context.questions.add(command, partial(ask, kind))
        add_change(
            context,
            Action(f"java.{command}", title, partial(context.order, call(command)), bar="Cluster", order=70, on=places, commands=[command]),
        )
    show = partial(context.show_page, CLUSTER, TAB)
    context.registry.add(
        Action(
            "java.show",
            tr("Java processes"),
            show,
            menu="Cluster",
            order=71,
            on=[CONNECT],
            commands=PROCESS_COMMANDS,
            is_offered=is_offered,
        )
    )
    context.add_tab(
        CLUSTER, TAB, tr("Java processes"), build, order=45, help_page="kafka-connect.md#java-processes"
    ).is_offered = is_offered
