"""The main process of the container image: ``kafkalab serve``, configured by the same variables as the ``apache/kafka`` image.

Unlike ``serve --env-file``, this entry point binds the listeners exactly as configured, because the container runtime handles the mapping
to the advertised ports.
"""

import logging
import os
import sys
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.cli.serve import EXIT_INVALID, run
from kafkalab.cli.tools.servers.foreground import log_started
from kafkalab.cluster.containers.variables import setting_name, translate
from kafkalab.cluster.control_options import ControlOptions
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan import listeners
from kafkalab.cluster.plan.ensemble import FIRST_ZOOKEEPER_ID
from kafkalab.cluster.plan.layout import FIRST_CONTROLLER_ID
from kafkalab.cluster.plan.nodes import NodeOptions, unused_ids
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.common.endpoints import LOCALHOST, LOOPBACK
from kafkalab.common.processes.log_format import log_to_stderr
from kafkalab.common.terminal_output import escape_output
from kafkalab.engine.common.config import ConfigError, Property
from kafkalab.lab.cluster import ClusterHost

_log = logging.getLogger("kafkalab.cli.image")

_NODE_KEYS: Final = ("node.id", "broker.id", "process.roles", "controller.quorum.voters", "zookeeper.connect")


def options_from(environment: Mapping[str, str]) -> ClusterOptions:
    """Build the cluster options from the container's environment variables.

    :raises ConfigError: if a variable is invalid, or describes a cluster that spans several containers.
    :raises HostError: if the resulting options are invalid.
    """
    # Ignore variables such as KAFKA_PORT=tcp://…, which Kubernetes sets for a service named kafka.
    variables = {name: value for name, value in environment.items() if not value.startswith("tcp://")}
    node = {
        setting_name(name): variables.pop(name).strip()
        for name in sorted(variables)
        if name.startswith("KAFKA_") and setting_name(name) in _NODE_KEYS
    }
    on_zookeeper = bool(node.get("zookeeper.connect")) and not node.get("process.roles")
    if on_zookeeper:
        _log.warning("this container runs its own ZooKeeper and forms its own cluster; %s is not used", node["zookeeper.connect"])
    properties = [Property(name, value, 0) for name, value in variables.items()]
    container = translate([("environment", properties)], (), environment, on_zookeeper=on_zookeeper)
    host = environment.get("KAFKALAB_HOST") or LOOPBACK
    brokers = _number(environment, "KAFKALAB_BROKERS")
    brokers = 1 if brokers is None else brokers
    control_port = _number(environment, "KAFKALAB_CONTROL_PORT")
    registry_port = _number(environment, "KAFKALAB_SCHEMA_REGISTRY_PORT")
    data_dir = environment.get("KAFKALAB_DATA_DIR")
    options = ClusterOptions(
        brokers=brokers,
        controllers=1,
        zookeeper=int(on_zookeeper),
        config=_with_listeners(container.settings, host),
        cluster_id=container.cluster_id,
        topics=container.topics,
        data_dir=Path(data_dir) if data_dir else None,
        kafka_version=environment.get("KAFKALAB_KAFKA_VERSION") or None,
        control=ControlOptions(host=LOOPBACK if control_port is None else host, port=control_port or 0, name="container", source="serve"),
        schema_registry=registry_port is not None,
        schema_registry_port=registry_port,
        schema_registry_host=host,
    )
    options.check()
    options = replace(options, nodes=_nodes(node, brokers, on_zookeeper))
    options.node_roles()
    node_settings(options.config, brokers, on_zookeeper=on_zookeeper)
    return options


def _number(values: Mapping[str, str], name: str) -> int | None:
    try:
        return int(values[name]) if values.get(name) else None
    except ValueError:
        raise ConfigError(name, values[name], f"{name} must be a number, not {values[name]!r}.") from None


def _nodes(node: Mapping[str, str], brokers: int, on_zookeeper: bool) -> tuple[NodeOptions, ...]:
    """Return the brokers, plus one node that stores the cluster metadata. That node is separate so that the metadata stays available when a
    test kills a broker.
    """
    if node.get("process.roles") in ("broker", "controller") or node.get("controller.quorum.voters", "").count("@") > 1:
        raise ConfigError(
            "",
            None,
            "KAFKA_PROCESS_ROLES or KAFKA_CONTROLLER_QUORUM_VOTERS describes a cluster of several containers, but this image runs "
            "the whole cluster in one container. Remove both variables, and set KAFKALAB_BROKERS to the number of brokers.",
        )
    first = _number(node, "node.id" if node.get("node.id") else "broker.id")
    first = 1 if first is None or first == -1 else first
    broker_ids = range(first, first + brokers)
    metadata_id = next(unused_ids(FIRST_ZOOKEEPER_ID if on_zookeeper else FIRST_CONTROLLER_ID, broker_ids))
    metadata_node = NodeOptions(metadata_id, ("zookeeper",) if on_zookeeper else ("controller",))
    return (*(NodeOptions(node_id, ("broker",)) for node_id in broker_ids), metadata_node)


def _with_listeners(settings: Mapping[str, str], host: str) -> dict[str, str]:
    """Add any missing client listeners. Remove the configs for connections between nodes, because that traffic never leaves the
    container.
    """
    controller_names = listeners.controller_names(settings)

    def client_listeners(key: str) -> list[listeners.Named]:
        configured = listeners.endpoints_in(settings, key) if settings.get(key) else []
        return [listener for listener in configured if listener.name not in controller_names]

    bound, advertised = client_listeners(listeners.LISTENERS), client_listeners(listeners.ADVERTISED)
    if not bound:
        advertised = advertised or [listeners.Named(listeners.PLAINTEXT, LOCALHOST, listeners.DEFAULT_PORT)]
        bound = [replace(listener, host=host) for listener in advertised]
    dropped = (listeners.ADVERTISED, listeners.BETWEEN_BROKERS, listeners.PROTOCOL_BETWEEN_BROKERS)
    dropped_prefixes = (*dropped, *map(listeners.listener_prefix, controller_names))
    config = {key: value for key, value in settings.items() if not key.startswith(dropped_prefixes)}
    config[listeners.LISTENERS] = listeners.listeners_text(bound)
    if advertised:
        config[listeners.ADVERTISED] = listeners.listeners_text(advertised)
    return config


def _announce(ready_file: Path, host: ClusterHost) -> None:
    """Write the broker addresses for the health check, and log the messages that Testcontainers waits for."""
    ready_file.write_text(host.access.bootstrap_servers + "\n", encoding="utf-8")
    log_started(host.broker_ids[0], is_broker=True, on_zookeeper=bool(host.zookeeper_connect))


def main(ready_file: Path) -> int:
    """Run the cluster until a signal arrives, and return the exit status."""
    escape_output()
    log_to_stderr()
    logging.getLogger("kafkalab").setLevel(logging.INFO)
    try:
        options = options_from(os.environ)
    except (ConfigError, HostError) as e:
        sys.stderr.write(f"kafkalab: {e}\n")
        return EXIT_INVALID
    return run(options, captures=bool(os.environ.get("KAFKALAB_CONTROL_PORT")), on_ready=partial(_announce, ready_file))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
