"""``zookeeper-server-stop.sh``: stops the servers started by ``zookeeper-server-start.sh`` and waits for them to exit."""

from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.server_stop import end_nodes
from kafkalab.cli.tools.servers.registry import StopRequest, running_nodes
from kafkalab.engine.common.metadata_mode import ZOOKEEPER


def _stop(call: ToolCall) -> int:
    chosen = [node for node in running_nodes() if ZOOKEEPER in node.roles and call.number("node-id") in (None, node.node_id)]
    if not chosen:
        call.print("No zookeeper server to stop")
        call.hint("Only servers that you started with KafkaLab's zookeeper-server-start.sh can be stopped.")
        return 1
    end_nodes(call, chosen, StopRequest.IN_ORDER)
    return 0


COMMAND: Final = ToolCommand(
    [Option("node-id", "Only the server with this myid.", "ID")],
    _stop,
    report=report_message,
    takes_words=True,
    needs_arguments=False,
    examples=["", "--node-id=2"],
)
