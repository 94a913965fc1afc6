"""Manages the Java processes of one cluster."""

import re
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from itertools import chain, count
from pathlib import Path
from typing import Final

from kafkalab.analysis.telemetry.java import JavaKind, JavaProgram, JavaProgramKey, JavaState, JavaStateChanged
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java import settings
from kafkalab.cluster.java.guard import guard_jar, with_guard
from kafkalab.cluster.java.jars import class_path, missing_jars
from kafkalab.cluster.java.listeners import loopback_listeners
from kafkalab.cluster.java.output import JavaOutput
from kafkalab.cluster.java.rest import WorkerError, WorkerRest, check_connector_name
from kafkalab.cluster.java.runtime import JavaRuntime, find_java
from kafkalab.cluster.java.streams_demos import DEMO_CLASS, demo_jar
from kafkalab.cluster.java.supervised import SupervisedProgram
from kafkalab.cluster.plan.ports import PORT_MAX, free_ports, is_port_free
from kafkalab.cluster.runs.reports import RunReport
from kafkalab.common.endpoints import LOCALHOST, LOOPBACK
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import read_properties
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.identity import JAVA_NAME_OPTION

JAVA_PROGRAMS_MAX: Final = 16
"""The maximum number of Java processes. Each JVM uses about 150 MB of memory."""
CLOSE_GRACE_S: Final = 8.0
"""How long Java processes have to exit when the cluster closes. It must be shorter than the cluster process's shutdown timeout."""
_NAME: Final = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}")


@dataclass(frozen=True, slots=True, kw_only=True)
class JavaContext:
    """The cluster details that Java processes need."""

    hub: TelemetryHub
    closing: threading.Event
    access: Callable[[], ClusterAccess]
    replicas: Callable[[], int]
    files: Path | None
    """The working directory for Connect workers, or None to use the per-user default."""
    has_usual_ports: bool
    """Whether Connect workers use consecutive ports starting at Connect's default port. This is True if the brokers were given
    fixed ports.
    """
    report_run: Callable[[RunReport], object] = lambda report: None


@dataclass(frozen=True, slots=True, kw_only=True)
class JavaRecipe:
    """The parameters for launching a Java process. They are reused every time the process is restarted."""

    kind: JavaKind
    java: JavaRuntime
    jars: list[Path]
    config: Mapping[str, str]
    demo: str = ""
    """The prebuilt Streams application that runs instead of WordCount."""

    def command(self, settings_file: Path, temporary: Path) -> list[str]:
        if self.demo:
            return self.java.command([*self.jars, demo_jar()], DEMO_CLASS, [str(settings_file), self.demo], temporary)
        return self.java.command(self.jars, settings.MAIN_CLASSES[self.kind], [str(settings_file)], temporary)


