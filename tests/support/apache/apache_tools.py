"""Runs Apache Kafka's command-line tools. A tool is identified by its script name without the ``kafka-`` prefix and ``.sh`` suffix."""

import base64
import subprocess
import threading
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from types import MappingProxyType, TracebackType
from typing import Final, Self

from tests.support.apache.apache_kafka import VERSION, classpath, quiet_java

TIMEOUT_S: Final = 120.0
_SOURCE: Final = Path(__file__).with_name("java") / "Tools.java"
_TOOLS: Final = "org.apache.kafka.tools."
MAIN_CLASSES: Final[Mapping[str, str]] = MappingProxyType(
    {
        "acls": _TOOLS + "AclCommand",
        "broker-api-versions": _TOOLS + "BrokerApiVersionsCommand",
        "client-metrics": _TOOLS + "ClientMetricsCommand",
        "cluster": _TOOLS + "ClusterTool",
        "configs": _TOOLS + "ConfigCommand" if VERSION >= "4.4" else "kafka.admin.ConfigCommand",
        "console-consumer": _TOOLS + "consumer.ConsoleConsumer",
        "console-producer": _TOOLS + "ConsoleProducer",
        "consumer-groups": _TOOLS + "consumer.group.ConsumerGroupCommand",
        "consumer-perf-test": _TOOLS + "ConsumerPerformance",
        "delegation-tokens": _TOOLS + "DelegationTokenCommand",
        "delete-records": _TOOLS + "DeleteRecordsCommand",
        "dump-log": _TOOLS + "DumpLogSegments",
        "e2e-latency": _TOOLS + "EndToEndLatency",
        "features": _TOOLS + "FeatureCommand",
        "get-offsets": _TOOLS + "GetOffsetShell",
        "groups": _TOOLS + "GroupsCommand",
        "leader-election": _TOOLS + "LeaderElectionCommand",
        "log-dirs": _TOOLS + "LogDirsCommand",
        "metadata-quorum": _TOOLS + "MetadataQuorumCommand",
        "metadata-shell": "org.apache.kafka.shell.MetadataShell",
        "producer-perf-test": _TOOLS + "ProducerPerformance",
        "reassign-partitions": _TOOLS + "reassign.ReassignPartitionsCommand",
        "replica-verification": _TOOLS + "ReplicaVerificationTool",
        "share-groups": _TOOLS + "consumer.group.ShareGroupCommand",
        "storage": "kafka.tools.StorageTool",
        "streams-groups": _TOOLS + "streams.StreamsGroupCommand",
        "topics": _TOOLS + "TopicCommand",
        "transactions": _TOOLS + "TransactionsCommand",
        "verifiable-consumer": _TOOLS + "VerifiableConsumer",
        "console-share-consumer": _TOOLS + "consumer.ConsoleShareConsumer",
        "share-consumer-perf-test": _TOOLS + "ShareConsumerPerformance",
        "verifiable-share-consumer": _TOOLS + "VerifiableShareConsumer",
        "verifiable-producer": _TOOLS + "VerifiableProducer",
    }
)


@dataclass(frozen=True)
class Said:
    """A tool's output and exit status."""

    code: int
    out: str
    err: str

    @property
    def everything(self) -> str:
        return self.out + self.err


def run_alone(name: str, *arguments: str, timeout: float = TIMEOUT_S) -> Said:
    """Run a tool in its own JVM. Some tools print only at JVM exit."""
    command = [*quiet_java(), "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"]
    done = subprocess.run(
        [*command, "-cp", classpath(), MAIN_CLASSES[name], *arguments], capture_output=True, text=True, timeout=timeout, check=False
    )
    return Said(done.returncode, done.stdout, done.stderr)


class Tools:
    """Runs tools sequentially in a shared JVM. The first run takes a second, and later runs a fraction of that."""

    def __init__(self) -> None:
        self._process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Self:
        command = [
            *quiet_java(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
        ]
        command += ["-cp", classpath(), str(_SOURCE)]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        process, self._process = self._process, None
        assert process is not None and process.stdin is not None and process.stdout is not None, "they are ended once"
        process.kill()
        process.wait(TIMEOUT_S)
        process.stdin.close()
        process.stdout.close()

    def run(self, name: str, *arguments: str, stdin: str = "", timeout: float = TIMEOUT_S) -> Said:
        """Run a tool to completion. On timeout, the shared JVM is terminated."""
        process = self._process
        assert process is not None and process.stdin is not None and process.stdout is not None, "it is a context manager"
        words = [MAIN_CLASSES[name], stdin, *arguments]
        process.stdin.write(b" ".join(base64.b64encode(word.encode()) for word in words) + b"\n")
        process.stdin.flush()
        late = threading.Timer(timeout, process.kill)
        late.start()
        try:
            answer = process.stdout.readline()
        finally:
            late.cancel()
            late.join()
        assert answer, f"{name} {' '.join(arguments)} did not end within {timeout:g} s"
        code, out, err = answer.rstrip(b"\n").split(b" ")
        return Said(int(code), base64.b64decode(out).decode(), base64.b64decode(err).decode())

    def succeed(self, name: str, *arguments: str, stdin: str = "") -> str:
        """Run a tool that must succeed, and return its output."""
        said = self.run(name, *arguments, stdin=stdin)
        assert said.code == 0, f"{name} {' '.join(arguments)} ended with {said.code}:\n{said.everything}"
        return said.out

    def fail(self, name: str, *arguments: str, stdin: str = "") -> str:
        """Run a tool that must fail, and return its output."""
        said = self.run(name, *arguments, stdin=stdin)
        assert said.code != 0, f"{name} {' '.join(arguments)} succeeded:\n{said.everything}"
        return said.everything
