"""The confirmation dialog for removing a broker, which shows how much data will be moved."""

from kafkalab.ui.bridge.calls import COMMANDS, Call, Several, call
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes, format_count
from kafkalab.ui.widgets.basic import label


class RemoveBrokerDialog(ChangeDialog):
    """Asks the user to confirm a broker's removal. The dialog then closes immediately, so that the user can watch the replicas move.

    A replica cannot be moved if its partition already has replicas on all other brokers. In that case, the dialog offers to add a broker.
    """

    def __init__(self, context: WindowContext, node: Node) -> None:
        hosted = context.cluster.hosted_partitions(node.node_id)
        brokers = len(context.cluster.brokers)
        crowded = next(
            (partition for partition in reversed(hosted) if len(partition.replica_ids) - len(partition.removing) >= brokers), None
        )
        button = tr("Remove") if crowded is None else tr("Replace with a new broker")
        super().__init__(context, tr("Remove {node}").format(node=node.name), button, tr(COMMANDS["remove_broker"].marks.tip))
        removal = call("remove_broker", node.node_id)
        self._steps: Call | Several = removal
        size_bytes = sum(partition.replicas[node.node_id].size_bytes for partition in hosted)
        self.form.addRow(tr("Replicas to move"), label(f"{format_count(len(hosted))} · {format_bytes(size_bytes)}", "value"))
        if crowded is not None:
            calls = [call("add_broker", node.rack), removal]
            self._steps = Several(calls, tr("Replace {node}").format(node=node.name), "; ".join(command.python for command in calls))
            text = tr("Topic {topic} has a replica on every broker. To remove this broker, you must replace it with a new one.")
            self.form.addRow(label(text.format(topic=crowded.topic), "warn", wrap=True))

    def read(self) -> Call | Several:
        return self._steps

    def execute(self, asked: Call | Several) -> None:
        self._context.gateway.do(asked)
        self.accept()
