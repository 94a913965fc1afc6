"""Builds the cluster options for a Compose file."""

import difflib
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.access import access_of
from kafkalab.cluster.containers.compose.commands import script_of
from kafkalab.cluster.containers.compose.configs import NodeConfigs, own_configs, read_configs, shared_configs
from kafkalab.cluster.containers.compose.defaults import with_defaults
from kafkalab.cluster.containers.compose.document import ComposeError
from kafkalab.cluster.containers.compose.exec_scripts import UNKNOWN_ADDRESS, warn_of_scripts
from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.listeners import container_listeners, map_listeners, port_number
from kafkalab.cluster.containers.compose.project import Project, Service, override_file, read_project
from kafkalab.cluster.containers.compose.redpanda import registry_addresses
from kafkalab.cluster.containers.compose.relay_gaps import warn_of_services
from kafkalab.cluster.containers.compose.relays import ContainerListener, Relay, RelayRequest, ReplacedNode, check_host, plan_relays
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.selection import Member, Selection, select
from kafkalab.cluster.containers.compose.setup_commands import Declarations, read_declarations
from kafkalab.cluster.containers.variables import cluster_id_of, first_value, topic_texts
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.new_topics import NewTopic, parse_topic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.access import AccessSetup, ComposeSource
from kafkalab.cluster.plan.ensemble import DEFAULT_ZOOKEEPER_PORT, ENSEMBLE_SIZES, FIRST_ZOOKEEPER_ID
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER, FIRST_CONTROLLER_ID, check_cluster_id
from kafkalab.cluster.plan.listeners import ADVERTISED, LISTENER_KEYS, LISTENERS, endpoints_in, listener_prefix
from kafkalab.cluster.plan.nodes import NODE_ID_MAX, NodeOptions, unused_ids
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.common.endpoints import ZOOKEEPER_LISTENER
from kafkalab.common.processes.login_shell import tool_environment
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.broker.topic_creation import REPLICATION_FACTOR_CONFIGS, too_few_brokers
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.protocol.release_table import RELEASES
from kafkalab.engine.protocol.releases import release_on_zookeeper

FIRST_GENERATED_ID: Final = 1001
"""The first broker id that Kafka generates in ZooKeeper mode for brokers that have no configured id."""
REGISTRY_PORT: Final = 8081
APICURIO_PORT: Final = 8080
_RACK: Final = "broker.rack"
_ZOOKEEPER_PORTS: Final = ("ZOOKEEPER_CLIENT_PORT", "ZOO_PORT_NUMBER", "ZOO_PORT")
_REGISTRY_PORTS: Final = ("SCHEMA_REGISTRY_LISTENERS", "SCHEMA_REGISTRY_PORT", "KARAPACE_PORT", "QUARKUS_HTTP_PORT")
_REGISTRY_LEVELS: Final = (
    "SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL",
    "SCHEMA_REGISTRY_AVRO_COMPATIBILITY_LEVEL",
    "KARAPACE_COMPATIBILITY",
)
_READ_FIELDS: Final = (
    "image",
    "environment",
    "env_file",
    "ports",
    "extends",
    "profiles",
    "hostname",
    "container_name",
    "network_mode",
    "volumes",
)
_COMPANION_BEHAVIOR: Final = re.compile(r"AUTH|SASL|SECURE|SSL|TLS|SESSION|MODE_MUTABILITY|LEADER_ELIGIBILITY|ACCESS_CONTROL")
"""Matches the ZooKeeper and registry variables that affect their clients."""


class _OptionsAndReport(NamedTuple):
    options: ClusterOptions
    report: Report


class ComposeCluster(_OptionsAndReport):
    """The result of reading a Compose file. It unpacks into its options and its report."""

    relays: tuple[Relay, ...] = ()
    """The relays that replace the cluster's services, if they were requested."""


