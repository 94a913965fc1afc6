"""Adds the topic table, the Partitions tab, and the actions that modify a topic."""

from functools import partial

from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.calls import call, tip_of
from kafkalab.ui.features.topics.cleaning import add_cleaning_actions
from kafkalab.ui.features.topics.facts import replica_table
from kafkalab.ui.features.topics.heading import all_topics_heading, topic_heading
from kafkalab.ui.features.topics.leaders import add_leader_actions
from kafkalab.ui.features.topics.parties import TopicParties
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import TOPIC, TOPICS, Page
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    _add_pages(context)
    _TopicActions(context).register()
    add_leader_actions(context)
    _add_confirmations(context)
    _add_fresh_start(context)
    context.add_inspector_button([LinkKind.TOPIC], "topics.settings", tr("Configs"))


def _add_fresh_start(context: WindowContext) -> None:
    def ask() -> None:
        from kafkalab.ui.features.topics.fresh_start import FreshStartDialog

        FreshStartDialog(context).open()

    context.registry.add(
        Action(
            "topics.delete_all",
            tr("Delete all records and offsets…"),
            ask,
            menu="Cluster",
            on=[LinkKind.CLUSTER, TOPICS],
            commands=["delete_all_records"],
            tip=tip_of("delete_all_records", "lab.delete_all_records()"),
            destroys=True,
            is_offered=context.manages_cluster,
        )
    )
    # The dialog also serves as the dry run.
    context.questions.add(
        "delete_all_records",
        lambda _: context.tell(reason) if (reason := context.gateway.why_not() or context.why_not("manage")) else ask(),
    )


def _add_confirmations(context: WindowContext) -> None:
    def ask(order: Order) -> None:
        from kafkalab.ui.features.topics.questions import ASKERS

        ASKERS[order.asked.name](context, order)

    for command in ("empty_topic", "delete_records", "clean_log", "elect_leaders"):
        context.questions.add(command, ask)


def _add_pages(context: WindowContext) -> None:
    def overview() -> QWidget:
        from kafkalab.ui.features.topics.overview import TopicsOverview

        return TopicsOverview(context)

    def partitions() -> QWidget:
        from kafkalab.ui.features.topics.partitions_tab import PartitionsTab

        return PartitionsTab(context)

    def thing() -> Link | None:
        return Link.topic(context.topic) if context.topic else None

    context.add_page(
        Page(TOPICS, tr("Topics"), partial(all_topics_heading, context), order=30, primary="topic.create", help_page="topics.md")
    )
    context.add_tab(TOPICS, "all", tr("Topics"), overview, order=10)
    context.add_page(
        Page(
            TOPIC,
            tr("Topic"),
            partial(topic_heading, context),
            order=25,
            kind=LinkKind.TOPIC,
            place=TOPICS,
            thing=thing,
            parts=TOPIC_KINDS,
            buttons=["schemas.show"],
            primary="records.write",
            corner=context.adopt(TopicParties(context)),
            help_page="topics.md",
        )
    )
    tab = context.add_tab(TOPIC, "partitions", tr("Partitions"), partitions, order=10, help_page="log-view.md")
    tab.facts = lambda: replica_table(context.cluster, context.topic)


