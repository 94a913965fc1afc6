"""The actions for electing leaders and for reassigning a single partition's replicas."""

from collections.abc import Callable
from functools import partial
from typing import Final

from kafkalab.ui.bridge.calls import PYTHON_PREFIX, Call, call, tip_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import TOPICS
from kafkalab.ui.widgets.actions import Action

_KINDS: Final = (LinkKind.PARTITION, LinkKind.REPLICA)


def add_leader_actions(context: WindowContext) -> None:
    """Register the actions."""
    selected = partial(_selected, context)

    def name() -> str:
        return tr("a partition") if (partition := selected()) is None else str(partition.topic_partition)

    def why_not(reason: Callable[[Partition], str]) -> str:
        return tr("Select a partition first.") if (partition := selected()) is None else reason(partition)

    def asked(command: str, *args: object, **named: object) -> Call:
        return call(command, *(("orders", 0) if (partition := selected()) is None else partition.topic_partition), *args, **named)

    def ask_for_replicas() -> None:
        from kafkalab.ui.features.topics.move_dialogs import ReassignDialog

        if (partition := selected()) is not None:
            ReassignDialog(context, partition).open()

    context.registry.add(
        Action(
            "cluster.elect",
            tr("Elect preferred leaders"),
            lambda: context.gateway.do(call("elect_leaders")),
            menu="Cluster",
            on=[LinkKind.CLUSTER, TOPICS],
            commands=["elect_leaders"],
            tip=tr("Elects the first replica of each partition as leader, if that replica is in sync.")
            + f" {PYTHON_PREFIX}lab.elect_leaders()",
            why_not=lambda: "" if context.cluster.topics else tr("There are no partitions yet."),
        ),
        Action(
            "partition.elect",
            tr("Elect preferred leader"),
            lambda: context.order(asked("elect_leaders")) if selected() else None,
            menu="Topic",
            on=_KINDS,
            tip=lambda: (
                tr("Elects the first replica as leader, if that replica is in sync.") + f" {PYTHON_PREFIX}{asked('elect_leaders').python}"
            ),
            why_not=partial(why_not, _why_no_election),
            label=lambda: tr("Elect preferred leader for {partition}").format(partition=name()),
            needs="change",
        ),
        Action(
            "partition.elect_unclean",
            tr("Run an unclean election"),
            lambda: context.order(asked("elect_leaders", unclean=True)) if selected() else None,
            menu="Topic",
            on=_KINDS,
            destroys=True,
            tip=lambda: (
                tr("Elects any live replica as leader. Records missing from that replica are lost.")
                + f" {PYTHON_PREFIX}{asked('elect_leaders', unclean=True).python}"
            ),
            why_not=partial(why_not, _why_not_unclean),
            label=lambda: tr("Run an unclean election for {partition}").format(partition=name()),
            needs="change",
        ),
        Action(
            "partition.reassign",
            tr("Move replicas…"),
            ask_for_replicas,
            menu="Topic",
            on=_KINDS,
            commands=["reassign"],
            tip=lambda: tip_of(
                "reassign", asked("reassign", [2, 3, 1] if (partition := selected()) is None else partition.replica_ids).python
            ),
            why_not=partial(why_not, lambda _: ""),
            label=lambda: tr("Move replicas of {partition}…").format(partition=name()),
        ),
        Action(
            "partition.reassign_back",
            tr("Cancel reassignment"),
            lambda: why_not(_why_no_cancel) or context.gateway.do(asked("reassign", None)),
            menu="Topic",
            on=_KINDS,
            tip=tr("Restores the original replica assignment and removes any replicas that were being added."),
            why_not=partial(why_not, _why_no_cancel),
            needs="change",
        ),
    )


def _selected(context: WindowContext) -> Partition | None:
    link = context.selection.link
    return context.cluster.partition(link.name, link.partition) if link is not None and link.kind in _KINDS else None


def _why_no_election(partition: Partition) -> str:
    preferred = partition.replica_ids[0] if partition.replica_ids else -1
    return "" if partition.leader != preferred else tr("The preferred leader, broker {id}, is already the leader.").format(id=preferred)


def _why_not_unclean(partition: Partition) -> str:
    return (
        ""
        if partition.leader < 0
        else tr("Broker {id} is the leader. Unclean elections apply only to partitions without a leader.").format(id=partition.leader)
    )


def _why_no_cancel(partition: Partition) -> str:
    return "" if partition.is_moving else tr("{partition} has no reassignment in progress.").format(partition=partition.topic_partition)
