"""``kafka-cluster.sh``: shows the cluster id, node endpoints and API versions, and unregisters nodes."""

from typing import TYPE_CHECKING, Any, Final

from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.client import CONTROLLER_ENDPOINTS, ToolClient
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import UsageError, refusal
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.client.errors import Unsupported, check
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeClusterRequest

_FENCED_BROKERS_SINCE: Final = 2
"""The first DescribeCluster version that can list fenced brokers (KIP-1073)."""


def _connect(call: ToolCall) -> ToolClient:
    call.one_of("bootstrap-server", "bootstrap-controller")
    if (path := call.text("config")) is not None:
        if call.has("command-config"):
            raise UsageError("--config and --command-config cannot be specified together.")
        call.print("Option --config has been deprecated and will be removed in a future version. Use --command-config instead.")
        call.properties.update(call.fill_variables(load_properties(path)))
    return call.client


def _cluster_id(call: ToolCall) -> None:
    client = _connect(call)
    cluster_id = client.retry(lambda: client.metadata(())).cluster_id
    text = f"Cluster ID: {cluster_id}" if cluster_id else "No cluster ID found. The Kafka version is probably too old."
    call.print(text, {"cluster_id": cluster_id})


def _unregister(call: ToolCall) -> None:
    broker = call.number("id", 0)
    try:
        response = _connect(call).ask_controller(ApiKey.UNREGISTER_BROKER, {"broker_id": broker})
    except Unsupported:
        call.print("The target cluster does not support the broker unregistration API.")
        return
    if response.error_code == Errors.BROKER_ID_NOT_REGISTERED:
        raise refusal(response.error_code, response.error_message, hint="list-endpoints --include-fenced-brokers shows the ids.")
    check(response.error_code, response.error_message)
    call.print(f"Broker {broker} is no longer registered.", {"id": broker, "unregistered": True}, style="good")


def _unregister_controller(call: ToolCall) -> None:
    node_id = call.number("id", 0)
    try:
        response = _connect(call).ask_controller(ApiKey.UNREGISTER_CONTROLLER, {"controller_id": node_id})
    except Unsupported:
        response = None
    if response is None or response.error_code == Errors.UNSUPPORTED_VERSION:
        call.print("The target cluster does not support the controller unregistration API.")
        call.hint("This requires metadata.version 4.4-IV2. Check the current version with kafka-features.sh describe.")
        return
    check(response.error_code, response.error_message)
    call.print(f"Controller {node_id} is no longer registered.", {"id": node_id, "unregistered": True}, style="good")


def _api_versions(call: ToolCall) -> None:
    from kafkalab.cli.tools.broker_api_versions import print_versions

    client = _connect(call)
    for _, node in sorted(client.retry(lambda: client.metadata(())).brokers.items()):
        print_versions(call, node)


def _list_endpoints(call: ToolCall) -> None:
    client, of_controllers, with_fenced = _connect(call), call.has("bootstrap-controller"), call.has("include-fenced-brokers")
    if of_controllers and with_fenced:
        raise UsageError("The option --include-fenced-brokers is only supported with --bootstrap-server option")
    if with_fenced and (client.retry(lambda: client.version(None, ApiKey.DESCRIBE_CLUSTER)) or 0) < _FENCED_BROKERS_SINCE:
        call.print("Brokers before Kafka 4.0 cannot list fenced brokers.")
        return
    body: DescribeClusterRequest.Body = (
        {"endpoint_type": CONTROLLER_ENDPOINTS} if of_controllers else {"include_fenced_brokers": with_fenced}
    )
    response = client.ask(ApiKey.DESCRIBE_CLUSTER, body)
    check(response.error_code, response.error_message)
    nodes: dict[int, Any] = {node.broker_id: node for node in response.brokers}
    widths = {
        "id": 10,
        "host": max((len(node.host) for node in nodes.values()), default=100),
        "port": 10,
        "rack": max((len(node.rack) for node in nodes.values() if node.rack is not None), default=10),
        **({} if of_controllers else {"state": 10}),
        "endpoint_type": 15,
    }
    call.layout(" ".join(key.upper().ljust(width) for key, width in widths.items()))
    for node in map(nodes.__getitem__, java.hash_order(nodes, int)):
        row = {"id": node.broker_id, "host": node.host, "port": node.port, "rack": node.rack, "endpoint_type": "controller"}
        if not of_controllers:
            row |= {"state": "fenced" if node.is_fenced else "unfenced", "endpoint_type": "broker"}
        line = " ".join(java.show(row[key]).ljust(width) for key, width in widths.items())
        call.print(line, row, style="warning" if node.is_fenced else None)


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(aliases=("b",)),
        BOOTSTRAP_CONTROLLER._replace(aliases=("C",)),
        COMMAND_CONFIG._replace(aliases=("c",)),
        Option("config", "Deprecated alias for --command-config.", "FILE"),
    ],
    subcommands={
        "cluster-id": ToolCommand([], _cluster_id, "Print the cluster's id."),
        "unregister": ToolCommand(
            [Option("id", "Broker ID.", "ID", aliases=("i",), required=True)], _unregister, "Remove a stopped broker from the metadata."
        ),
        "unregister-controller": ToolCommand(
            [Option("id", "Controller ID.", "ID", aliases=("i",), required=True)],
            _unregister_controller,
            "Remove a stopped controller from the metadata.",
        ),
        "api-versions": ToolCommand([], _api_versions, "Print the API versions that the brokers or controllers support."),
        "list-endpoints": ToolCommand(
            [Option("include-fenced-brokers", "Include fenced brokers.")],
            _list_endpoints,
            "Print the addresses of the brokers, or of the controllers.",
        ),
    },
    argparse=True,
    examples=["list-endpoints --bootstrap-server localhost:9092 --include-fenced-brokers"],
)
