"""``kafka-server-stop.sh``: stops the nodes started by ``kafka-server-start.sh`` and waits for them to exit."""

import os
import time
from collections.abc import Sequence
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.servers.registry import RunningNode, StopRequest, running_nodes
from kafkalab.engine.common.metadata_mode import ZOOKEEPER

WAIT_S: Final = 120.0
POLL_S: Final = 0.05
_ROLES: Final = ("broker", "controller", "broker,controller")


def _stop(call: ToolCall) -> int:
    running = [node for node in running_nodes() if ZOOKEEPER not in node.roles]
    chosen = _chosen(call, running)
    if not chosen:
        call.print("No kafka server to stop")
        listed = ", ".join(f"{node.node_id} ({','.join(sorted(node.roles))})" for node in running)
        call.hint(
            f"Running nodes: {listed}." if running else "Only nodes that you started with KafkaLab's kafka-server-start.sh can be stopped."
        )
        return 1
    controllers = [node for node in chosen if "controller" in node.roles]
    # Stop the brokers first, because their controlled shutdown needs the controllers.
    end_nodes(call, [node for node in chosen if node not in controllers], StopRequest.IN_ORDER)
    end_nodes(call, controllers, StopRequest.WITH_QUORUM if len(controllers) > 1 else StopRequest.IN_ORDER)
    return 0


def _chosen(call: ToolCall, running: Sequence[RunningNode]) -> list[RunningNode]:
    """Select the nodes to stop. As in Kafka, ``--node-id`` takes precedence over ``--process-role``, which must match a node's roles
    exactly.
    """
    node_id, role = call.number("node-id"), call.text("process-role")
    if call.words:
        # The node to stop cannot be specified with a properties file. Without this check, `kafka-server-stop.sh broker-2.properties` would
        # stop every node.
        if len(running) > 1 and node_id is None and role is None:
            raise UsageError(
                f"{len(running)} nodes are running, and {call.words[0]} does not select a node.",
                hint="Specify --node-id, or omit all arguments to stop every node.",
            )
        call.hint(f"{call.words[0]} is ignored: nodes are chosen with --node-id or --process-role.")
    if node_id is not None:
        return [node for node in running if node.node_id == node_id]
    if role is None:
        return list(running)
    roles = {name.strip() for name in role.split(",")}
    if ",".join(sorted(roles)) not in _ROLES:
        raise UsageError(f"{role!r} is not a valid role.", hint=f"--process-role takes {' or '.join(_ROLES)}.")
    return [node for node in running if node.roles == roles]


def end_nodes(call: ToolCall, nodes: Sequence[RunningNode], request: StopRequest) -> None:
    """Ask the nodes to shut down, and wait for them to exit. If the ``SIGNAL`` environment variable requests a kill, they exit without a
    controlled shutdown.
    """
    kills = os.environ.get("SIGNAL", "").upper() in ("KILL", "SIGKILL", "9")
    for node in nodes:
        node.ask(StopRequest.KILL if kills else request)
    deadline = time.monotonic() + WAIT_S
    for node in nodes:
        call.progress(f"Stopping node {node.node_id}")
        while node.is_running():
            if time.monotonic() > deadline:
                message = f"Node {node.node_id} (process {node.pid}) has not stopped within {WAIT_S:g} s."
                raise ToolError(message, hint="It may be suspended, or still be writing its logs. It stops as soon as it can.")
            time.sleep(POLL_S)
        call.data({"node_id": node.node_id, "roles": sorted(node.roles), "pid": node.pid})


COMMAND: Final = ToolCommand(
    [
        Option("node-id", "Only the node with this id.", "ID"),
        Option("process-role", "Only the nodes with exactly these roles.", "ROLES", choices=_ROLES),
    ],
    _stop,
    report=report_message,
    takes_words=True,
    needs_arguments=False,
    examples=["", "--node-id=2", "--process-role=broker"],
)
