"""Decides which services are Kafka nodes, ZooKeeper servers and schema registries, and which of them form the cluster to start."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from kafkalab.cluster.containers.compose.commands import calls_of, overrides_of, script_of
from kafkalab.cluster.containers.compose.document import ComposeError
from kafkalab.cluster.containers.compose.images import BITNAMI_PREFIX, Image
from kafkalab.cluster.containers.compose.mounts import Unreadable
from kafkalab.cluster.containers.compose.project import Project, Service
from kafkalab.cluster.containers.compose.redpanda import as_kafka, is_redpanda_broker
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.shell import START_COMMAND
from kafkalab.cluster.containers.variables import setting_name
from kafkalab.cluster.plan.listeners import ADVERTISED, LISTENERS
from kafkalab.cluster.plan.nodes import Role
from kafkalab.common.endpoints import is_loopback, is_wildcard
from kafkalab.common.switches import switch_value
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.properties import parse_properties

ALIASES: Final = {
    "ADVERTISED_HOST": "KAFKA_ADVERTISED_HOST_NAME",
    "ADVERTISED_HOST_NAME": "KAFKA_ADVERTISED_HOST_NAME",
    "ADV_HOST": "KAFKA_ADVERTISED_HOST_NAME",
    "ADVERTISED_PORT": "KAFKA_ADVERTISED_PORT",
    "BROKER_ID": "KAFKA_BROKER_ID",
    "CREATE_TOPICS": "KAFKA_CREATE_TOPICS",
    "KAFKA_CFG_ADVERTISED_HOST_NAME": "KAFKA_ADVERTISED_HOST_NAME",
    "KAFKA_CFG_ADVERTISED_PORT": "KAFKA_ADVERTISED_PORT",
    "KAFKA_CFG_CLUSTER_ID": "KAFKA_CLUSTER_ID",
    "KAFKA_CFG_PORT": "KAFKA_PORT",
    "NODE_ID": "KAFKA_NODE_ID",
    "NODE_ROLE": "KAFKA_PROCESS_ROLES",
    "NUM_PARTITIONS": "KAFKA_NUM_PARTITIONS",
    "ZOOKEEPER_CONNECT": "KAFKA_ZOOKEEPER_CONNECT",
    "ZOOKEEPER_HOST": "KAFKA_ZOOKEEPER_CONNECT",
    "ZOOKEEPER_IP": "KAFKA_ZOOKEEPER_CONNECT",
}
"""Maps the variable names used by Debezium, Bitnami and other images to their standard equivalents."""
_NODE_KEYS: Final = (LISTENERS, ADVERTISED, "process.roles", "advertised.host.name")
_NODE_NAME: Final = re.compile(r"kafka([-_]?(broker|server))?[-_]?\d*", re.IGNORECASE)
"""Matches service names that are typically given to brokers. This fallback recognizes brokers that use custom images, and applies only if
no other broker is found in the file.
"""
_CLIENT_IMAGE: Final = re.compile(r"kafka-ui|akhq|kafdrop|schema-registry|kafka-(connect|rest|exporter)")
_BITNAMI_CONFIG: Final = "/opt/bitnami/kafka/config"
_PROPERTIES_FILES: Final = (
    f"{_BITNAMI_CONFIG}/server.properties",
    "/mnt/shared/config/server.properties",
    "/etc/kafka/docker/server.properties",
    "/opt/kafka/config/server.properties",
)
"""The config files that images add their variables to."""


@dataclass(frozen=True, eq=False, slots=True)
class Member:
    """A Compose service that is treated as a Kafka node."""

    service: Service
    variables: dict[str, str]
    """The service's non-empty environment variables, with image-specific aliases converted to the standard names."""
    values: dict[str, str]
    """The unvalidated values of the service's config file, ``KAFKA_*`` variables and ``--override`` options, keyed by config name."""
    properties: dict[str, str]
    """The entries of the mounted ``server.properties``, if there is one."""
    overrides: dict[str, str]
    """The configs that take precedence over the variables."""

    @classmethod
    def of(cls, service: Service) -> Member:
        """Create an instance from a service's environment variables, commands and config file."""
        given = service.variables | {name: value for name, value in service.trace.exported.items() if value and name.startswith("KAFKA_")}
        image = Image.parse(service.image)
        given = {name: value for name, value in given.items() if not image.ignores(name)}
        # Sort the variables from lowest to highest precedence. In Bitnami's image, KAFKA_CFG_X overrides KAFKA_X.
        names = sorted(given, key=lambda name: (name not in ALIASES, name.startswith(BITNAMI_PREFIX)))
        variables = {ALIASES.get(name, name): given[name] for name in names if given[name]}
        values = {setting_name(name): value for name, value in variables.items() if name.startswith("KAFKA_")}
        # Bitnami's image copies these directories when it starts. Its older versions use the name conf.
        for directory in ("/opt/bitnami/kafka/conf", "/bitnami/kafka/config"):
            service.files.note_copied(f"{directory}/*", _BITNAMI_CONFIG)
        named = [path for call in calls_of(service, "kafka-server-start") for path in call.words if path.endswith(".properties")]
        properties = _read_properties(service, named or _PROPERTIES_FILES)
        is_final = named or service.files.has("/bitnami/kafka/config/server.properties")
        overrides = (properties if is_final else {}) | overrides_of(service)
        return cls(service, variables, properties | values | overrides, properties, overrides)

    @property
    def is_bitnami(self) -> bool:
        """Whether the image follows Bitnami's conventions."""
        return self.image.is_bitnami or any(name.startswith(BITNAMI_PREFIX) for name in self.variables)

    def secret(self, name: str) -> str:
        """Return a variable, or the contents of the file that its ``_FILE`` variant names.

        :raises Unreadable: if that file is not available.
        """
        path = self.variables.get(f"{name}_FILE")
        return self.service.files.text(path).strip() if path else self.variables.get(name, "")

    @property
    def image(self) -> Image:
        """The service's image."""
        return Image.parse(self.service.image)

    @property
    def declares_kraft(self) -> bool:
        """Whether the variables select KRaft mode."""
        return "process.roles" in self.values and switch_value(self.values.get("enable.kraft", "")) is not False

    @property
    def kraft_roles(self) -> tuple[Role, ...]:
        """The node's roles in KRaft mode. By default, a node has both roles."""
        both: tuple[Role, ...] = ("broker", "controller")
        return tuple(role for role in both if role in self.values.get("process.roles", "").lower()) or both

    @property
    def quorum(self) -> str:
        """The addresses of the node's ZooKeeper servers or KRaft controllers."""
        voters = self.values.get("controller.quorum.voters") or self.values.get("controller.quorum.bootstrap.servers", "")
        return voters if self.declares_kraft else self.values.get("zookeeper.connect", voters)


