"""``kafka-broker-api-versions.sh``: lists the API versions that each broker supports."""

from typing import TYPE_CHECKING, Any, Final

from kio.schema.index import api_key_map, schema_name_map

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import as_tool_error
from kafkalab.cli.tools.frame.java import hash_order, show, string_hash
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG
from kafkalab.cli.tools.operations.lookups import error_data, lenient_status
from kafkalab.client.errors import ClientError
from kafkalab.client.metadata import BrokerMetadata
from kafkalab.client.partition_requests import checked
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ApiVersionsRequest

_ZOOKEEPER_APIS: Final = {4: "LeaderAndIsr", 5: "StopReplica", 6: "UpdateMetadata", 7: "ControlledShutdown"}
"""The ZooKeeper-mode APIs. Kafka 4 no longer supports them, but its tool still lists their names."""
_REQUEST_VERSION: Final = 3


def _api(key: int, served: Any) -> tuple[str, dict[str, object]]:
    """Return the output line and the JSON data for one API. The "usable" version is the highest version that both the broker and Kafka
    4.4's Java client support.
    """
    schema, spec = api_key_map.get(key), None if key in _ZOOKEEPER_APIS else API_SPECS.get(key)
    name = spec.name if spec else schema.title().replace("_", "") if schema else _ZOOKEEPER_APIS.get(key, "UNKNOWN")
    low, high = (served.min_version, served.max_version) if served else (None, None)
    text = "UNSUPPORTED" if served is None else str(low) if low == high else f"{low} to {high}"
    usable = None
    if served and name != "UNKNOWN":
        versions = [*(schema_name_map[schema] if schema else [-1]), *([spec.max_version] if spec else [])]
        usable = max((version for version in versions if served.min_version <= version <= served.max_version), default=None)
        age = "new" if max(versions) < served.min_version else "old"
        text += f" [unusable: node too {age}]" if usable is None else f" [usable: {usable}]"
    return f"{name}({key}): {text}", {"key": key, "name": name, "min_version": low, "max_version": high, "usable_version": usable}


def _node_hash(broker: BrokerMetadata) -> int:
    """Compute Java's ``Node.hashCode``. The constant 1237 is ``Boolean.hashCode(false)``, which represents an unfenced node."""
    code = 1
    for part in (string_hash(broker.address[0]), broker.node_id, broker.address[1], string_hash(broker.rack or ""), 1237):
        code = 31 * code + part
    return code


def print_versions(call: ToolCall, broker: BrokerMetadata) -> bool:
    """Print the API versions of a broker or controller, and return whether it responded."""
    host, port = broker.address
    title = f"{host}:{port} (id: {broker.node_id} rack: {show(broker.rack)} isFenced: false) -> "
    data = {"broker": broker.node_id, "host": host, "port": port, "rack": broker.rack}
    software: ApiVersionsRequest.Body = {"client_software_name": "kafkalab", "client_software_version": __version__}
    try:
        response = checked(call.client.send(broker.node_id, ApiKey.API_VERSIONS, software, version_max=_REQUEST_VERSION))
    except ClientError as e:
        call.print(f"{title}ERROR: {e}", {**data, **error_data(as_tool_error(e))}, style="bad")
        call.hint(f"Broker {broker.node_id} has just stopped, or its advertised.listeners cannot be reached from here.")
        return False
    served = {api.api_key: api for api in response.api_keys}
    only_on_controllers = {spec.key for spec in API_SPECS.values() if spec.on_controller and not spec.on_broker}
    apis = dict(
        _api(key, served.get(key))
        for key in sorted((api_key_map.keys() | API_SPECS.keys()) - only_on_controllers - _ZOOKEEPER_APIS.keys() | served.keys())
    )
    call.print(title + "(\n\t" + ",\n\t".join(apis) + "\n)", {**data, "apis": list(apis.values()), "error": None})
    return True


def _run(call: ToolCall) -> int:
    call.properties.setdefault("request.timeout.ms", "5000")
    # Do not retry connection errors. Container health checks rely on this tool failing immediately if no broker is listening.
    while not (brokers := call.client.metadata(()).brokers):
        call.progress("Waiting for a broker to come online")
        call.client.pause(0.05)
    return lenient_status(call, [broker for broker in hash_order(brokers.values(), _node_hash) if not print_versions(call, broker)])


COMMAND: Final = ToolCommand(
    [BOOTSTRAP_SERVER._replace(required=True), COMMAND_CONFIG], _run, examples=["--bootstrap-server localhost:9092"]
)