def read_compose(
    paths: Sequence[Path],
    given: ClusterOptions | None = None,
    *,
    service: str | None = None,
    env_files: Sequence[Path] = (),
    environment: Mapping[str, str] | None = None,
    root: Path | None = None,
    kafka_defaults: bool = False,
    extra_defaults: Mapping[str, str] = MappingProxyType({}),
    relay: RelayRequest | None = None,
    directory: Path | None = None,
) -> ComposeCluster:
    """Plan a cluster from Compose files, without starting it.

    :param given: the user's options. Any configs, topics, ports, hosts and Kafka version set here take precedence over the files.
    :param service: the name of a broker, ZooKeeper or schema registry service to start, together with its cluster. Set this if the Compose
        files define several clusters or registries, or if an image is not recognized.
    :param env_files: env files to read instead of the project's ``.env`` file.
    :param root: the directory in which mounted files may be read. The default is the project directory.
    :param kafka_defaults: use the containers' defaults instead of KafkaLab's for the configs that the files do not set.
    :param extra_defaults: the defaults that the caller adds to the result, so that they can be compared with the containers'.
    :param relay: set this if the other services run in Docker, and reach the cluster through relays.
    :param directory: the project directory. The default is the first file's.
    :raises ConfigError: if a file is invalid or does not define a cluster that KafkaLab can start.
    :raises HostError: if the resulting options are invalid.
    """
    environment = tool_environment() if environment is None else environment
    options, report = given or ClusterOptions(), Report()
    if keys := sorted(LISTENER_KEYS & options.config.keys()):
        raise ComposeError(f"The Compose file defines the listeners. Instead of {keys[0]}, use --port, --host or --advertised-host.")
    if relay is not None:
        check_host(relay)
    project = read_project(paths, env_files, environment, root, directory)
    selection = select(project, service, report)
    if options.schema_registry is False:
        selection = replace(selection, registry=None)
    if relay is None:
        not_started = (service.name for service in (*selection.others, *selection.foreign) if service not in selection.replaced)
        report.ignore(translatable("Services that are not started"), *not_started)
    _check_services(project, selection, report)
    if relay is None and (override := override_file(project.files[0])) and override not in project.files:
        text = translatable("The override file {path} was not applied. To include it, pass its directory to --compose.")
        report.warn(text.format(path=override))
    ids = _node_ids(selection)
    options = _with_zookeeper(options, selection, set(ids.values()), report)
    if selection.registry is not None:
        options = _with_registry(options, selection.registry, report)
    configs = _node_configs(selection, ids, options.config, environment, report)
    options = _with_kafka_nodes(options, selection, ids, configs, report, None if relay is None else relay.host)
    options = with_defaults(options, next(iter(_brokers(selection, configs))), extra_defaults, report, kafka_defaults=kafka_defaults)
    declared = read_declarations(selection, report, others_run=relay is not None)
    access = access_of(_brokers(selection, configs), ids, declared, options.config, report)
    source = ComposeSource(
        tuple(map(os.path.abspath, paths)),
        service,
        tuple(map(os.path.abspath, env_files)),
        None if root is None else os.path.abspath(root),
        None if directory is None else os.path.abspath(directory),
    )
    options = replace(
        options,
        access=access,
        compose_source=source if access.config or access.passwords or access.acls else None,
        compose_file=os.path.abspath(project.files[0]),
        cluster_id=options.cluster_id or _cluster_id(selection.members, report),
        kafka_version=options.kafka_version or _kafka_version(selection, report),
        topics=_topics(options, selection, declared, report),
    )
    services = [*(member.service for member in selection.members), *selection.others]
    report.use(translatable("Mounted files"), *(path for service in services for path in service.files.used))
    opened = {options.schema_registry_port, *(port for node in options.nodes for port in node.ports.values())}
    published = (port for member in selection.members for _, port in member.service.ports)
    if options.port is None:
        report.ignore(translatable("Published ports"), *(str(port) for port in published if port not in opened))
    options.check()
    for node in options.nodes:
        _check_configs(options, node, selection, report)
    if relay is None:
        return ComposeCluster(options, report)
    registry_ports = {} if selection.registry is None else {selection.registry: _registry_ports(selection.registry)}
    setup, relays = plan_relays(relay, _replaced_nodes(options, selection, ids, configs), registry_ports, project.services)
    warn_of_services(selection, relays, report)
    warn_of_scripts(project, selection.replaced, host_address(options), report, has_tools=relay.has_tools)
    cluster = ComposeCluster(replace(options, relay=setup), report)
    cluster.relays = relays
    return cluster