def _read_properties(service: Service, paths: Sequence[str]) -> dict[str, str]:
    for path in paths:
        with suppress(Unreadable, ConfigError):
            entries = parse_properties(service.files.text(path, is_latin1=True))
            # Other keys may be the remains of a broken line, which can contain a password.
            return {key: value.strip() for key, value in entries.items() if re.fullmatch(r"[a-z]+(\.[\w-]+)+|listeners|port", key)}
    return {}


@dataclass(frozen=True, slots=True)
class Selection:
    """The services that make up one cluster."""

    members: list[Member]
    on_zookeeper: bool
    zookeepers: list[Service]
    """The ZooKeeper services. Empty if ZooKeeper is defined outside the file."""
    registry: Service | None
    others: list[Service]
    """The enabled services that are not Kafka nodes or ZooKeeper servers."""
    foreign: list[Service]
    """The Kafka nodes and ZooKeeper servers that belong to other clusters in the same Compose file."""

    @property
    def replaced(self) -> list[Service]:
        """The services that KafkaLab starts itself."""
        return list(dict.fromkeys([*self.zookeepers, *(member.service for member in self.members), *filter(None, [self.registry])]))


def services_at(addresses: str, services: Sequence[Service]) -> list[Service]:
    """Return the services whose names appear in a list of addresses."""
    words = set(re.findall(r"[\w.-]+", addresses.lower()))
    return [service for service in services if service.host_names & words]


