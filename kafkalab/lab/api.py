"""The public Python API, which provides a Kafka cluster as a context manager for scripts and tests."""

import logging
import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.commands.cluster import setting_text
from kafkalab.cluster.control_options import ControlOptions
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions, Isolation, RecordOptions
from kafkalab.cluster.queries.state import READY_TIMEOUT_S
from kafkalab.common.texts import one_line, translatable
from kafkalab.engine.telemetry.ring import CAPTURE_MB
from kafkalab.lab.cluster import LocalCluster

_log = logging.getLogger(__name__)


class Lab(LocalCluster):
    """A local Kafka cluster that runs for the duration of the ``with`` block.

    >>> with Lab(brokers=3) as lab:  # doctest: +SKIP
    ...     lab.create_topic("orders", partitions=3)
    ...     lab.kill(lab.describe().leader("orders", 0))
    ...     lab.wait_for_leader("orders", 0)

    Commands are inherited from :class:`~kafkalab.cluster.commands.cluster.ClusterCommands`. They block until done and may be called from
    any thread. A failed command raises :class:`HostError` with the reason.

    :param data_dir: where nodes keep their files; None uses a temporary directory that is deleted on close.
    :param isolation: ``thread`` runs all nodes in this process, ``process`` runs each in a separate process.
    :param config: broker configs, keyed by Kafka config name.
    :param combined: whether every node acts as both a broker and a controller.
    :param racks: rack names, assigned to brokers round-robin in id order.
    :param port: the first broker's port. Broker *i* listens on port + i - 1. Pass 0 to pick free ports. None also picks free ports, unless
        ``listeners`` in ``config`` specifies them.
    :param host: the address or host name that brokers listen on. Use ``0.0.0.0`` to listen on all interfaces. By default, only local
        clients can connect.
    :param advertised_host: the host that brokers advertise to clients, if different from ``host``.
    :param log_dirs: the number of log directories per node; the first holds the metadata log.
    :param secure: enable TLS, user authentication and the authorizer (see :meth:`client_config`). If None, the setting last used with this
        data directory applies.
    :param kafka_version: limit clients to the APIs and API versions that this Kafka release supports, for example ``"2.8"`` or ``"3.x"``.
    :param capture_mb: the buffer size for :meth:`requests`; 0 disables capture.
    :param record: the file to record to while the cluster runs, such as ``run.kafkalab``. View the recording with ``kafkalab open``.
    :param record_contents: if False, the recording omits record keys, values and headers, as well as the data in user-created znodes.
    :param record_output: if False, the recording omits the output and source lines of programs. So does ``record_contents=False``.
    :param zookeeper: the number of ZooKeeper nodes (1, 3 or 5). If set, the cluster runs in ZooKeeper mode, and one of the brokers acts as
        the controller. See :attr:`zookeeper_connect`. In this mode, ``controllers`` is the number of controllers to add when migrating to
        KRaft.
    :param zookeeper_port: the client port of the first ZooKeeper node; the others use consecutive ports. 0 picks free ports.
    :param identify_processes: if False, local processes are not looked up, and applications are named after their client ids.
    :param fast: for tests, fence killed brokers at once, and shorten the waits of consumer groups.
    :param remove_exited_members: remove a group member as soon as its local process exits. Kafka waits for the session timeout.
    :param wait_at_breakpoints: hold the sessions and transactions of a local process at a breakpoint. Kafka lets them time out.
    :param control: serve the control API at :attr:`control_url`, and list the cluster in ``kafkalab ps``.
    :param control_port: the port of the control API; 0 picks a free port. Any other value implies ``control``.
    :param schema_registry: run a schema registry at :attr:`schema_registry_url`. If None, the setting last used with this data directory
        applies.
    :param schema_registry_port: the schema registry's port. Setting it implies ``schema_registry``. The default is 8081 if the brokers have
        fixed ports, and a free port otherwise.
    :param compose: a Docker Compose file, its directory or a list of files. It defines the nodes and their ports, so ``brokers``,
        ``controllers``, ``combined`` and ``zookeeper`` are not used. Pass ``port=0`` for free ports.
    :param compose_service: a service of the cluster to start, if the file defines several clusters.
    :param compose_root: the directory in which mounted files may be read. The default is the Compose file's directory.
    :param kafka_defaults: use the containers' defaults instead of KafkaLab's for the configs that the Compose file does not set.
    """

    def __init__(
        self,
        brokers: int = 3,
        controllers: int = 3,
        data_dir: str | os.PathLike[str] | None = None,
        isolation: Isolation = "thread",
        config: Mapping[str, object] | None = None,
        *,
        combined: bool = False,
        port: int | None = None,
        host: str | None = None,
        advertised_host: str | None = None,
        racks: Sequence[str] = (),
        log_dirs: int = 1,
        secure: bool | None = None,
        kafka_version: str | None = None,
        capture_mb: float = CAPTURE_MB,
        record: str | os.PathLike[str] | None = None,
        record_contents: bool = True,
        record_output: bool = True,
        zookeeper: int = 0,
        zookeeper_port: int = 0,
        identify_processes: bool = True,
        fast: bool = False,
        remove_exited_members: bool = False,
        wait_at_breakpoints: bool = False,
        control: bool = False,
        control_port: int = 0,
        schema_registry: bool | None = None,
        schema_registry_port: int | None = None,
        compose: str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None = None,
        compose_service: str | None = None,
        compose_root: str | os.PathLike[str] | None = None,
        kafka_defaults: bool = False,
    ) -> None:
        check_types(HostError, str | os.PathLike | None, record=record, data_dir=data_dir, compose_root=compose_root)
        numbers = {"brokers": brokers, "controllers": controllers, "log_dirs": log_dirs, "port": 0 if port is None else port}
        numbers |= {"zookeeper": zookeeper, "zookeeper_port": zookeeper_port, "control_port": control_port}
        # NumPy integers are not int instances, but are accepted.
        check_types(HostError, int, **{name: value for name, value in numbers.items() if not hasattr(value, "__index__")})
        check_types(HostError, str | None, host=host, advertised_host=advertised_host, compose_service=compose_service)
        check_types(HostError, Mapping, config=config or {})
        check_types(HostError, Iterable, racks=racks)
        # Check for a trailing slash before converting to Path, which would drop it. Otherwise, the path of a nonexistent directory would be
        # mistaken for a file name.
        if record is not None and (not os.path.basename(record) or os.path.isdir(record)):
            text = translatable("The record argument must be a file path, such as run.kafkalab, but {path!r} is a directory.")
            raise HostError(text.format(path=os.fspath(record)))
        check_types(HostError, bool, control=control, record_contents=record_contents, identify_processes=identify_processes)
        check_types(HostError, bool, schema_registry=False if schema_registry is None else schema_registry)
        check_types(HostError, bool, combined=combined, secure=False if secure is None else secure)
        check_types(HostError, int | None, schema_registry_port=schema_registry_port)
        if schema_registry is None and schema_registry_port is not None:
            schema_registry = True
        if isinstance(kafka_version, float):
            raise HostError(translatable('Pass kafka_version as a string, such as "3.9". As a number, 3.10 would be read as 3.1.'))
        check_types(HostError, bool, kafka_defaults=kafka_defaults, remove_exited_members=remove_exited_members)
        check_types(HostError, bool, wait_at_breakpoints=wait_at_breakpoints, fast=fast, record_output=record_output)
        if not compose and (compose_service or compose_root or kafka_defaults):
            raise HostError(translatable("The arguments compose_service, compose_root and kafka_defaults need compose."))
        self._memory_record = RecordOptions(path=None, source="Lab", has_contents=record_contents, has_output=record_output)
        options = ClusterOptions(
            brokers=brokers,
            controllers=controllers,
            combined=combined,
            port=port,
            host=host,
            advertised_host=advertised_host,
            data_dir=Path(data_dir) if data_dir is not None else None,
            config={key: setting_text(value) for key, value in (config or {}).items()},
            isolation=isolation,
            racks=tuple(racks),
            log_dirs=log_dirs,
            secure=secure,
            kafka_version=None if kafka_version is None else str(kafka_version),
            record=None if record is None else replace(self._memory_record, path=Path(record).absolute()),
            zookeeper=zookeeper,
            zookeeper_port=zookeeper_port,
            identify_processes=identify_processes,
            fast=fast,
            remove_exited_members=remove_exited_members,
            wait_at_breakpoints=wait_at_breakpoints,
            control=ControlOptions(port=control_port, source="python") if control or control_port else None,
            schema_registry=schema_registry,
            schema_registry_port=schema_registry_port,
        )
        if compose:
            options = _with_compose(options, compose, compose_service, None if compose_root is None else Path(compose_root), kafka_defaults)
        super().__init__(options)
        self.capture(capture_mb)

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *exc: object) -> None:
        if exc and isinstance(exc[0], type) and issubclass(exc[0], Exception):
            # Record only the exception's class name, because its message may contain record data or passwords.
            self.note_failure(translatable("the script"), exc[0].__name__)
        self.close()

    def start(self, timeout: float = READY_TIMEOUT_S) -> None:
        """Start all nodes, and wait until every broker is online and a test record has been produced.

        A closed :class:`Lab` cannot be restarted, but a new instance can use the same data directory.

        :raises HostError: if a node fails to start, in which case all nodes are stopped. Also raised if the cluster was already started, in
            which case it keeps running.
        """
        was_started = self._plan is not None
        try:
            super().start()
            self.wait_until_ready(timeout)
        except BaseException:
            if not was_started:
                self.close()
            raise


def _with_compose(options: ClusterOptions, compose: Any, service: str | None, root: Path | None, kafka_defaults: bool) -> ClusterOptions:
    """Add the cluster of a Compose file to the options, and log the report."""
    from kafkalab.cluster.containers.compose.cluster import read_compose

    names = compose if isinstance(compose, list | tuple) else [compose]
    for name in names:
        check_types(HostError, str | os.PathLike, compose=name)
    if options.secure:
        raise HostError(translatable("The Compose file defines the listeners. Remove the argument secure."))
    options, report = read_compose(list(map(Path, names)), options, service=service, root=root, kafka_defaults=kafka_defaults)
    for title, lines in report.sections().items():
        for line in lines:
            _log.log(logging.WARNING if line in report.warnings else logging.INFO, "%s: %s", title, one_line(line))
    return options