class _TopicActions:
    """The actions for the selected or displayed topic."""

    def __init__(self, context: WindowContext) -> None:
        self._context = context

    def register(self) -> None:
        context = self._context
        context.registry.add(
            Action(
                "topic.create",
                tr("Create topic…"),
                self._create,
                menu="Cluster",
                bar="Cluster",
                order=10,
                on=[LinkKind.CLUSTER, TOPICS],
                commands=["create_topic"],
                shortcut=QKeySequence.StandardKey.New,
                why_not=lambda: "" if any(not node.is_down for node in context.cluster.brokers) else tr("No broker is running."),
            ),
            Action(
                "topic.delete",
                tr("Delete topic…"),
                lambda: self._delete(context.topic),
                menu="Topic",
                on=TOPIC_KINDS,
                commands=["delete_topic"],
                destroys=True,
                why_not=self._why_no_deletion,
                label=lambda: tr("Delete topic…") if self._why_no_topic() else tr("Delete topic {topic}…").format(topic=context.topic),
            ),
        )
        context.questions.add("delete_topic", lambda order: self._delete(order.asked.values["name"]))
        context.registry.add(
            Action(
                "topics.settings",
                tr("Topic configs"),
                partial(context.show_field, TOPIC, "settings"),
                menu="Topic",
                on=[LinkKind.TOPIC],
                tip=tr("View and edit the topic's configs, and see which segments the retention policy will delete next."),
                why_not=self._why_no_topic,
            ),
            Action(
                "topics.elect",
                tr("Elect the topic's preferred leaders"),
                lambda: context.gateway.do(call("elect_leaders", context.topic)),
                menu="Topic",
                on=[LinkKind.TOPIC],
                tip=tr("Makes the first replica the leader for each partition in the topic."),
                why_not=lambda: self._why_no_topic() or self._why_no_election(),
                needs="change",
            ),
        )
        for name, text, command, run, why_not in (
            ("add_partitions", tr("Add partitions…"), "add_partitions", self._add_partitions, self._why_not_changeable),
            ("plan", tr("Balance replicas…"), "propose_plan", self._plan, self._why_no_topic),
            ("throttle", tr("Throttle reassignments…"), "throttle_moves", self._throttle, self._why_no_topic),
            ("cancel_moves", tr("Cancel reassignments"), "cancel_moves", self._cancel_moves, self._why_no_moves),
            ("delete_records", tr("Delete records…"), "delete_records", self._delete_records, self._why_not_changeable),
            ("empty", tr("Empty topic…"), "empty_topic", lambda: self._delete_records(everything=True), self._why_not_changeable),
        ):
            destroys = command in ("delete_records", "empty_topic")
            on = TOPIC_KINDS if destroys else [LinkKind.TOPIC]
            commands = [command, "move_replicas"] if name == "plan" else [command]
            add_change(context, Action(f"topics.{name}", text, run, on=on, commands=commands, why_not=why_not, destroys=destroys))
        add_cleaning_actions(context, self._why_no_topic)

    def _why_no_topic(self) -> str:
        link, topics = self._context.selection.link, self._context.cluster.topics
        is_selected = link is not None and link.kind in TOPIC_KINDS and link.name in topics
        return "" if is_selected or (topics and self._context.stage.current == TOPIC) else tr("Select a topic first.")

    def _why_not_changeable(self) -> str:
        if not (reason := self._why_no_topic()) and self._context.cluster.topics[self._context.topic].internal:
            return tr("Not available for internal topics. Coordinators depend on the partitions and records in these topics.")
        return reason

    def _why_no_deletion(self) -> str:
        if not (reason := self._why_no_topic()) and self._context.cluster.topics[self._context.topic].internal:
            return tr("{topic} is an internal topic.").format(topic=self._context.topic)
        return reason

    def _create(self) -> None:
        from kafkalab.ui.features.topics.topic_dialogs import CreateTopicDialog

        CreateTopicDialog(self._context).open()

    def _delete(self, name: str) -> None:
        from kafkalab.ui.features.topics.topic_dialogs import ask_to_delete

        ask_to_delete(self._context, name)

    def _partitions(self) -> list[Partition]:
        return [] if self._why_no_topic() else list(self._context.cluster.topics[self._context.topic].partitions.values())

    def _why_no_election(self) -> str:
        is_needed = any(partition.replica_ids[:1] != (partition.leader,) for partition in self._partitions())
        return "" if is_needed else tr("All partitions are already led by their preferred replicas.")

    def _why_no_moves(self) -> str:
        is_moving = any(partition.is_moving for partition in self._partitions())
        return self._why_no_topic() or ("" if is_moving else tr("This topic has no reassignment in progress."))

    def _add_partitions(self) -> None:
        from kafkalab.ui.features.topics.partition_dialogs import AddPartitionsDialog

        AddPartitionsDialog(self._context, self._context.topic).open()

    def _delete_records(self, *, everything: bool = False) -> None:
        from kafkalab.ui.features.topics.partition_dialogs import DeleteRecordsDialog

        DeleteRecordsDialog(self._context, self._context.topic, everything=everything).open()

    def _plan(self) -> None:
        from kafkalab.ui.features.topics.move_dialogs import PlanDialog

        PlanDialog(self._context, self._context.topic).open()

    def _throttle(self) -> None:
        from kafkalab.ui.features.topics.move_dialogs import ThrottleDialog

        ThrottleDialog(self._context).open()

    def _cancel_moves(self) -> None:
        self._context.gateway.do(call("cancel_moves", self._context.topic))