def host_address(options: ClusterOptions) -> str:
    """Return a broker's address, with a placeholder for a port that is chosen at the start."""
    ports = (port for node in options.nodes if BROKER in node.roles for port in node.ports.values())
    port = options.port or next(filter(None, ports), None)
    return f"localhost:{port}" if port else UNKNOWN_ADDRESS


def _replaced_nodes(
    options: ClusterOptions, selection: Selection, ids: Mapping[Member, int], configs: Mapping[Member, NodeConfigs]
) -> Iterator[ReplacedNode]:
    opened = [listener.name for listener in endpoints_in(options.config, LISTENERS)]
    brokers = _brokers(selection, configs)
    for member, own in configs.items():
        yield ReplacedNode(ids[member], member.service, container_listeners(member, own.settings, opened if member in brokers else ()))
    server_ids = (node.node_id for node in options.nodes if ZOOKEEPER in node.roles)
    for node_id, server in zip(server_ids, selection.zookeepers, strict=False):
        port = _zookeeper_port(server)
        yield ReplacedNode(node_id, server, [ContainerListener(ZOOKEEPER_LISTENER, port, (server.name, port))])


def read_access(options: ClusterOptions, source: ComposeSource, environment: Mapping[str, str] | None = None) -> AccessSetup:
    """Read the secrets, users and ACLs of a saved cluster from its Compose project again.

    :raises HostError: if the project can no longer provide them.
    """
    environment = tool_environment() if environment is None else environment
    report, root = Report(), None if source.root is None else Path(source.root)
    given = {key: value for key, value in options.config.items() if key not in LISTENER_KEYS}
    try:
        directory = None if source.directory is None else Path(source.directory)
        project = read_project(list(map(Path, source.paths)), list(map(Path, source.env_files)), environment, root, directory)
        selection = select(project, source.service, report)
        _check_services(project, selection, report)
        ids = _node_ids(selection)
        brokers = _brokers(selection, _node_configs(selection, ids, given, environment, report))
        for listener in endpoints_in(options.config, LISTENERS):
            for reason in filter(None, (own.closed.get(listener.name) for own in brokers.values())):
                raise ComposeError(reason)
        return access_of(brokers, ids, read_declarations(selection, report), options.config, report)
    except ConfigError as e:
        text = translatable("This cluster reads its keys and users from {path}, which failed. {reason}")
        raise HostError(text.format(path=options.compose_file, reason=e)) from None


def _check_configs(options: ClusterOptions, node: NodeOptions, selection: Selection, report: Report) -> None:
    """Validate a node's configs, and warn about internal topics that cannot be created. As in Kafka, such a cluster starts anyway."""
    config = {**options.config, **node.config}
    try:
        settings = node_settings(config, options.brokers, on_zookeeper=selection.on_zookeeper)
    except ConfigError as e:
        raise ComposeError(f"{str(e).rstrip('.')}. To override a config from the Compose file, use --config.") from None
    for topic, setting in REPLICATION_FACTOR_CONFIGS.items():
        if BROKER in node.roles and setting in config and (factor := BrokerConfig(settings).get_int(setting)) > options.brokers:
            text = translatable("The internal topic {topic} cannot be created: {cause}. Use --config to lower the replication factor.")
            report.warn(text.format(topic=topic, cause=too_few_brokers(setting, factor, options.brokers)))


def _check_services(project: Project, selection: Selection, report: Report) -> None:
    """Check the services that will be started, and raise the first error found. Add the ignored fields to the report."""
    nodes = [member.service for member in selection.members]
    started = [*nodes, *selection.zookeepers, *filter(None, [selection.registry])]
    for warning in project.warnings:
        report.warn(warning)
    for service in started:
        if service.errors:
            raise ComposeError(service.errors[0])
        for warning in service.warnings:
            report.warn(warning)
        if service.replicas not in ("", "1"):
            report.warn(translatable("Only one instance of service {service} is started.").format(service=service.name))
        _report_misspelled_fields(service, report)
        if service not in nodes:
            unused = filter(_COMPANION_BEHAVIOR.search, service.variables)
            report.ignore(translatable("ZooKeeper and registry variables"), *(name for name in unused if "KAFKA" not in name))
    for member in selection.members:
        _check_external_config(member, report)
        if member.image.is_redpanda:
            text = translatable(
                "KafkaLab replaces Redpanda with a Kafka broker for service {service}. Only its addresses, node ID and SASL properties "
                "are used."
            )
            report.warn(text.format(service=member.service.name))


