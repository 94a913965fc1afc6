"""``kafka-run-class.sh``: runs a tool by the name of its Java class."""

from collections.abc import Mapping
from typing import Final

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cli.tools import launch
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, did_you_mean
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.java_programs import JAR_OPTIONS, run_java

CLASSES: Final[Mapping[str, str]] = {
    "AclCommand": "acls",
    "BrokerApiVersionsCommand": "broker-api-versions",
    "ClientMetricsCommand": "client-metrics",
    "ClusterTool": "cluster",
    "ConfigCommand": "configs",
    "ConnectDistributed": "connect-distributed",
    "ConnectStandalone": "connect-standalone",
    "ConsoleConsumer": "console-consumer",
    "ConsoleProducer": "console-producer",
    "ConsoleShareConsumer": "console-share-consumer",
    "ConsumerGroupCommand": "consumer-groups",
    "ConsumerPerformance": "consumer-perf-test",
    "DelegationTokenCommand": "delegation-tokens",
    "DeleteRecordsCommand": "delete-records",
    "DumpLogSegments": "dump-log",
    "EndToEndLatency": "e2e-latency",
    "FeatureCommand": "features",
    "GetOffsetShell": "get-offsets",
    "GroupsCommand": "groups",
    "Kafka": "server-start",
    "LeaderElectionCommand": "leader-election",
    "LogDirsCommand": "log-dirs",
    "MetadataQuorumCommand": "metadata-quorum",
    "ProducerPerformance": "producer-perf-test",
    "QuorumPeerMain": "zookeeper-server-start",
    "ReassignPartitionsCommand": "reassign-partitions",
    "ShareConsumerPerformance": "share-consumer-perf-test",
    "ShareGroupCommand": "share-groups",
    "StorageTool": "storage",
    "StreamsGroupCommand": "streams-groups",
    "TopicCommand": "topics",
    "TransactionsCommand": "transactions",
    "VerifiableConsumer": "verifiable-consumer",
    "VerifiableProducer": "verifiable-producer",
    "VerifiableShareConsumer": "verifiable-share-consumer",
    "ZooKeeperMain": "zookeeper-shell",
}
"""Maps Java class names to tools. The names omit the package, because Kafka has moved these classes between packages without renaming
them.
"""
_PACKAGES: Final = ("kafka.", "org.apache.kafka.", "org.apache.zookeeper.")
_STREAMS_EXAMPLES: Final = "org.apache.kafka.streams.examples."
_SUCCESSORS: Final = {
    "ConsumerOffsetChecker": "kafka-consumer-groups.sh --describe",
    "PreferredReplicaLeaderElectionCommand": "kafka-leader-election.sh --election-type preferred",
    "SimpleConsumerShell": "kafka-console-consumer.sh --partition",
}
"""Replacements for classes that were removed from Kafka but still appear in old tutorials."""


def _run_class(call: ToolCall) -> int:
    if not call.words:
        raise UsageError(f"USAGE: {call.program} [-daemon] [-name servicename] [-loggc] classname [opts]")
    class_name, *words = call.words
    if class_name.startswith(_STREAMS_EXAMPLES):
        return run_java(call, JavaKind.WORD_COUNT, class_name, lambda folder: words, ["run-class", *call.words])
    simple_name = class_name.rpartition(".")[2]
    tool = CLASSES.get(simple_name) if class_name.startswith(_PACKAGES) or class_name == simple_name else None
    if tool is None:
        raise ToolError(f"Error: Could not find or load main class {class_name}", hint=_unsupported_class_hint(simple_name))
    if call.has("daemon") and not tool.endswith("server-start") and not tool.startswith("connect-"):
        raise UsageError("Only servers, Connect workers and the Streams examples run with -daemon.")
    if tool.startswith("connect-"):
        words = [*(["--download"] if call.has("download") else []), *(f"--kafka-home={home}" for home in call.texts("kafka-home")), *words]
    return launch.run(tool, [*(f"--{name}" for name in call.which("daemon", "json")), *words])


def _unsupported_class_hint(simple_name: str) -> str:
    if simple_name in _SUCCESSORS:
        return f"Kafka has removed this tool. Use {_SUCCESSORS[simple_name]}."
    near = did_you_mean(simple_name, CLASSES) if simple_name not in CLASSES else None
    known = "KafkaLab can run only the classes for its own tools, Connect workers and the Streams examples."
    return f"{known} {near or 'kafkalab --help lists the tools.'}"


COMMAND: Final = ToolCommand(
    [
        Option("daemon", "Run a server, worker or example in the background. Alias: -daemon."),
        *JAR_OPTIONS,
        Option("name", "Accepted for compatibility. Has no effect.", "NAME"),
        Option("loggc", "Accepted for compatibility. Has no effect."),
    ],
    _run_class,
    report=report_message,
    shows_progress=False,
    takes_words=True,
    passes_rest=True,
    words="CLASS [ITS OPTIONS]",
    examples=["kafka.tools.DumpLogSegments --files orders-0/00000000000000000000.log", "kafka.Kafka config/server.properties"],
)
