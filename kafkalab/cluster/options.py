"""Cluster startup options."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Final, Literal

from kafkalab.client.config_providers import fill_variables
from kafkalab.cluster.control_options import ControlOptions, check_port
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.plan.access import AccessSetup, ComposeSource
from kafkalab.cluster.plan.ensemble import CLIENT_ADDRESS, EnsembleOptions
from kafkalab.cluster.plan.fast import with_fast_defaults
from kafkalab.cluster.plan.layout import check_cluster_id, check_options, roles_in_folder, roles_of_nodes
from kafkalab.cluster.plan.listeners import ListenerPlans, checked_host, plan_listeners
from kafkalab.cluster.plan.nodes import NodeOptions
from kafkalab.cluster.plan.relay import RelaySetup
from kafkalab.cluster.secure.folder import is_marked_secure
from kafkalab.common.endpoints import LOCALHOST
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.names import UnknownName
from kafkalab.engine.protocol.releases import release_named

Isolation = Literal["thread", "process"]
ISOLATIONS: Final[tuple[str, ...]] = ("thread", "process")


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordOptions:
    """Recording options for a headless cluster."""

    path: Path | None
    """The recording file, or None to keep the recording in memory."""
    source: str
    title: str = ""
    has_contents: bool = True
    """Whether the recording includes record keys, values and headers."""
    has_output: bool = True
    """Whether it includes the output and source lines of programs. That also needs ``has_contents``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterOptions:
    """Cluster options, shared by the CLI, the app and :class:`kafkalab.Lab`."""

    brokers: int = 3
    controllers: int = 3
    combined: bool = False
    """Whether every node acts as both broker and controller."""
    port: int | None = None
    """The first broker port. Broker *i* listens on port + i - 1.

    If the port is 0, brokers reuse their previous ports or pick free ones. If it is None, the ports come from the ``listeners`` config.
    """
    host: str | None = None
    """The address or host name that brokers listen on. None uses the broker config, falling back to loopback."""
    advertised_host: str | None = None
    """The host that brokers advertise to clients. If None, it comes from the broker config, or defaults to the host that brokers listen
    on.
    """
    data_dir: Path | None = None
    """Where nodes keep their files. None uses a temporary directory that is deleted with the cluster."""
    config: Mapping[str, str] = field(default_factory=dict)
    """The broker configs for every node. Placeholders such as ``${env:NAME}`` are stored here without being expanded."""
    isolation: str = "thread"
    """``thread`` runs all nodes in one process. ``process`` runs each node in a separate process."""
    racks: tuple[str, ...] = ()
    """Rack names, assigned to brokers round-robin in id order."""
    log_dirs: int = 1
    """The number of log directories per node. The first directory contains the metadata log."""
    secure: bool | None = None
    """Whether to enable TLS, authentication and the authorizer, using generated keys and passwords. If None, reuse the setting from the
    last run in this data directory.
    """
    cluster_id: str | None = None
    """The cluster id. For an existing cluster, it must match the stored id. With None, the stored id is used or a random id is
    generated.
    """
    topics: tuple[NewTopic, ...] = ()
    """Topics to create before the cluster is reported as ready. Existing topics are skipped."""
    kafka_version: str | None = None
    """Restricts clients to the APIs and API versions of this Kafka release, such as ``2.8`` or ``3.x``."""
    record: RecordOptions | None = None
    zookeeper: int = 0
    """The number of ZooKeeper servers, or 0 for KRaft mode.

    In ZooKeeper mode, ``controllers`` is the number of controllers that a migration to KRaft adds.
    """
    zookeeper_port: int = 0
    """The client port of the first ZooKeeper server. The other servers use consecutive ports.

    If the port is 0, the servers reuse their previous ports or pick free ones.
    """
    connect: bool = False
    """Start a Connect worker once the cluster is ready. Its jars must already be available."""
    schema_registry: bool | None = None
    """Whether to run the schema registry. If None, use the same setting as the last time this data directory was used."""
    schema_registry_port: int | None = None
    """The schema registry's port, or 0 to pick a free port. If None, the port saved in the data directory is used. If no port is saved and
    the brokers have fixed ports, the default is 8081.
    """
    schema_registry_host: str | None = None
    """The address or host name that the registry listens on. None uses loopback."""
    schema_registry_compatibility: str = "BACKWARD"
    """The schema registry's default compatibility level. A level set through the REST API takes precedence."""
    identify_processes: bool = True
    """Whether local client applications are named after their processes. If False, they are named after their client ids."""
    remove_exited_members: bool = False
    """Whether a group member is removed as soon as its local process exits. Kafka waits for the session timeout."""
    control: ControlOptions | None = field(default_factory=ControlOptions)
    """The control API options, or None to disable the API."""
    nodes: tuple[NodeOptions, ...] = ()
    """Per-node ids, ports and configs. If this is set, ``brokers``, ``controllers`` and ``zookeeper`` must equal the number of nodes listed
    with each role.
    """
    compose_file: str = ""
    """The absolute path of the Compose file that these options were read from, if any."""
    access: AccessSetup | None = field(default=None, repr=False, compare=False)
    """The keys, users and ACLs from the Compose project. They are never saved."""
    compose_source: ComposeSource | None = None
    """Where ``access`` is read from if it is None."""
    relay: RelaySetup | None = None
    """The ports for the relays that replace the cluster's services in its Compose project. They are never saved."""
    wait_at_breakpoints: bool = False
    """Whether the sessions and transactions of a local process are held while it is at a breakpoint. Kafka lets them time out."""
    fast: bool = False
    """Whether the cluster skips the waits that slow down tests: see ``fast-mode.md`` in the manual."""

    @property
    def node_config(self) -> Mapping[str, str]:
        """``config``, and the configs that the other options imply."""
        return with_fast_defaults(self.config) if self.fast else self.config

    def node_roles(self, data_dir: Path | None = None) -> dict[int, frozenset[str]]:
        """Return the roles of the nodes to start, keyed by node id.

        :param data_dir: the data directory of an existing cluster. If given, the result reflects any nodes that have been added to or
            removed from that cluster.
        :raises HostError: if the nodes or the directory's ``cluster.json`` are invalid.
        """
        roles = roles_of_nodes if data_dir is None else partial(roles_in_folder, data_dir)
        return roles(self.brokers, self.controllers, combined=self.combined, zookeeper=self.zookeeper, nodes=self.nodes)

    @property
    def ensemble(self) -> EnsembleOptions:
        """The options for the ZooKeeper ensemble.

        :raises HostError: if the configured address is invalid.
        """
        host = fill_variables(self.config).get(CLIENT_ADDRESS, LOCALHOST)
        return EnsembleOptions(self.zookeeper, self.zookeeper_port, checked_host(CLIENT_ADDRESS, host))

    def check(self) -> ListenerPlans:
        """Validate every option that does not depend on the data directory. Return the listeners that the cluster will open.

        :raises HostError: if an option is invalid.
        :raises ConfigError: if the listener configs are invalid.
        """
        if self.isolation not in ISOLATIONS:
            raise HostError(
                translatable("The isolation mode must be 'thread' or 'process', not {isolation!r}.").format(isolation=self.isolation)
            )
        if self.kafka_version is not None:
            try:
                release_named(self.kafka_version)
            except UnknownName as e:
                raise HostError(*e.args) from None
        if self.remove_exited_members and not self.identify_processes:
            raise HostError(translatable("Exited members cannot be removed while process identification is off."))
        if self.wait_at_breakpoints and not self.identify_processes:
            raise HostError(translatable("KafkaLab cannot wait at breakpoints while process identification is off."))
        check_port(self.schema_registry_port or 0)
        if self.schema_registry_host is not None:
            checked_host("--schema-registry-host", self.schema_registry_host)
        if not re.fullmatch(r"NONE|(BACKWARD|FORWARD|FULL)(_TRANSITIVE)?", self.schema_registry_compatibility):
            text = translatable("{level!r} is not a schema compatibility level, such as BACKWARD, FULL_TRANSITIVE or NONE.")
            raise HostError(text.format(level=self.schema_registry_compatibility))
        if self.cluster_id is not None:
            check_cluster_id(self.cluster_id)
        secure = self.data_dir is not None and is_marked_secure(self.data_dir) if self.secure is None else self.secure
        config = fill_variables(self.config)
        for key, value in config.items():
            if secure and value and key.startswith(("ssl.keystore.", "ssl.truststore.")):
                raise HostError(
                    translatable(
                        "A secure cluster generates its own keys. Remove {key}, or start with --no-secure to use your own keys."
                    ).format(key=key)
                )
        self.ensemble.check(combined=self.combined)
        listeners = plan_listeners(config, port=self.port, host=self.host, advertised_host=self.advertised_host, secure=secure)
        check_options(self.brokers, self.controllers, combined=self.combined, log_dirs=self.log_dirs, listeners=listeners)
        self.node_roles()
        return listeners
