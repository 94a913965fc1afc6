"""Starts a single node from its ``server.properties``, as Apache Kafka does.

The node runs without a ``ClusterHost``. Ids, ports and directories come from the config, and Kafka's defaults apply. A KRaft node's
directories must already be formatted.

If the config has ``zookeeper.connect`` but no ``process.roles``, the node runs as a broker in ZooKeeper mode, as in Kafka 3.9. Such a
broker formats its own directories.
"""

import logging
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.client.config_providers import fill_variables
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER
from kafkalab.cluster.plan.listeners import (
    BETWEEN_BROKERS,
    DEFAULT_PORT,
    LISTENER_KEYS,
    LISTENERS,
    OF_CONTROLLERS,
    PLAINTEXT,
    PROTOCOL_BETWEEN_BROKERS,
    PROTOCOLS,
    Named,
    advertised_addresses,
    configured_listeners,
    controller_names,
    inter_broker_name,
    listeners_text,
    planned,
    protocol_map,
    protocols_of,
    with_controller_prefix,
)
from kafkalab.cluster.plan.ports import PORT_MAX, free_ports
from kafkalab.cluster.plan.settings import OWNED_KEYS
from kafkalab.common.endpoints import CONTROLLER_LISTENER, LOCALHOST, Address, Endpoint
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ZOOKEEPER_CONFIGS, BrokerConfig, ConfigError, refuse_promises_of_safety
from kafkalab.engine.common.config.broker_config import check_kraft_bounds
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.server.node_spec import NodeSpec

_log = logging.getLogger(__name__)

CONNECT: Final = "zookeeper.connect"
MIGRATES: Final = "zookeeper.metadata.migration.enable"
VOTERS: Final = "controller.quorum.voters"
BOOTSTRAP_SERVERS: Final = "controller.quorum.bootstrap.servers"
_ADDRESS: Final = re.compile(r"(?:(?P<id>\d{1,10})@)?(?:\w+://)?\[?(?P<host>[\w.%:-]+?)\]?:(?P<port>\d{1,5})", re.ASCII)


class NotFormatted(HostError):
    """A directory has no ``meta.properties``. The error message matches Kafka's."""


def _directories_of(config: BrokerConfig) -> list[Path]:
    """All directories of a node, with the metadata log directory first."""
    return list(dict.fromkeys(Path(text) for text in (config.get_string("metadata.log.dir"), *config.log_dirs) if text))


def single_node_spec(settings: Mapping[str, str]) -> NodeSpec:
    """Build the node spec from the config and its directories, without writing anything.

    :raises ConfigError: if a config is missing or invalid.
    :raises HostError: if a directory is not formatted or belongs to another node.
    """
    settings = fill_variables(_without_stray_keys(settings))
    config = BrokerConfig(settings)
    if not config.uses_zookeeper:
        check_kraft_bounds(settings)
    refuse_promises_of_safety(settings, names_listeners=LISTENERS in settings)
    mode, roles, node_id = _mode(config), _roles(config), _node_id(config)
    voters, bootstrap_servers = ({}, ()) if mode is MetadataMode.ZOOKEEPER else _quorum(config, roles, node_id)
    if mode is not MetadataMode.ZOOKEEPER and not config.get_list(OF_CONTROLLERS):
        raise _missing(OF_CONTROLLERS, "CONTROLLER")
    if mode is MetadataMode.ZOOKEEPER and OF_CONTROLLERS not in settings:
        settings = _without_unused_controller_listener(settings)
    alias = controller_names(settings)[0]
    endpoints, protocols = _listeners(settings, roles, alias, voters.get(node_id))
    directories = _directories_of(config)
    if not config.log_dirs:
        raise _missing("log.dirs", "a folder")
    own = {key: value for key, value in settings.items() if key not in OWNED_KEYS | LISTENER_KEYS}
    controller = endpoints[-1] if CONTROLLER in roles else None
    return NodeSpec(
        node_id=node_id,
        roles=roles,
        data_dir=directories[0].absolute(),
        cluster_id="" if BROKER in roles and mode is not MetadataMode.KRAFT else _cluster_id(directories, node_id),
        host=endpoints[0].host,
        broker_port=endpoints[0].port if BROKER in roles else None,
        controller_port=None if controller is None else controller.port,
        voters=voters,
        bootstrap_servers=bootstrap_servers,
        config={**with_controller_prefix(own, alias), PROTOCOLS: ",".join(map(":".join, protocols.items()))},
        log_paths=tuple(dict.fromkeys(Path(text).absolute() for text in config.log_dirs)),
        listeners=endpoints,
        inter_broker_listener=_inter_broker(settings, endpoints) if BROKER in roles else PLAINTEXT,
        quorum_listener=alias,
        quorum_address=None if controller is None else controller.advertised,
        mode=mode,
        zookeeper_connect=_zookeeper_connect(config) if mode is not MetadataMode.KRAFT else "",
    )


