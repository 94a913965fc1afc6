"""The *Roll now* and *Clean now* actions. They apply to the selected partition, or to the whole topic if no partition is selected."""

from collections.abc import Callable
from functools import partial

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Replica
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.widgets.actions import Action


def add_cleaning_actions(context: WindowContext, why_no_topic: Callable[[], str]) -> None:
    """Add the *Roll now* and *Clean now* actions. Some preconditions, such as whether there is anything to clean, can be checked only by
    the broker. If such a check fails, the command reports an error.
    """

    def partition() -> int | None:
        link = context.selection.link
        return link.topic_partition.partition if link is not None and link.topic_partition and link.name == context.topic else None

    def running_replicas() -> list[Replica]:
        chosen, nodes = partition(), context.cluster.nodes
        partitions = [
            partition for number, partition in context.cluster.topics[context.topic].partitions.items() if chosen in (None, number)
        ]
        replicas = [replica for partition in partitions for replica in partition.replicas.values()]
        return [replica for replica in replicas if replica.node_id in nodes and not nodes[replica.node_id].is_down]

    def why_not() -> str:
        return why_no_topic() or ("" if running_replicas() else tr("None of the brokers that host a replica is running."))

    def run(command: str) -> None:
        context.order(call(command, context.topic, partition()))

    for name, text, command in (("roll", tr("Roll now"), "roll_log"), ("clean", tr("Clean now"), "clean_log")):
        add_change(context, Action(f"log.{name}", text, partial(run, command), on=TOPIC_KINDS, commands=[command], why_not=why_not))