def _report_misspelled_fields(service: Service, report: Report) -> None:
    for name in (name for name in service.fields if name not in (*_READ_FIELDS, "volumes_from")):
        if not name.startswith("x-") and (similar := difflib.get_close_matches(name, _READ_FIELDS, 1, cutoff=0.85)):
            text = translatable("Service {service} has an unknown field {field}. Did you mean {suggestion}?")
            report.warn(text.format(service=service.name, field=name, suggestion=similar[0]))


def _check_external_config(member: Member, report: Report) -> None:
    """Warn if a node's configs are stored in its container image or in a volume that KafkaLab cannot read.

    Raise an error instead if the node's listeners are defined only in those unread configs and appear to use TLS or SASL.
    """
    service = member.service
    has_listeners = bool(member.values.keys() & {LISTENERS, ADVERTISED, "advertised.host.name"})
    if not member.properties and (_mounts_config(service) or not (has_listeners or member.image.has_broker)):
        hints = " ".join([*member.values, member.variables.get("KAFKA_OPTS", ""), *service.mounts])
        if not has_listeners and re.search(r"ssl|sasl|jaas|krb5|\.jks|certs|certificate|secret", hints.lower()):
            raise ComposeError(
                f"Service {service.name} appears to use TLS or SASL, but its listeners are defined in its image or in a volume. "
                "Pass its server.properties to --config-file instead of using --compose."
            )
        text = translatable("Config files in the image or volumes used by {service} are ignored. Use --config to set any configs you need.")
        report.warn(text.format(service=service.name))


def _mounts_config(service: Service) -> bool:
    """Whether a service mounts a broker config file, or its command reads a config file from a mounted directory."""
    if any(re.search(r"(server|kafka|broker)[\w-]{0,9}\.properties|(redpanda|bootstrap)\.ya?ml", mount) for mount in service.mounts):
        return True
    directories = tuple(f"{path.rstrip('/')}/" for mount in service.mounts for path in mount.split(":") if path.startswith("/"))
    return any(word.endswith(".properties") and word.startswith(directories) for word in script_of(service).split())


def _node_ids(selection: Selection) -> dict[Member, int]:
    owners: dict[int, Member] = {}
    for member in selection.members:
        text = first_value(member.values, ("broker.id", "node.id") if selection.on_zookeeper else ("node.id", "broker.id"))
        if text is None or text == "-1" or text.startswith(("$", "{{")):
            continue
        if not re.fullmatch(r"[0-9]{1,10}", text) or int(text) > NODE_ID_MAX:
            raise ComposeError(f"Service {member.service.name}: the node id must be a number from 0 to {NODE_ID_MAX}, not {text!r}.")
        if (owner := owners.setdefault(int(text), member)) is not member:
            raise ComposeError(f"The services {owner.service.name} and {member.service.name} both have the node id {text}.")
    ids = {member: node_id for node_id, member in owners.items()}
    generated = unused_ids(FIRST_GENERATED_ID if selection.on_zookeeper else 1, owners)
    return {member: ids[member] if member in ids else next(generated) for member in selection.members}


def _port_text(port: int) -> str:
    return translatable("port {port}").format(port=str(port)) if port else translatable("a free port")


def _zookeeper_port(server: Service) -> int:
    return port_number(first_value(server.variables, _ZOOKEEPER_PORTS), DEFAULT_ZOOKEEPER_PORT)