def _without_unused_controller_listener(settings: Mapping[str, str]) -> dict[str, str]:
    """Remove the CONTROLLER listener if it is not advertised. Testcontainers for .NET configures this listener even in ZooKeeper mode."""
    brokers, controllers = configured_listeners(settings)
    advertised = advertised_addresses(settings, [*brokers, *controllers]) if brokers and controllers else None
    if advertised is None or CONTROLLER_LISTENER in advertised:
        return dict(settings)
    _log.info("ignored the listener %s because it is not advertised and the broker uses ZooKeeper", CONTROLLER_LISTENER)
    return {**settings, LISTENERS: listeners_text(brokers)}


def _without_stray_keys(settings: Mapping[str, str]) -> Mapping[str, str]:
    """Remove ZooKeeper settings from a KRaft node's config, unless the node is migrating. Old config files often still contain these
    settings.
    """
    has_roles = settings.get("process.roles", "").strip()
    # An invalid value stays in the config, so that it is rejected.
    migrates = settings.get(MIGRATES, "false").strip().lower() != "false"
    if not has_roles or (migrates and has_roles == CONTROLLER):
        return settings
    if stray := sorted(settings.keys() & ZOOKEEPER_CONFIGS.keys()):
        _log.warning("ignored %s because a node with process.roles=%s does not use ZooKeeper", ", ".join(stray), has_roles)
    return {key: value for key, value in settings.items() if key not in stray}


def _mode(config: BrokerConfig) -> MetadataMode:
    if config.get_boolean(MIGRATES):
        return MetadataMode.MIGRATING
    return MetadataMode.ZOOKEEPER if config.get_string(CONNECT) else MetadataMode.KRAFT


def _zookeeper_connect(config: BrokerConfig) -> str:
    from kafkalab.engine.zookeeper.ensemble.client import parse_connect_string

    if not (connect := config.get_string(CONNECT)):
        raise _missing(CONNECT, "ZooKeeper's addresses, such as localhost:2181")
    try:
        parse_connect_string(connect)
    except ValueError as e:
        raise ConfigError(CONNECT, connect, f"{e}.") from e
    return connect


def _missing(key: str, example: str) -> ConfigError:
    return ConfigError(key, None, f'Missing required configuration "{key}" which has no default value. Set it to {example}.')


def _roles(config: BrokerConfig) -> frozenset[str]:
    if roles := frozenset(config.get_list("process.roles")):
        return roles
    if not config.get_string(CONNECT):
        raise _missing("process.roles", f"broker, controller or broker,controller; or set {CONNECT} for a broker on ZooKeeper")
    return frozenset({BROKER})


def _node_id(config: BrokerConfig) -> int:
    ids = {config.get_int(key) for key in ("node.id", "broker.id") if config.is_overridden(key)}
    if len(ids) > 1:
        raise ConfigError("node.id", None, "You must set `node.id` to the same value as `broker.id`.")
    if not ids or min(ids) < 0:
        raise _missing("node.id" if config.get_list("process.roles") else "broker.id", "a non-negative integer")
    return ids.pop()


def _quorum(config: BrokerConfig, roles: frozenset[str], node_id: int) -> tuple[dict[int, Address], tuple[Address, ...]]:
    """Return the static voters, and the bootstrap controller addresses used to discover the leader."""
    voters = {int(match["id"]): (match["host"], int(match["port"])) for match in _addresses(config, VOTERS)}
    servers = tuple((match["host"], int(match["port"])) for match in _addresses(config, BOOTSTRAP_SERVERS))
    if not voters and not servers:
        raise _missing(BOOTSTRAP_SERVERS, f"the controllers' addresses, such as localhost:9093, or set {VOTERS}")
    if voters and (node_id in voters) != (CONTROLLER in roles):
        rule = "must be" if CONTROLLER in roles else "must not be"
        raise ConfigError(VOTERS, None, f"With process.roles={config.text('process.roles')}, the node id {node_id} {rule} in {VOTERS}.")
    return voters, servers


