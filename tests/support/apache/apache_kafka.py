"""Runs Apache Kafka's servers and tools, downloaded with Maven, as the reference implementation."""

import hashlib
import os
import shutil
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from types import TracebackType
from typing import Final, Self

from kafkalab.cluster.java.runtime import find_java
from tests.support.ports import free_port

FOLLOWED_VERSION: Final = "4.4.0"
"""The Kafka release whose configs and metadata KafkaLab implements."""
VERSION: Final = os.environ.get("KAFKA_VERSION") or FOLLOWED_VERSION
CLUSTER_ID: Final = "S2Fma2FMYWJCZW5jaG1hcg"
START_TIMEOUT_S: Final = 150.0
_POM: Final = Path(__file__).with_name("kafka-pom.xml")
_CACHE_DIR: Final = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "kafkalab"


def missing() -> str | None:
    """Return the missing prerequisite for running Apache Kafka, or None."""
    absent = [tool for tool in ("java", "mvn") if shutil.which(tool) is None]
    return f"{' and '.join(absent)} not found" if absent else None


def classpath(version: str = VERSION, profile: str = "") -> str:
    """Return Kafka's classpath. Maven fetches the jars on first use and whenever the requested set changes. A POM profile adds more
    jars.
    """
    asked_for = hashlib.sha256(_POM.read_bytes() + profile.encode()).hexdigest()[:12]
    cached = _CACHE_DIR / f"apache-kafka-{version}-{asked_for}.classpath"
    jars = cached.read_text(encoding="utf-8").strip().split(os.pathsep) if cached.exists() else []
    if not jars or not all(os.path.exists(jar) for jar in jars):
        cached.parent.mkdir(parents=True, exist_ok=True)
        command = [
            "mvn",
            "-q",
            "-B",
            "-f",
            str(_POM),
            "dependency:build-classpath",
            f"-Dkafka.version={version}",
            f"-Dmdep.outputFile={cached}",
        ]
        done = subprocess.run([*command, *(["-P", profile] if profile else [])], capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"Maven cannot fetch Apache Kafka {version} (KAFKA_VERSION, like {FOLLOWED_VERSION}):\n{done.stdout}"
        jars = cached.read_text(encoding="utf-8").strip().split(os.pathsep)
    # Any other SLF4J binding would override slf4j-simple.
    return os.pathsep.join(jar for jar in jars if "log4j-slf4j" not in jar and "reload4j" not in jar)


@cache
def quiet_java() -> tuple[str, ...]:
    """Return the start of a command line for a JVM that adds no warnings of its own to what Kafka prints."""
    runtime = find_java()
    return runtime.path, *runtime.access_options


def java(main: str, *arguments: str, heap: str = "512m", version: str = VERSION) -> list[str]:
    """Return the command line for a Kafka main class."""
    return [*quiet_java(), f"-Xmx{heap}", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", classpath(version), main, *arguments]


def java_client(main: str, *arguments: str, jars: str | None = None) -> list[str]:
    """Return a client command line tuned for startup time rather than peak performance."""
    options = ["-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"]
    return [*quiet_java(), *options, "-cp", jars or classpath(), main, *arguments]


@dataclass
class ApacheKafka:
    """An Apache Kafka cluster: one combined node, or three controllers and three brokers."""

    directory: Path
    brokers: int = 3
    config: Mapping[str, str] = field(default_factory=dict)
    processes: dict[int, subprocess.Popen[bytes]] = field(default_factory=dict)
    ports: dict[int, int] = field(default_factory=dict)
    _started_at: float = 0.0

    def __enter__(self) -> Self:
        combined = self.brokers == 1
        self.ports = {node_id: free_port() for node_id in range(1, self.brokers + 1)}
        controllers = {1: free_port()} if combined else {node_id: free_port() for node_id in (101, 102, 103)}
        voters = ",".join(f"{node_id}@127.0.0.1:{port}" for node_id, port in controllers.items())
        nodes = dict.fromkeys(controllers, "controller") | dict.fromkeys(self.ports, "broker,controller" if combined else "broker")
        for node_id, roles in nodes.items():
            self._format(node_id, roles, voters, controllers.get(node_id))
        self._started_at = time.monotonic()
        for node_id in nodes:
            command = java("kafka.Kafka", str(self.directory / f"{node_id}.properties"))
            self.processes[node_id] = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        return self

    def _format(self, node_id: int, roles: str, voters: str, controller_port: int | None) -> None:
        listeners = []
        if "broker" in roles:
            listeners.append(f"PLAINTEXT://127.0.0.1:{self.ports[node_id]}")
        if controller_port is not None:
            listeners.append(f"CONTROLLER://127.0.0.1:{controller_port}")
        replication = "1" if self.brokers == 1 else "3"
        settings = {
            "process.roles": roles,
            "node.id": str(node_id),
            "log.dirs": str(self.directory / f"node-{node_id}"),
            "listeners": ",".join(listeners),
            "advertised.listeners": ",".join(listeners),
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": voters,
            "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            "offsets.topic.replication.factor": replication,
            "default.replication.factor": replication,
            "group.initial.rebalance.delay.ms": "0",
            **self.config,
        }
        if roles != "controller":
            settings["inter.broker.listener.name"] = "PLAINTEXT"
        self.directory.mkdir(parents=True, exist_ok=True)
        path = self.directory / f"{node_id}.properties"
        path.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
        if (self.directory / f"node-{node_id}" / "meta.properties").exists():
            return
        command = java("kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", str(path))
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    @property
    def bootstrap_servers(self) -> str:
        return ",".join(f"127.0.0.1:{port}" for port in self.ports.values())

    @property
    def seconds_since_start(self) -> float:
        """The seconds since the processes were started, excluding storage formatting."""
        return time.monotonic() - self._started_at

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        # Brokers first: a controlled shutdown waits for the active controller.
        for are_brokers in (True, False):
            processes = [process for node_id, process in self.processes.items() if (node_id in self.ports) is are_brokers]
            for process in processes:
                process.terminate()
            for process in processes:
                try:
                    process.wait(20)
                except subprocess.TimeoutExpired:
                    process.kill()
                    process.wait()


def dump_log(files: Sequence[Path], *flags: str, cwd: Path | None = None) -> tuple[str, str]:
    """Run Kafka's DumpLogSegments on these files, and return its stdout and the problems that it reports."""
    command = java("org.apache.kafka.tools.DumpLogSegments", "--files", ",".join(map(str, files)), *flags)
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, cwd=cwd)
    assert done.returncode == 0, done.stderr
    return done.stdout, done.stderr


@contextmanager
def combined_node(log_dir: Path, *, node_id: int = 1, config: Mapping[str, str] | None = None, version: str = VERSION) -> Iterator[str]:
    """Run a combined Apache Kafka broker and controller, and yield its address. The log directory may come from another implementation.

    A directory without ``meta.properties`` is formatted first. The node's output goes to ``<log_dir>.log``.
    """
    port, controller_port = free_port(), free_port()
    shown = f"PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller_port}"
    settings = {
        "process.roles": "broker,controller",
        "node.id": str(node_id),
        "log.dirs": str(log_dir),
        "listeners": shown,
        "advertised.listeners": shown,
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.voters": f"{node_id}@127.0.0.1:{controller_port}",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "inter.broker.listener.name": "PLAINTEXT",
        "offsets.topic.replication.factor": "1",
        "transaction.state.log.replication.factor": "1",
        "transaction.state.log.min.isr": "1",
        "group.initial.rebalance.delay.ms": "0",
        **(config or {}),
    }
    properties = log_dir.parent / f"{log_dir.name}.properties"
    properties.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
    if not (log_dir / "meta.properties").exists():
        command = java("kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", str(properties), version=version)
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    said = log_dir.parent / f"{log_dir.name}.log"
    command = java("kafka.Kafka", str(properties), version=version)
    command.insert(1, "-Dorg.slf4j.simpleLogger.defaultLogLevel=info")
    command = [word for word in command if not word.endswith("defaultLogLevel=error")]
    with said.open("w", encoding="utf-8") as log:
        process = subprocess.Popen(command, stdout=log, stderr=log)
    try:
        deadline = time.monotonic() + START_TIMEOUT_S
        while "Kafka Server started" not in said.read_text(errors="replace", encoding="utf-8"):
            assert process.poll() is None, f"Apache Kafka ended:\n{said.read_text(errors='replace', encoding='utf-8')[-4000:]}"
            assert time.monotonic() < deadline, f"Apache Kafka did not start:\n{said.read_text(errors='replace', encoding='utf-8')[-4000:]}"
            time.sleep(0.05)
        yield f"127.0.0.1:{port}"
    finally:
        process.terminate()
        try:
            process.wait(30)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
