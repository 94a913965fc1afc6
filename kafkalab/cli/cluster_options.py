"""The command-line options for configuring a cluster, shared by all commands that accept them."""

import inspect
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING, Annotated, Any, Final

import typer

from kafkalab.common.known_secrets import own_secrets

if TYPE_CHECKING:
    from kafkalab.cluster.containers.compose.cluster import ComposeCluster
    from kafkalab.cluster.control_options import ControlOptions
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.ui.model.core.attachment import Attachment

EXIT_USAGE: Final = 2
_IN_ENVIRONMENT: Final[Mapping[str, Callable[[str], Any]]] = {
    "data_dir": Path,
    "port": int,
    "host": str,
    "advertised_host": str,
    "brokers": int,
    "controllers": int,
    "zookeeper": int,
    "zookeeper_port": int,
}
_CONFIG_OPTIONS: Final = (
    "compose",
    "compose_service",
    "compose_root",
    "kafka_defaults",
    "config",
    "config_file",
    "env_file",
    "topic",
    "download",
    "control",
    "control_port",
    "control_host",
    "name",
)
"""The options that do not map directly to ``ClusterOptions`` fields."""


def _cluster_option_signature(
    brokers: Annotated[int | None, typer.Option(help="Number of brokers (default: 3).")] = None,
    controllers: Annotated[int | None, typer.Option(help="Number of KRaft controllers (default: 3).")] = None,
    combined: Annotated[bool, typer.Option("--combined", help="Run each node as both broker and controller.")] = False,
    zookeeper: Annotated[
        int | None,
        typer.Option(
            "--zookeeper", metavar="N", help="Number of ZooKeeper nodes (1, 3 or 5). Runs the cluster in ZooKeeper mode instead of KRaft."
        ),
    ] = None,
    zookeeper_port: Annotated[
        int | None,
        typer.Option(
            "--zookeeper-port", metavar="PORT", help="Port of the first ZooKeeper node (default: 2181). Other nodes use consecutive ports."
        ),
    ] = None,
    port: Annotated[
        int | None,
        typer.Option(
            "--port",
            metavar="PORT",
            help="Port of the first broker (default: 9092). Other brokers use consecutive ports, and controllers take free ports. "
            "Use 0 for free ports only.",
        ),
    ] = None,
    host: Annotated[
        str | None,
        typer.Option(
            "--host",
            metavar="HOST",
            help="Address or hostname that brokers listen on (default: localhost). Use 0.0.0.0 for all interfaces.",
        ),
    ] = None,
    advertised_host: Annotated[
        str | None,
        typer.Option("--advertised-host", metavar="HOST", help="Host that brokers advertise to clients, if different from --host."),
    ] = None,
    data_dir: Annotated[
        Path | None, typer.Option("--data-dir", metavar="DIR", help="Directory that keeps the data across restarts.")
    ] = None,
    config: Annotated[list[str] | None, typer.Option("--config", metavar="KEY=VALUE", help="Broker config. Can be repeated.")] = None,
    config_file: Annotated[
        Path | None, typer.Option("--config-file", metavar="FILE", help="Path to a server.properties file. --config overrides its values.")
    ] = None,
    compose: Annotated[
        list[Path] | None,
        typer.Option(
            "--compose", metavar="FILE", help="Docker Compose file (or its directory) to start Kafka services from. Can be repeated."
        ),
    ] = None,
    compose_service: Annotated[
        str | None,
        typer.Option(
            metavar="NAME", help="With --compose: broker or registry service to start with its cluster (default: the first broker)."
        ),
    ] = None,
    compose_root: Annotated[
        Path | None,
        typer.Option(metavar="DIR", help="With --compose: directory in which mounted files may be read (default: the file's directory)."),
    ] = None,
    kafka_defaults: Annotated[
        bool, typer.Option("--kafka-defaults", help="With --compose: use the containers' default configs instead of KafkaLab's.")
    ] = False,
    env_file: Annotated[
        list[Path] | None,
        typer.Option("--env-file", metavar="FILE", help="File with KAFKA_* variables. With --compose, it replaces .env. Can be repeated."),
    ] = None,
    topic: Annotated[
        list[str] | None,
        typer.Option("--topic", metavar="TOPIC", help="Topic to create, as NAME[:PARTITIONS[:REPLICAS]][:KEY=VALUE,…]. Can be repeated."),
    ] = None,
    cluster_id: Annotated[
        str | None, typer.Option("--cluster-id", metavar="ID", help="Cluster ID for a new cluster (default: random).")
    ] = None,
    isolation: Annotated[
        str, typer.Option("--isolation", help="Node isolation: thread (all nodes in one process) or process (one process per node).")
    ] = "thread",
    racks: Annotated[str | None, typer.Option("--racks", metavar="A,B,…", help="Rack names, assigned to brokers round-robin.")] = None,
    log_dirs: Annotated[
        int | None,
        typer.Option("--log-dirs", metavar="N", help="Number of log directories per node (default: 1). Each can fail independently."),
    ] = None,
    secure: Annotated[
        bool | None,
        typer.Option(
            "--secure/--no-secure",
            help="Enable TLS, SASL and ACLs with generated keys and passwords. This setting is saved in the data directory.",
        ),
    ] = None,
    kafka_version: Annotated[
        str | None,
        typer.Option(
            "--kafka-version", metavar="X.Y", help="Kafka release whose API versions the brokers advertise, for example 2.8, 3.6 or 3.x."
        ),
    ] = None,
    identify_processes: Annotated[
        bool | None,
        typer.Option(
            "--identify/--no-identify", help="Identify local applications by process name (default). If disabled, client IDs are used."
        ),
    ] = None,
    fast: Annotated[
        bool, typer.Option("--fast", help="For tests: fence killed brokers at once, and shorten the waits of consumer groups.")
    ] = False,
    remove_exited_members: Annotated[
        bool,
        typer.Option(
            "--remove-exited-members", help="Remove a group member as soon as its local process exits. Kafka waits for the session timeout."
        ),
    ] = False,
    wait_at_breakpoints: Annotated[
        bool,
        typer.Option(
            "--wait-at-breakpoints", help="Hold the sessions and transactions of a local process at a breakpoint. Kafka lets them time out."
        ),
    ] = False,
    schema_registry: Annotated[
        bool | None,
        typer.Option(
            "--schema-registry/--no-schema-registry", help="Also run a schema registry. This setting is saved in the data directory."
        ),
    ] = None,
    schema_registry_port: Annotated[
        int | None, typer.Option(metavar="PORT", help="Port of the schema registry (default: 8081). Use 0 for a free port.")
    ] = None,
    schema_registry_host: Annotated[
        str | None, typer.Option(metavar="HOST", help="Address that the schema registry listens on (default: localhost).")
    ] = None,
    connect: Annotated[bool, typer.Option("--connect", help="Also start a Kafka Connect worker, which needs Java.")] = False,
    download: Annotated[bool, typer.Option("--download", help="With --connect: download missing JARs without asking.")] = False,
    control: Annotated[
        bool | None, typer.Option("--control/--no-control", help="Serve the HTTP API that kafkalab ctl and tests use (default: on).")
    ] = None,
    control_port: Annotated[int | None, typer.Option(metavar="PORT", help="Port of the control API (default: a free port).")] = None,
    control_host: Annotated[
        str | None, typer.Option(metavar="HOST", help="Address that the control API listens on (default: localhost).")
    ] = None,
    name: Annotated[
        str | None, typer.Option("--name", metavar="NAME", help="Name shown by kafkalab ps (default: the name of the subcommand).")
    ] = None,
) -> None:
    """Declare the cluster options as parameters. Only this function's signature is used."""