def select(project: Project, service_name: str | None, report: Report) -> Selection:
    """Select the cluster that contains the named service. If no service name is given, select the first cluster.

    :raises ComposeError: if there is no such cluster.
    """
    active = [service for service in project.services if _is_enabled(service, project.profiles)]
    project = replace(project, services=[as_kafka(service, active) for service in project.services])
    candidates = [Member.of(service) for service in project.services]
    companion = next((member.service for member in candidates if member.service.name == service_name and _is_companion(member)), None)
    broker_name = service_name if companion is None else _broker_of(companion, candidates)
    nodes = [member for member in candidates if member.service.name == broker_name or _is_node(member)]
    nodes = nodes or [member for member in candidates if _NODE_NAME.fullmatch(member.service.name) and not member.image.is_redpanda]
    first = _first_broker(project, nodes, broker_name)
    profiles = project.profiles | (set() if _is_enabled(first.service, project.profiles) else set(first.service.profiles[:1]))
    enabled = [service for service in project.services if service in (first.service, companion) or _is_enabled(service, profiles)]
    nodes = [node for node in nodes if node.service in enabled]
    peers = _peers(first, enabled)
    members = [node for node in nodes if node is first or _peers(node, enabled) & peers]
    if left_out := [node.service for node in nodes if node not in members]:
        text = translatable(
            "These services are not started because they belong to another Kafka cluster: {names}. To run that cluster, pass one of "
            "these names to --compose-service."
        )
        report.warn(text.format(names=", ".join(service.name for service in left_out)))
    servers = [service for service in enabled if _is_zookeeper(service)]
    on_zookeeper = not first.declares_kraft and bool("zookeeper.connect" in first.values or servers or first.image.bundles_zookeeper)
    zookeepers = _ensemble(members, servers) if on_zookeeper else []
    foreign = [*left_out, *(server for server in servers if server not in zookeepers)]
    others = [service for service in enabled if service not in servers and all(node.service is not service for node in nodes)]
    registries = [service for service in others if _is_registry(service) and not services_at(_store_of(service), left_out)]
    registries += [service for service in others if Image.parse(service.image).is_apicurio]
    bundles_registry = first.image.bundles_registry or (first.image.is_redpanda and not registries)
    registry = first.service if bundles_registry else next(iter(registries), None)
    if companion in registries:
        registry = companion
    if extra := [service.name for service in registries if service is not registry]:
        text = translatable(
            "KafkaLab runs only one schema registry, so these services are not started: {names}. Use --compose-service to choose "
            "which one runs."
        )
        report.warn(text.format(names=", ".join(extra)))
    return Selection(members, on_zookeeper, zookeepers, registry, others, foreign)


def _is_companion(member: Member) -> bool:
    """Whether a service is a ZooKeeper server or a schema registry rather than a Kafka node."""
    return not _is_node(member) and (_is_zookeeper(member.service) or _is_registry(member.service) or member.image.is_apicurio)


def _broker_of(companion: Service, candidates: Sequence[Member]) -> str | None:
    """Given a ZooKeeper or schema registry service, return the name of a broker in the same cluster. Return None if this cannot be
    determined from the Compose file.
    """
    for node in filter(_is_node, candidates):
        if services_at(node.quorum, [companion]) or services_at(_store_of(companion), [node.service]):
            return node.service.name
    return None


def _first_broker(project: Project, nodes: Sequence[Member], service_name: str | None) -> Member:
    path, names = project.files[0], ", ".join(service.name for service in project.services)
    brokers = [node for node in nodes if "broker" in node.kraft_roles and service_name in (None, node.service.name)]
    if brokers:
        return min(brokers, key=lambda node: (not _is_enabled(node.service, project.profiles), not (node.values or node.service.ports)))
    if project.warnings:
        raise ComposeError(project.warnings[0])
    if not names:
        raise ComposeError(f"{path} is not a Compose file: it defines no services.")
    if service_name is not None:
        raise ComposeError(f"{path} has no broker service named {service_name!r}. Its services are: {names}.")
    for service in project.services:
        if service.errors and not service.image:
            raise ComposeError(service.errors[0])
    raise ComposeError(
        f"{path} has no Kafka broker: no service has a known Kafka image or a broker's listener variables. If Kafka is in another "
        f"Compose file, pass both files. If one of these services ({names}) is a broker, select it with --compose-service."
    )


