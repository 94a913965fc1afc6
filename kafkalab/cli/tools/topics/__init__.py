"""``kafka-topics.sh``: declares the options and validates their combinations. Start in this file, and go on to selection.py."""

from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_on_output
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.topics.changes import alter, create, delete
from kafkalab.cli.tools.topics.description import FILTERS, describe
from kafkalab.cli.tools.topics.selection import list_topics

_ACTIONS: Final = {"list": list_topics, "describe": describe, "create": create, "alter": alter, "delete": delete}
_ONLY_WITH: Final = {
    "config": ("create",),
    "partitions": ("create", "alter"),
    "replication-factor": ("create",),
    "replica-assignment": ("create", "alter"),
    **dict.fromkeys((*FILTERS, "topics-with-overrides"), ("describe",)),
    "if-exists": ("alter", "delete", "describe"),
    "if-not-exists": ("create",),
    "exclude-internal": ("list", "describe"),
}


def _run(call: ToolCall) -> None:
    action = call.one_of(*_ACTIONS, message="Command must include exactly one action: --list, --describe, --create, --alter or --delete")
    if call.has("delete-config"):
        call.warn("delete-config option is no longer supported and deprecated since version 4.0.", style="warning")
        call.hint("kafka-configs.sh --alter --topic NAME --delete-config KEY removes a config.")
    if not call.has("bootstrap-server"):
        raise UsageError("--bootstrap-server must be specified")
    _check_options(call, action)
    _ACTIONS[action](call)


def _check_options(call: ToolCall, action: str) -> None:
    if action == "describe" and call.has("if-exists"):
        if not call.has("topic", "topic-id"):
            raise UsageError("--topic or --topic-id is required to describe a topic")
        if call.has("topic") and call.has("topic-id"):
            call.print("Only topic id will be used when both --topic and --topic-id are specified and topicId is not Uuid.ZERO_UUID")
    if action not in ("list", "describe"):
        call.require("topic")
    if action == "alter":
        if call.has("config"):
            hint = f"Use kafka-configs.sh --alter --topic {call.text('topic')} --add-config {call.texts('config')[0]}"
            raise UsageError('Option combination "[[bootstrap-server], [config]]" can\'t be used with option "[alter]"', hint=hint)
        if call.has("replication-factor"):
            call.hint("kafka-reassign-partitions.sh changes the number of replicas.")
        call.require("partitions")
    for option, actions in _ONLY_WITH.items():
        if action not in actions:
            call.forbid(option, action)
    if action == "create":
        call.forbid("replica-assignment", "partitions", "replication-factor")
    for option in FILTERS:
        call.forbid(option, "topics-with-overrides")


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        Option("list", "Print the names of topics."),
        Option("describe", "Print topics with their configs, leaders and replicas."),
        Option("create", "Create a topic."),
        Option("alter", "Add partitions. Records with the same key may go to another partition afterwards."),
        Option("delete", "Delete topics with all their records."),
        Option("topic", "Topic name. Except with --create, it can also be a regular expression or a comma-separated list.", "TOPIC"),
        Option("topic-id", "Describe the topic with this id.", "ID"),
        Option("partitions", "Total number of partitions (default: the cluster's num.partitions).", "COUNT"),
        Option("replication-factor", "Replicas of each partition; by default the cluster's default.replication.factor.", "COUNT"),
        Option(
            "replica-assignment",
            "Broker IDs for each partition. For example, 1:2,2:3 defines two partitions with two replicas each.",
            "BROKERS",
        ),
        Option("config", "Config for the new topic. Can be repeated.", "KEY=VALUE"),
        Option("delete-config", "Has no effect since Kafka 4.0; use kafka-configs.sh.", "KEY"),
        Option("if-exists", "Succeed when no topic matches."),
        Option("if-not-exists", "Succeed if the topic already exists."),
        Option("exclude-internal", "Exclude internal topics such as __consumer_offsets."),
        Option("under-replicated-partitions", "Describe only partitions with a replica outside the ISR."),
        Option("under-min-isr-partitions", "Describe only partitions whose ISR is smaller than min.insync.replicas."),
        Option("at-min-isr-partitions", "Describe only partitions whose ISR is exactly as large as min.insync.replicas."),
        Option("unavailable-partitions", "Describe only partitions without a running leader."),
        Option("topics-with-overrides", "Describe only topics with config overrides, without their partitions."),
        Option("partition-size-limit-per-response", "Maximum number of partitions per request (default: 2000).", "COUNT"),
    ],
    _run,
    report=report_on_output("topic"),
    examples=[
        "--bootstrap-server localhost:9092 --create --topic orders --partitions 3",
        "--bootstrap-server localhost:9092 --describe --under-replicated-partitions",
    ],
)