_PARAMETERS = inspect.signature(_cluster_option_signature).parameters

Given = Mapping[str, Any]
"""The option values, keyed by option name. Omitted options have their default values."""
NOTHING_GIVEN: Final[Given] = MappingProxyType({name: declared.default for name, declared in _PARAMETERS.items()})


def takes_cluster_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add all cluster options to a command. The command receives their values as a :data:`Given` mapping in its first argument."""
    _, *own = inspect.signature(command).parameters.values()

    def run(**named: Any) -> None:
        given = {name: named.pop(name, default) for name, default in NOTHING_GIVEN.items()}
        command(given, **named)

    merged = [*_PARAMETERS.values(), *(parameter.replace(kind=inspect.Parameter.KEYWORD_ONLY) for parameter in own)]
    # Typer inspects the function's name, docstring, signature and type annotations.
    run.__name__, run.__doc__ = command.__name__, command.__doc__
    vars(run)["__signature__"] = inspect.Signature(merged)
    run.__annotations__ = {parameter.name: parameter.annotation for parameter in merged}
    return run


def read_options(
    command: str,
    given: Given,
    environment: Mapping[str, str] = MappingProxyType({}),
    default_config: Mapping[str, str] = MappingProxyType({}),
    default_folder: Path | None = None,
    compose_reader: Callable[..., ComposeCluster] | None = None,
) -> ClusterOptions:
    """Build the cluster options. If an option is invalid, print the error and exit.

    If the data directory holds a cluster, omitted layout options are taken from that cluster.

    :param environment: fallback values for omitted options: ``KAFKALAB_DATA_DIR``, ``_PORT``, ``_HOST``,
        ``_ADVERTISED_HOST``, ``_BROKERS``, ``_CONTROLLERS``, ``_ZOOKEEPER`` and ``_ZOOKEEPER_PORT``.
    :param default_config: the command's own defaults for broker configs.
    :param default_folder: the data directory that the command uses if none is given.
    :param compose_reader: a replacement for ``read_compose``.
    """
    from kafkalab.cli.given_settings import with_settings
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.cluster.plan.ensemble import DEFAULT_ZOOKEEPER_PORT
    from kafkalab.cluster.plan.listeners import default_port
    from kafkalab.cluster.plan.settings import node_settings
    from kafkalab.engine.common.config import ConfigError

    try:
        said = _options_from_environment(environment)
        said |= {name: value for name, value in given.items() if value is not None and name not in _CONFIG_OPTIONS}
        said["control"] = _control_options(command, given)
        if said.keys() & {"schema_registry_port", "schema_registry_host"} and not said.setdefault("schema_registry", True):
            raise ValueError("--no-schema-registry cannot be combined with --schema-registry-port or --schema-registry-host.")
        if "racks" in said:
            said["racks"] = tuple(rack.strip() for rack in said["racks"].split(","))
        options = ClusterOptions(**said)
        if given["compose"]:
            from kafkalab.cli.compose import with_compose

            options = with_compose(options, given, default_config, compose_reader)
        elif dependent := [name for name in ("compose_service", "compose_root", "kafka_defaults") if given[name]]:
            raise ValueError(f"--{dependent[0].replace('_', '-')} needs --compose.")
        else:
            options = _with_stored_layout(options, said, default_folder)
            options = with_settings(options, given["config"] or (), given["config_file"], given["env_file"] or (), given["topic"] or ())
        options = replace(options, config={**default_config, **options.config})
        if options.port is None:
            options = replace(options, port=default_port(options.config))
        if options.zookeeper and "zookeeper_port" not in said and options.port != 0 and not options.nodes:
            options = replace(options, zookeeper_port=DEFAULT_ZOOKEEPER_PORT)
        options.check()
        node_settings(options.node_config, options.brokers, on_zookeeper=bool(options.zookeeper))
        if options.connect:
            from kafkalab.analysis.telemetry.java import JavaKind
            from kafkalab.cli.tools.java_programs import provide_jars

            provide_jars(JavaKind.CONNECT, download=given["download"])
    except (ConfigError, HostError, ValueError) as e:
        typer.echo(f"kafkalab {command}: {own_secrets().mask(str(e))}", err=True)
        raise typer.Exit(EXIT_USAGE) from None
    return options


def has_cluster_options(given: Given, environment: Mapping[str, str]) -> bool:
    """Whether the user has set any cluster option, on the command line or in the environment."""
    return bool(_given_flags(given) or _options_from_environment(environment))


def _given_flags(given: Given) -> list[str]:
    return [f"--{name.replace('_', '-')}" for name, value in given.items() if value not in (NOTHING_GIVEN[name], [])]


def read_attachment(address: str | None, is_read_only: bool | None, given: Given, command_config: Path | None = None) -> Attachment:
    """Build the connection settings for ``--attach``. If an option is invalid, print the error and exit."""
    from kafkalab.client.security import ClientSecurity
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.saved.library import bootstrap_address
    from kafkalab.engine.common.config import ConfigError
    from kafkalab.ui.model.core.attachment import Attachment

    others = _given_flags(given)
    if address is None:
        option = {True: "--read-only", False: "--allow-changes", None: "--command-config"}[is_read_only]
        complaint = f"{option} needs --attach."
    elif others:
        complaint = f"--attach does not start a cluster. Remove {', '.join(others)}."
    else:
        try:
            properties_file = "" if command_config is None else str(command_config.absolute())
            ClientSecurity.of_file(properties_file)
            address = bootstrap_address(address, has_properties=bool(properties_file))
            return Attachment(address, bool(is_read_only), properties_file, is_mode_chosen=is_read_only is not None)
        except (ConfigError, HostError) as e:
            complaint = str(e)
    typer.echo(f"kafkalab app: {complaint}", err=True)
    raise typer.Exit(EXIT_USAGE)


def _with_stored_layout(options: ClusterOptions, said: Given, default_folder: Path | None) -> ClusterOptions:
    folder = options.data_dir or default_folder
    if folder is None:
        return options
    from kafkalab.cluster.saved.folders import with_stored_layout
    from kafkalab.cluster.saved.library import folder_for

    if default_folder is not None:
        folder = folder_for(options, default_folder)
    # A flag that is False was omitted.
    stored = with_stored_layout(options, folder, [name for name, value in said.items() if value is not False])
    # The default directory depends on the metadata mode, so a stored mode must not lead to another directory.
    return stored if stored.zookeeper == options.zookeeper else replace(stored, data_dir=folder)


def _control_options(command: str, given: Given) -> ControlOptions | None:
    from kafkalab.cluster.control_options import ControlOptions

    values = {name.removeprefix("control_"): given[name] for name in ("control_port", "control_host", "name") if given[name]}
    if given["control"] is not False:
        return ControlOptions(source=command, **values)
    if values:
        raise ValueError("--no-control cannot be combined with --control-port, --control-host or --name.")
    return None


def _options_from_environment(environment: Mapping[str, str]) -> dict[str, Any]:
    said: dict[str, Any] = {}
    for name, kind in _IN_ENVIRONMENT.items():
        text = environment.get(f"KAFKALAB_{name.upper()}")
        if text:
            try:
                said[name] = kind(text)
            except ValueError:
                raise ValueError(f"KAFKALAB_{name.upper()} must be a number, not {text!r}.") from None
    return said