def _addresses(config: BrokerConfig, key: str) -> list[re.Match[str]]:
    found = []
    for text in config.get_list(key):
        match = _ADDRESS.fullmatch(text)
        if match is None or bool(match["id"]) != (key == VOTERS) or int(match["port"]) > PORT_MAX:
            raise ConfigError(key, text, f"{key}: {text!r} is not of the form {'ID@' if key == VOTERS else ''}HOST:PORT.")
        found.append(match)
    return found


def _listeners(
    settings: Mapping[str, str], roles: frozenset[str], alias: str, as_voter: Address | None
) -> tuple[tuple[Endpoint, ...], dict[str, str]]:
    """Return the node's listeners, with the controller listener last. Also return the security protocol of every listener that the node
    serves or connects to.
    """
    brokers, controllers = configured_listeners(settings)
    if LISTENERS not in settings:
        # By default, Kafka listens on this port on all interfaces. KafkaLab listens only on loopback unless configured otherwise.
        brokers = [Named(PLAINTEXT, LOCALHOST, DEFAULT_PORT)]
    for role, named, kind in ((CONTROLLER, controllers, "in"), (BROKER, brokers, "outside")):
        if bool(named) != (role in roles):
            rule = f"{LISTENERS} must have {'no' if named else 'a'} listener whose name is {kind} {OF_CONTROLLERS}"
            raise ConfigError(LISTENERS, None, f"With process.roles={settings.get('process.roles', '')}, {rule}.")
    told = advertised_addresses(settings, [*brokers, *controllers])
    if told is not None and BROKER in roles and told.keys().isdisjoint(listener.name for listener in brokers):
        raise ConfigError(LISTENERS, None, "There must be at least one broker advertised listener.")
    endpoints = [planned(listener, told) for listener in brokers]
    for listener in controllers:
        address = (told or {}).get(listener.name) or as_voter or (listener.host, listener.port)
        endpoints.append(replace(planned(listener, {listener.name: address}), name=CONTROLLER_LISTENER))
    protocols = protocol_map(settings) if settings.get(PROTOCOLS, "").strip() else {}
    protocols[CONTROLLER_LISTENER] = protocol_map(settings).get(alias, PLAINTEXT)
    return _with_free_ports(endpoints), protocols | protocols_of(settings, brokers, controllers, secure=False)


def _with_free_ports(endpoints: Sequence[Endpoint]) -> tuple[Endpoint, ...]:
    """Assign a free port to every listener whose port is 0, and return the listeners."""
    taken = {endpoint.port for endpoint in endpoints}
    placed = []
    for endpoint in endpoints:
        port = endpoint.port or next(free_ports(endpoint.host, taken, ()))
        taken.add(port)
        placed.append(endpoint.moved_to(port))
    return tuple(placed)


def _inter_broker(settings: Mapping[str, str], endpoints: Sequence[Endpoint]) -> str:
    brokers = [endpoint for endpoint in endpoints if endpoint.name != CONTROLLER_LISTENER]
    name = inter_broker_name(settings, brokers, default=PLAINTEXT)
    if not any(endpoint.name == name and endpoint.advertised for endpoint in brokers):
        names = " or ".join(endpoint.name for endpoint in brokers if endpoint.advertised)
        why = f"Without it or {PROTOCOL_BETWEEN_BROKERS}, brokers connect to a listener {PLAINTEXT}, which is not advertised"
        raise ConfigError(BETWEEN_BROKERS, None, f"Set {BETWEEN_BROKERS} to {names}. {why}.")
    return name


def _cluster_id(directories: Sequence[Path], node_id: int) -> str:
    """Read the cluster id from the first directory. The node later verifies the other directories, skipping any that are unreadable."""
    try:
        empty = [path for path in directories if not (path / META_PROPERTIES_FILE).exists()]
        if len(empty) == len(directories):
            raise NotFormatted("No readable meta.properties files found.")
        if empty:
            raise NotFormatted(f"No `meta.properties` found in {empty[0]} (have you run `kafka-storage.sh` to format the directory?)")
        meta = MetaProperties.read(directories[0] / META_PROPERTIES_FILE, make_id=lambda: ZERO_UUID, any_version=True)
    except StorageError as e:
        raise HostError(str(e)) from e
    except OSError as e:
        raise HostError(translatable("{path} cannot be read: {error}.").format(path=e.filename, error=e.strerror)) from e
    if meta.node_id != node_id:
        raise HostError(
            translatable(
                "Stored node id {stored} doesn't match previous node id {node_id} in {path}. Each node needs its own log.dirs."
            ).format(stored=meta.node_id, node_id=node_id, path=directories[0] / META_PROPERTIES_FILE)
        )
    return meta.cluster_id
