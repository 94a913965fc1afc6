"""The names of all tools. A tool's module is imported only when the tool is used."""

import importlib
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from kafkalab.cli.tools.frame.command import ToolCommand

TOOLS: Final[Mapping[str, str]] = {
    "acls": "List, add and remove ACLs.",
    "broker-api-versions": "Show which requests each broker supports.",
    "client-metrics": "Manage client metrics subscriptions.",
    "cluster": "Show the cluster's id and endpoints; unregister a node.",
    "configs": "Show and change configs, quotas and SCRAM credentials.",
    "connect-distributed": "Start a distributed Kafka Connect worker. Requires Java.",
    "connect-standalone": "Run connectors in a standalone Kafka Connect worker. Requires Java.",
    "console-consumer": "Print the records of topics.",
    "console-producer": "Write lines from stdin to a topic.",
    "console-share-consumer": "Print the records of a topic as a member of a share group.",
    "consumer-groups": "List, describe and delete consumer groups; reset their offsets.",
    "consumer-perf-test": "Measure how fast a consumer reads.",
    "delegation-tokens": "Create, renew, expire and describe delegation tokens.",
    "delete-records": "Delete the records before given offsets.",
    "dump-log": "Print the content of log and index files.",
    "e2e-latency": "Measure end-to-end latency from producer to consumer.",
    "features": "Show, raise and lower feature levels.",
    "get-offsets": "Show the offsets of partitions.",
    "groups": "List groups of all types.",
    "leader-election": "Elect preferred or unclean leaders.",
    "log-dirs": "Show the sizes of replicas by log directory.",
    "metadata-quorum": "Describe the controller quorum; add and remove voters.",
    "producer-perf-test": "Measure how fast a producer writes.",
    "reassign-partitions": "Move replicas between brokers and log directories.",
    "run-class": "Run one of these tools, or a Streams example, by the name of its Java class.",
    "server-start": "Start one node from a server.properties file.",
    "server-stop": "Stop nodes that server-start has started.",
    "share-consumer-perf-test": "Measure how fast a share group reads.",
    "share-groups": "List, describe and delete share groups; reset their offsets.",
    "storage": "Format and inspect a node's directories.",
    "streams-groups": "List, describe and delete streams groups; reset their offsets.",
    "topics": "List, describe, create, alter and delete topics.",
    "transactions": "List, describe and abort transactions.",
    "verifiable-consumer": "Consume in a group, and report each event as JSON.",
    "verifiable-producer": "Write numbered records, and report each outcome as JSON.",
    "verifiable-share-consumer": "Consume in a share group, and report each event as JSON.",
    "zookeeper-server-start": "Start one ZooKeeper server from a properties file.",
    "zookeeper-server-stop": "Stop servers that zookeeper-server-start has started.",
    "zookeeper-shell": "List, read, change and watch znodes.",
}
"""Tool summaries, keyed by tool name. For example, ``log-dirs`` corresponds to Kafka's ``kafka-log-dirs.sh`` and is implemented in
``kafkalab.cli.tools.log_dirs``.
"""


def load(name: str) -> ToolCommand:
    """Import the module that implements a CLI tool."""
    command: ToolCommand = importlib.import_module(f"kafkalab.cli.tools.{name.replace('-', '_')}").COMMAND
    return command


def script_of(name: str) -> str:
    """The name of a tool's script in Kafka's ``bin`` directory, without the extension."""
    return name if name.startswith(("connect-", "zookeeper-")) else f"kafka-{name}"


def tool_of_program(path: str) -> str | None:
    """Return the tool that corresponds to an executable path such as ``bin/kafka-topics.sh`` or ``Scripts\\kafka-topics.exe``."""
    match = re.search(
        r"(?:^|[/\\])(?:kafka-(?!connect-|zookeeper-)|(?=connect-|zookeeper-))([a-z2-]+)(?:\.sh|\.bat)?(?:\.exe)?$", path.lower()
    )
    return match[1] if match and match[1] in TOOLS else None