def _with_zookeeper(options: ClusterOptions, selection: Selection, used_ids: set[int], report: Report) -> ClusterOptions:
    if not selection.on_zookeeper:
        return replace(options, zookeeper=0)
    servers = selection.zookeepers
    size = next((size for size in ENSEMBLE_SIZES if size >= len(servers)), ENSEMBLE_SIZES[-1])
    if size != len(servers):
        text = translatable("The file defines {count} ZooKeeper servers. KafkaLab supports 1, 3 or 5, so it starts {size}.")
        report.warn(text.format(count=len(servers), size=size))
    ports = [0] * size
    for index, server in enumerate(servers[:size]):
        if options.zookeeper_port:
            ports[index] = options.zookeeper_port + index
        elif options.port is None:
            published = server.published(_zookeeper_port(server))
            ports[index] = next((port for port in published if port not in ports), 0)
        report.use(server.name, "ZooKeeper", _port_text(ports[index]))
    ids = unused_ids(FIRST_ZOOKEEPER_ID, used_ids)
    return replace(
        options, zookeeper=size, nodes=tuple(NodeOptions(next(ids), ("zookeeper",), {ZOOKEEPER_LISTENER: port}) for port in ports)
    )


def _registry_addresses(service: Service) -> list[str]:
    return registry_addresses(service) or (first_value(service.variables, _REGISTRY_PORTS) or "").split(",")


def _registry_ports(service: Service) -> list[int]:
    default = APICURIO_PORT if Image.parse(service.image).is_apicurio else REGISTRY_PORT
    return list(dict.fromkeys(port_number(address.rpartition(":")[2].strip("/ "), default) for address in _registry_addresses(service)))


def _with_registry(options: ClusterOptions, service: Service, report: Report) -> ClusterOptions:
    addresses = _registry_addresses(service)
    if Image.parse(service.image).is_apicurio:
        text = translatable("Only the Confluent-compatible part of Apicurio's API is available for {service}, at /apis/ccompat.")
        report.warn(text.format(service=service.name))
    port = options.schema_registry_port
    if port is None:
        published = [host_port for container_port in _registry_ports(service) for host_port in service.published(container_port)]
        port = published[0] if published and options.port is None else 0
    if any(address.startswith("https") for address in addresses) or "SCHEMA_REGISTRY_AUTHENTICATION_METHOD" in service.variables:
        report.warn(translatable("The schema registry runs without TLS or authentication."))
    level = (first_value(service.variables, _REGISTRY_LEVELS) or "").upper()
    report.use(service.name, translatable("schema registry"), _port_text(port), level)
    return replace(
        options,
        schema_registry=True,
        schema_registry_port=port,
        schema_registry_host=options.schema_registry_host or options.host,
        schema_registry_compatibility=level or options.schema_registry_compatibility,
    )


def _node_configs(
    selection: Selection, ids: Mapping[Member, int], given: Mapping[str, str], environment: Mapping[str, str], report: Report
) -> dict[Member, NodeConfigs]:
    """Read the configs of all nodes, in the order of their ids."""
    return {member: read_configs(member, given, selection.on_zookeeper, environment, report) for member in sorted(ids, key=ids.__getitem__)}


def _brokers(selection: Selection, configs: Mapping[Member, NodeConfigs]) -> dict[Member, NodeConfigs]:
    return {member: own for member, own in configs.items() if selection.on_zookeeper or BROKER in member.kraft_roles}