class JavaSupervisor:
    """Manages a cluster's Java processes. All methods are thread-safe, and raise :class:`HostError` on failure."""

    def __init__(self, cluster: JavaContext) -> None:
        self._cluster = cluster
        self._programs: dict[str, SupervisedProgram] = {}
        self._recipes: dict[str, JavaRecipe] = {}
        self._lock = threading.RLock()

    @property
    def programs(self) -> dict[str, JavaProgram]:
        """The Java processes, keyed by name, in the order in which they were added."""
        return {name: program.now for name, program in self._programs.copy().items()}

    def named(self, name: str) -> SupervisedProgram:
        """Look up a Java process by name."""
        if (program := self._programs.get(name)) is None:
            text = translatable("Unknown Java process {program}. Available processes: {names}.")
            raise HostError(text.format(program=name, names=", ".join(self.programs) or translatable("none")))
        return program

    def prepare(self, kind: JavaKind, config: Mapping[str, str], kafka_home: str | None, *, download: bool) -> JavaRecipe:
        """Locate a Java runtime and the required jars. No jars are downloaded if Java is not installed."""
        java = find_java()
        if download and (missing := missing_jars(kind, kafka_home)):
            from kafkalab.cluster.java.download import fetch_jars

            fetch_jars(missing, lambda done, total: self._check_open())
        jars = class_path(kind, kafka_home)
        if kind is JavaKind.CONNECT:
            jars, config = [*jars, guard_jar()], with_guard(config, self._cluster.access().login)
        return JavaRecipe(kind=kind, java=java, jars=jars, config=config)

    def add(self, recipe: JavaRecipe, name: str | None, timeout: float, port: int | None = None, plugins: str | None = None) -> str:
        """Add a Java process, launch it and return its name."""
        with self._lock:
            self._check_open()
            name = self._checked_name(recipe.demo or recipe.kind, name)
            output = JavaOutput(self._cluster.report_run) if recipe.demo else None
            try:
                program = SupervisedProgram(self._described(recipe, name, port, plugins), self._report, output)
            except OSError as e:
                raise _not_started(name, e) from e
            self._programs[name], self._recipes[name] = program, recipe
            try:
                self.launch(name, timeout)
            except HostError:
                self.remove(name, 0)
                raise
        return name

    def launch(self, name: str, timeout: float) -> None:
        """Start a Java process unless it is already running."""
        with self._lock:
            self._check_open()
            program, recipe = self.named(name), self._recipes[name]
            if program.now.url and not program.now.is_alive and not is_port_free(LOCALHOST, port := _port_of(program.now)):
                text = translatable(
                    "Port {port} for {program} is in use by another process. Stop that process, or start the worker on another port."
                )
                raise HostError(text.format(port=port, program=name))
            command = recipe.command(program.settings_file, program.workspace.folder)
            application = name if recipe.kind is JavaKind.CONNECT else program.now.group
            command.insert(1, JAVA_NAME_OPTION + application)
            try:
                program.launch(command, self._settings_of(program, recipe), timeout)
            except OSError as e:
                raise _not_started(name, e) from e

    def remove(self, name: str, grace_s: float) -> None:
        """Stop and remove a Java process."""
        self.named(name).close(grace_s)
        with self._lock:
            self._programs.pop(name, None)
            self._recipes.pop(name, None)
            self._cluster.hub.level(JavaProgramKey(name), None)

    def running_worker(self) -> JavaProgram:
        """Return the oldest Connect worker that is accepting requests."""
        for program in self.programs.values():
            if program.url and program.state is JavaState.RUNNING:
                return program
        raise HostError(translatable("No Connect worker is running. Start one first."))

    def create_connector(self, name: str, config: Mapping[str, str], timeout: float) -> None:
        """Submit a connector config to a worker."""
        if not name:
            raise HostError(translatable("A connector needs a name."))
        try:
            check_connector_name(name)
            WorkerRest(self.running_worker().url, timeout, self._cluster.access().login).update(name, config)
        except (ValueError, WorkerError) as e:
            text = translatable("The connector {name} was not saved: {reason}")
            raise HostError(text.format(name=name, reason=e)) from e

    def kill_all(self) -> None:
        """Kill all Java processes."""
        for program in self._programs.copy().values():
            program.end(JavaState.KILLED)

    def close(self, *, in_order: bool) -> None:
        """Stop all Java processes in parallel when the cluster closes."""
        with self._lock:
            programs = list(self._programs.values())
        ends = [threading.Thread(target=program.close, args=(CLOSE_GRACE_S if in_order else 0,)) for program in programs]
        for step in (threading.Thread.start, threading.Thread.join):
            for end in ends:
                step(end)

    def _check_open(self) -> None:
        if self._cluster.closing.is_set():
            raise HostError(translatable("The cluster was closed."))

    def _checked_name(self, stem: str, name: str | None) -> str:
        if len(self._programs) >= JAVA_PROGRAMS_MAX:
            raise HostError(
                translatable("The limit of {count} Java processes has been reached. Remove a process first.").format(
                    count=JAVA_PROGRAMS_MAX
                )
            )
        if name is None:
            return next(free for number in count(1) if (free := f"{stem}-{number}") not in self._programs)
        if not _NAME.fullmatch(name):
            raise HostError(
                translatable(
                    "A process name must be at most 64 characters long and contain only letters, digits, dots, hyphens and underscores."
                )
            )
        if name in self._programs:
            raise HostError(
                translatable("A Java process named {program} already exists. Restart it, or choose another name.").format(program=name)
            )
        return name

    def _described(self, recipe: JavaRecipe, name: str, port: int | None, plugins: str | None) -> JavaProgram:
        if recipe.kind is JavaKind.WORD_COUNT:
            group = recipe.config.get("application.id", settings.WORD_COUNT_ID)
            return JavaProgram(name=name, kind=recipe.kind, state=JavaState.STOPPED, group=group)
        url = f"http://{LOOPBACK}:{self._checked_port(port)}"
        files, own_plugins = self._cluster.files or settings.connect_folder("files"), settings.connect_folder("plugins")
        for folder in (files,) if plugins else (files, own_plugins):
            folder.mkdir(parents=True, exist_ok=True)
        group, plugins = recipe.config.get("group.id", settings.WORKERS_GROUP), str(Path(plugins or own_plugins).absolute())
        return JavaProgram(name=name, kind=recipe.kind, state=JavaState.STOPPED, group=group, url=url, folder=str(files), plugins=plugins)

    def _checked_port(self, port: int | None) -> int:
        taken = {_port_of(program): name for name, program in self.programs.items() if program.url}
        if port in taken:
            raise HostError(
                translatable("Port {port} is already assigned to {program}. Choose another port.").format(port=port, program=taken[port])
            )
        if not 0 <= (port or 0) <= PORT_MAX:
            raise HostError(translatable("The port must be a number from 0 to {most}.").format(most=PORT_MAX))
        usual = range(settings.REST_PORT, settings.REST_PORT + JAVA_PROGRAMS_MAX) if port is None and self._cluster.has_usual_ports else ()
        free = (candidate for candidate in usual if candidate not in taken and is_port_free(LOCALHOST, candidate))
        return port or next(chain(free, free_ports(LOCALHOST, taken, ())))

    def _settings_of(self, program: SupervisedProgram, recipe: JavaRecipe) -> dict[str, str]:
        access, now = self._cluster.access(), program.now
        security = {key: value for key, value, _ in read_properties(access.own_properties_file)} if access.own_properties_file else {}
        if recipe.kind is JavaKind.CONNECT:
            own = settings.worker_settings(now.group, _plugins_of(now), self._cluster.replicas(), security)
            own["listeners"] = loopback_listeners(recipe.java, _port_of(now))
        else:
            own = settings.word_count_settings(recipe.config["group.protocol"], program.workspace.folder / "state", security)
        return {"bootstrap.servers": access.bootstrap_servers, "client.id": now.name, **own, **recipe.config}

    def _report(self, program: JavaProgram) -> None:
        hub = self._cluster.hub
        hub.level(JavaProgramKey(program.name), program)
        hub.emit(JavaStateChanged(at_ms=time.time() * 1000, node_id=-1, name=program.name, state=program.state, failure=program.failure))


def _port_of(worker: JavaProgram) -> int:
    return int(worker.url.rpartition(":")[2])


def _plugins_of(worker: JavaProgram) -> Path:
    folder = Path(worker.plugins)
    if not folder.is_dir():
        raise HostError(translatable("The plugin directory {folder} does not exist.").format(folder=folder))
    # Reject a plugin directory whose path contains a comma. Connect splits plugin.path on commas and ignores entries that do not exist, so
    # it would silently start without the plugins.
    if "," in worker.plugins and any(folder.iterdir()):
        text = translatable(
            "Connect cannot load plugins from {folder} because the path contains a comma. Move them to a path without commas."
        )
        raise HostError(text.format(folder=folder))
    return folder


def _not_started(name: str, error: OSError) -> HostError:
    return HostError(translatable("{program} could not be started: {reason}").format(program=name, reason=error))