def _is_enabled(service: Service, profiles: set[str]) -> bool:
    if service.name.startswith("x-") and not service.ports:
        # This is not a real service but a Compose extension field, whose settings other services reuse through a YAML anchor.
        return False
    return service.replicas != "0" and (not service.profiles or bool(profiles & {"*", *service.profiles}) or "" in service.profiles)


def _is_node(member: Member) -> bool:
    """Whether a service runs a broker or controller.

    Neither the image nor the environment variables alone can identify a broker. Kafka images are also used to run CLI tools, and
    applications are often given the same variables as a broker.
    """
    service, script = member.service, script_of(member.service).strip()
    if member.image.is_redpanda:
        return is_redpanda_broker(service)
    tools = {call.tool for call in calls_of(service)}
    if "kafka-server-start" in tools or "kafka-server-start" in script or (member.image.has_broker and START_COMMAND.search(script)):
        return True
    if _is_zookeeper(service):
        return False
    is_configured = any(member.values.get(key, "ignored") != "ignored" for key in _NODE_KEYS)
    if member.image.has_broker:
        if any(START_COMMAND.search(words[0]) for words in service.trace.commands):
            return True
        runs_tool = tools - {"kafka-storage"} or re.search(
            r"kafka-(topics|console|configs|acls|storage)|connect-(distributed|standalone)|mirror-maker", script
        )
        return not script or (is_configured and not runs_tool) or bool(service.ports and (is_configured or member.quorum))
    if _CLIENT_IMAGE.search(member.image.name):
        return False
    is_named_as_node = re.search(r"(kafka|broker|controller|kraft|node|server)([-_.]?\d+|[-_][a-z])?$", service.name.lower())
    return bool(is_configured and (is_named_as_node or member.quorum) and (is_named_as_node or "env_file" not in service.fields))


def _is_zookeeper(service: Service) -> bool:
    image = Image.parse(service.image)
    if image.has_broker:
        return "zookeeper-server-start" in script_of(service)
    return bool(re.search(r"zookeeper(-arm64|[-_]?\d*)$", image.name or service.name))


def _is_registry(service: Service) -> bool:
    name = Image.parse(service.image).name
    if name == "karapace":
        return "registry" in script_of(service) + service.name
    return name.endswith("schema-registry") or bool(_store_of(service) and "env_file" not in service.fields)


def _store_of(service: Service) -> str:
    """Return the addresses that a schema registry uses to reach its backing Kafka cluster."""
    names = ("KAFKASTORE_BOOTSTRAP_SERVERS", "KAFKASTORE_CONNECTION_URL", "KAFKA_BROKERS")
    return " ".join(service.variables.get(f"SCHEMA_REGISTRY_{name}", "") for name in names).strip()


def _peers(member: Member, services: Sequence[Service]) -> set[tuple[str, str]]:
    """Return a (server, ZooKeeper chroot) pair for each server that stores a node's metadata. Nodes that have a pair in common belong to
    the same cluster.
    """
    addresses, _, chroot = re.sub(r"\w{1,50}://", "", member.quorum).partition("/")
    names = {member.service.name}
    for address in filter(None, (text.rpartition("@")[2].strip() for text in addresses.split(","))):
        host = address.partition(":")[0]
        if member.service.uses_host_network or not (is_loopback(host) or is_wildcard(host)):
            names |= {service.name for service in services_at(host, services)} or {address}
    return {(name, chroot) for name in names}


def _ensemble(members: Sequence[Member], servers: list[Service]) -> list[Service]:
    """Return the ZooKeeper services that the brokers connect to, plus the other servers in the same ensemble."""
    if members[0].image.bundles_zookeeper:
        return [members[0].service]
    named = services_at(" ".join(member.quorum for member in members), servers)
    peers = " ".join(value for server in named for name, value in server.variables.items() if name.endswith("_SERVERS"))
    return [server for server in servers if server in named or services_at(peers, [server])] or servers