def _with_kafka_nodes(
    options: ClusterOptions,
    selection: Selection,
    ids: Mapping[Member, int],
    configs: Mapping[Member, NodeConfigs],
    report: Report,
    relay_host: str | None,
) -> ClusterOptions:
    brokers = _brokers(selection, configs)
    racks = {member: own.settings.pop(_RACK, "") for member, own in brokers.items()}
    shared = shared_configs([own.settings for own in brokers.values()], report)
    reserved = {options.schema_registry_port or 0, *(port for node in options.nodes for port in node.ports.values())}
    listeners = map_listeners(brokers, options, reserved, report, relay_host)
    prefixes = tuple({listener_prefix(name) for ports in listeners.ports.values() for name in ports})
    shared = {key: value for key, value in shared.items() if key.startswith(prefixes) or not key.startswith("listener.name.")}
    nodes = []
    for member in configs:
        ports = listeners.ports.get(member, {}) if options.port is None else {}
        roles = (BROKER,) if selection.on_zookeeper else member.kraft_roles
        node = NodeOptions(ids[member], roles, ports, own_configs(configs[member].settings, shared), listeners.hosts.get(member, {}))
        nodes.append(node)
        addresses = (joined([_port_text(port), f"({name})"], " ") for name, port in ports.items())
        report.use(member.service.name, _role_text(node), *addresses, *node.config, _RACK if racks.get(member) else "")
    report.use(translatable("Configs"), *sorted(shared))
    if not selection.on_zookeeper and not any(CONTROLLER in node.roles for node in nodes):
        report.warn(translatable("The file defines no controller, so KafkaLab adds one."))
        nodes.append(NodeOptions(next(unused_ids(FIRST_CONTROLLER_ID, ids.values())), ("controller",)))
    return replace(
        options,
        nodes=(*nodes, *options.nodes),
        brokers=len(brokers),
        controllers=sum(CONTROLLER in node.roles for node in nodes) or options.controllers,
        combined=any(len(node.roles) > 1 for node in nodes),
        config={**shared, **listeners.config, **options.config},
        racks=options.racks or (tuple(racks.values()) if any(racks.values()) else ()),
        host=None,
        advertised_host=None,
    )


def _role_text(node: NodeOptions) -> str:
    if len(node.roles) > 1:
        return translatable("broker and controller {id}").format(id=str(node.node_id))
    return (translatable("broker {id}") if BROKER in node.roles else translatable("controller {id}")).format(id=str(node.node_id))


def _cluster_id(members: Sequence[Member], report: Report) -> str | None:
    cluster_id = next(filter(None, (cluster_id_of(member.variables) for member in members)), None)
    if cluster_id is not None:
        try:
            check_cluster_id(cluster_id)
        except HostError:
            report.warn(translatable("The cluster id {cluster_id!r} is invalid, so a random id is used.").format(cluster_id=cluster_id))
            return None
        report.use(translatable("Cluster ID"), cluster_id)
    return cluster_id


def _kafka_version(selection: Selection, report: Report) -> str | None:
    """Return the oldest Kafka release found in the image tags. The brokers advertise the API versions that this release supports."""
    tagged = [(release, member.service.image) for member in selection.members if (release := member.image.kafka_release)]
    if not tagged:
        return None
    release, image = min(tagged)
    earlier = [name for name in RELEASES if tuple(map(int, name.split("."))) <= release]
    version = earlier[-1] if earlier else RELEASES[0]
    if selection.on_zookeeper:
        version = release_on_zookeeper(version).name
    if version != ".".join(map(str, release)):
        text = translatable("Image {image} uses an unsupported Kafka version, so the brokers emulate Kafka {version}.")
        report.warn(text.format(image=image, version=version))
    report.use(translatable("Kafka version"), f"{version} ({image})")
    return version


def _topics(options: ClusterOptions, selection: Selection, commands: Declarations, report: Report) -> tuple[NewTopic, ...]:
    """Return the topics from the user's options and the topics declared in the Compose file.

    As with the real containers, the brokers start even if a topic declaration is invalid.
    """
    declared = [(member.service, text) for member in selection.members for text in topic_texts(member.variables)]
    declared += commands.topics
    given, topics = {topic.name for topic in options.topics}, dict[str, NewTopic]()
    for service, text in declared:
        try:
            topic = parse_topic(text, on_zookeeper=selection.on_zookeeper)
        except ValueError as e:
            reason = (
                translatable("The topic definition depends on a shell variable. Create the topic with --topic instead.")
                if "$" in text
                else str(e)
            )
            report.warn(translatable("Skipped a topic defined by {service}. {reason}").format(service=service.name, reason=reason))
            continue
        if topic.name in given or topic.name in topics:
            continue
        if topic.replication_factor > options.brokers:
            warning = translatable("The replication factor of {topic} is reduced to {count}, the number of brokers.")
            report.warn(warning.format(topic=topic.name, count=options.brokers))
            topic = topic._replace(replication_factor=options.brokers)
        topics[topic.name] = topic
    report.use(translatable("Topics"), *topics)
    return (*options.topics, *topics.values())
