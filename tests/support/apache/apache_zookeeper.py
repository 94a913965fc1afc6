"""Runs Apache ZooKeeper 3.8.4, its shell, and Kafka 3.9.2 brokers (the last release that supports ZooKeeper). Maven fetches them
together.
"""

import socket
import subprocess
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tests.support.apache.apache_kafka import START_TIMEOUT_S, classpath, java_client
from tests.support.ports import free_port
from tests.support.waiting import wait_for

KAFKA_ON_ZOOKEEPER: Final = "3.9.2"


@dataclass(frozen=True)
class ApacheServer:
    """A running server. Call ``process.kill()`` to kill it."""

    address: str
    process: subprocess.Popen[bytes]
    log_file: Path

    @property
    def log(self) -> str:
        return self.log_file.read_text(errors="replace", encoding="utf-8")

    def wait(self, is_ready: Callable[[], bool]) -> None:
        wait_for(lambda: self.process.poll() is not None or is_ready(), f"a server at {self.address}", START_TIMEOUT_S)
        assert self.process.poll() is None, f"the server ended:\n{self.log[-4000:]}"


def java_39(main: str, *arguments: str) -> list[str]:
    """Return the command line for a ZooKeeper or Kafka 3.9 main class, such as ``org.apache.kafka.tools.TopicCommand``."""
    return java_client(main, *arguments, jars=classpath(KAFKA_ON_ZOOKEEPER))


def four_letter_word(address: str, word: str) -> str:
    """Return the response to a command such as ``ruok`` or ``srvr``, or an empty string if the server is not listening."""
    host, _, port = address.rpartition(":")
    try:
        with socket.create_connection((host, int(port)), timeout=5) as sock:
            sock.sendall(word.encode())
            return b"".join(iter(lambda: sock.recv(65_536), b"")).decode()
    except OSError:
        return ""


def zk_cli(connect: str, *lines: str) -> str:
    """Run these commands in zkCli, and return its combined stdout and stderr."""
    command = java_39("org.apache.zookeeper.ZooKeeperMain", "-server", connect)
    script = "".join(f"{line}\n" for line in (*lines, "quit"))
    return subprocess.run(command, input=script, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120).stdout


@contextmanager
def _server(main: str, file: Path, settings: Mapping[str, object], port: int, *, is_tuned: bool = False) -> Iterator[ApacheServer]:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
    words = [word for word in java_39(main, str(file)) if not (is_tuned and "TieredStopAtLevel" in word)]
    log_file = file.with_suffix(".log")
    with log_file.open("w", encoding="utf-8") as log:
        process = subprocess.Popen([word.replace("LogLevel=error", "LogLevel=info") for word in words], stdout=log, stderr=log)
    try:
        yield ApacheServer(f"127.0.0.1:{port}", process, log_file)
    finally:
        process.kill()
        process.wait()


@contextmanager
def apache_zookeeper(
    directory: Path, servers: int = 1, config: Mapping[str, str] | None = None, *, is_tuned: bool = False
) -> Iterator[list[ApacheServer]]:
    """Start an ensemble and wait until it accepts clients. Session timeouts can range from 1 to 60 s. ``is_tuned`` enables the JVM's
    optimising compiler for benchmarks.
    """
    numbers = range(1, servers + 1)
    peers = {f"server.{number}": f"127.0.0.1:{free_port()}:{free_port()}" for number in numbers if servers > 1}
    common = {"tickTime": 500, "initLimit": 20, "syncLimit": 10, "maxSessionTimeout": 60_000, "clientPortAddress": "127.0.0.1"}
    common |= {"admin.enableServer": "false", "4lw.commands.whitelist": "*", **peers, **(config or {})}
    with ExitStack() as stack:
        started = []
        for number in numbers:
            data_dir, port = directory / f"zookeeper-{number}", free_port()
            data_dir.mkdir(parents=True, exist_ok=True)
            (data_dir / "myid").write_text(str(number), encoding="utf-8")
            settings = {"dataDir": data_dir.as_posix(), "clientPort": port, **common}
            main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
            started.append(stack.enter_context(_server(main, data_dir.with_suffix(".cfg"), settings, port, is_tuned=is_tuned)))
        for server in started:
            server.wait(lambda server=server: "Mode:" in four_letter_word(server.address, "srvr"))
        yield started


@contextmanager
def apache_broker(directory: Path, broker_id: int, connect: str, config: Mapping[str, str] | None = None) -> Iterator[ApacheServer]:
    """Run a Kafka 3.9 broker with a 6 s session timeout, and kill it on exit."""
    port = free_port()
    settings = {
        "broker.id": broker_id,
        "listeners": f"PLAINTEXT://127.0.0.1:{port}",
        "log.dirs": (directory / f"broker-{broker_id}").as_posix(),
        "zookeeper.connect": connect,
        "zookeeper.session.timeout.ms": 6_000,
        "offsets.topic.replication.factor": 1,
        "offsets.topic.num.partitions": 3,
        "group.initial.rebalance.delay.ms": 0,
        "log.cleaner.dedupe.buffer.size": 2 << 20,
        **(config or {}),
    }
    with _server("kafka.Kafka", directory / f"broker-{broker_id}.properties", settings, port) as server:
        server.wait(lambda: f"[KafkaServer id={broker_id}] started" in server.log)
        yield server
