"""Runs individual Apache Kafka nodes in a quorum with nodes of another implementation."""

import re
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from types import TracebackType
from typing import IO, Final, Self

from tests.support.apache.apache_kafka import classpath
from tests.support.ports import free_port

_STARTED: Final = "NODES STARTED"
_STARTING: Final = "NODES STARTING"
_STOPPING: Final = re.compile(rf"^NODES STOPPING$.*?(?:^{_STARTING}$|\Z)", re.MULTILINE | re.DOTALL)
_ERROR: Final = re.compile(r"^(?P<line>.* ERROR .*)(?:\n(?!\d\d:\d\d:).+)*", re.MULTILINE)
START_TIMEOUT_S: Final = 150.0
STOP_TIMEOUT_S: Final = 30.0
_SOURCE: Final = Path(__file__).with_name("java") / "Nodes.java"

Voters = Mapping[int, tuple[str, int]]


@dataclass(frozen=True)
class ApacheNode:
    """The configuration of one Apache Kafka node."""

    node_id: int
    role: str
    """``broker`` or ``controller``."""
    voters: Voters
    config: Mapping[str, str] = field(default_factory=dict)
    port: int = field(default_factory=free_port)

    @property
    def address(self) -> tuple[str, int]:
        return "127.0.0.1", self.port

    def properties(self, log_dir: Path) -> str:
        """Return the node's ``server.properties``. Timeouts are Kafka's defaults unless ``config`` overrides them."""
        shown = f"{'PLAINTEXT' if self.role == 'broker' else 'CONTROLLER'}://127.0.0.1:{self.port}"
        settings = {
            "process.roles": self.role,
            "node.id": str(self.node_id),
            "log.dirs": str(log_dir),
            "listeners": shown,
            "advertised.listeners": shown,
            "controller.listener.names": "CONTROLLER",
            "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            "group.initial.rebalance.delay.ms": "0",
            **({"controller.quorum.voters": voters_text(self.voters)} if self.voters else {}),
            **({"inter.broker.listener.name": "PLAINTEXT"} if self.role == "broker" else {}),
            **self.config,
        }
        return "".join(f"{key}={value}\n" for key, value in settings.items())


def voters_text(voters: Voters) -> str:
    """``controller.quorum.voters`` as Kafka reads it."""
    return ",".join(f"{node_id}@{host}:{port}" for node_id, (host, port) in sorted(voters.items()))


class ApacheProcess:
    """A JVM that runs several nodes. The nodes start, stop and crash together.

    A three-node quorum therefore needs fewer than three processes, and a majority can still survive in one process when another is killed.
    Output goes to ``<directory>/<ids>.log``.
    """

    def __init__(self, directory: Path, cluster_id: str, nodes: Sequence[ApacheNode], *, format_flags: Sequence[str] = ()) -> None:
        self.nodes = tuple(nodes)
        self._directory = directory
        self._cluster_id = cluster_id
        self._format_flags = tuple(format_flags)
        self._process: subprocess.Popen[bytes] | None = None
        self._starts_before = 0
        self._output: IO[bytes] | None = None
        name = "-".join(str(node.node_id) for node in nodes)
        self._log_file = directory / f"{name}.log"

    def log_dir(self, node_id: int) -> Path:
        """Where a node keeps its files."""
        return self._directory / f"apache-{node_id}"

    @property
    def log(self) -> str:
        """The nodes' log output so far, across all restarts."""
        return self._log_file.read_text(errors="replace", encoding="utf-8") if self._log_file.exists() else ""

    def lines(self, *words: str) -> list[str]:
        """Return the log lines that contain all of the given words."""
        return [line for line in self.log.splitlines() if all(word in line for word in words)]

    def errors(self, *expected: str) -> list[str]:
        """Return the errors that the nodes logged while running, including stack traces. Errors that contain an ``expected`` string are
        omitted.

        A stopping node discards its raft manager and request metrics before its handlers finish, so any request can fail during shutdown.
        On a busy machine, a controller also reports slow events or an overloaded queue.
        """
        served = _STOPPING.sub("", self.log)
        ignored = ("EventPerformanceMonitor", "controller event queue overloaded", *expected)
        return [found[0] for found in _ERROR.finditer(served) if not any(word in found["line"] for word in ignored)]

    def start(self) -> None:
        """Start the process; :meth:`wait_ready` waits for its nodes."""
        assert self._process is None, "it runs"
        self._directory.mkdir(parents=True, exist_ok=True)
        files = []
        for node in self.nodes:
            file = self._directory / f"apache-{node.node_id}.properties"
            file.write_text(node.properties(self.log_dir(node.node_id)), encoding="utf-8")
            files.append(str(file))
        # Tune for startup time rather than peak performance; the classpath comes from Maven. Each broker's cleaner takes 128 MiB, and three
        # cleaners must fit into the old generation, which is two thirds of the heap.
        command = ["java", "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        command += ["-Dorg.slf4j.simpleLogger.defaultLogLevel=info", "-Dorg.slf4j.simpleLogger.showDateTime=true"]
        command += ["-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS", "-cp", classpath(), str(_SOURCE), self._cluster_id, *files]
        command += ["--", *self._format_flags]
        self._output = self._log_file.open("ab")
        self._starts_before = self.log.count(_STARTED)
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=self._output, stderr=self._output)

    def wait_ready(self, timeout: float = START_TIMEOUT_S) -> None:
        """Wait until all nodes in this process have started, meaning that the controllers have joined the quorum and the brokers are
        unfenced.
        """
        deadline = time.monotonic() + timeout
        while self.log.count(_STARTED) <= self._starts_before:
            assert self._process is not None and self._process.poll() is None, f"Apache Kafka ended:\n{self.log[-6000:]}"
            assert time.monotonic() < deadline, f"Apache Kafka did not start within {timeout:g} s:\n{self.log[-6000:]}"
            time.sleep(0.05)

    def kill(self) -> None:
        """Send SIGKILL to the process, killing all its nodes."""
        with self._ending() as process:
            process.kill()

    def stop(self) -> None:
        """Shut down the nodes gracefully: brokers hand over leadership, and the active controller resigns."""
        with self._ending() as process:
            process.terminate()

    @contextmanager
    def _ending(self) -> Iterator[subprocess.Popen[bytes]]:
        process, self._process = self._process, None
        assert process is not None and process.stdin is not None and self._output is not None, "it does not run"
        yield process
        try:
            process.wait(STOP_TIMEOUT_S)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
        # stdin was kept open until now, because EOF would have stopped the process.
        process.stdin.close()
        self._output.close()

    @property
    def is_running(self) -> bool:
        """Whether the process is running."""
        return self._process is not None and self._process.poll() is None

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        if self._process is not None:
            self.kill() if error is not None else self.stop()
