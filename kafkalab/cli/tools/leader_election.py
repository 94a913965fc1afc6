"""kafka-leader-election.sh: triggers preferred or unclean leader elections."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final

from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error, refusal
from kafkalab.cli.tools.frame.java import show
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.operations.input_files import read_json, repeated
from kafkalab.cli.tools.operations.lookups import commas, error_data, partition_hint, partition_order, require_version
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.partition_requests import checked
from kafkalab.client.reassignments import election_request
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

_EXAMPLE: Final = '{"partitions":[{"topic":"orders","partition":0}]}'
_TYPES: Final = ("PREFERRED", "UNCLEAN")
_SCOPES: Final = ("topic", "all-topic-partitions", "path-to-json-file")
_REFUSALS: Final[Mapping[Errors | None, str]] = {
    Errors.REQUEST_TIMED_OUT: "Timeout waiting for election results",
    Errors.CLUSTER_AUTHORIZATION_FAILED: "Not authorized to perform leader election",
}


def _partitions(call: ToolCall) -> list[TopicPartition] | None:
    scope = call.one_of(*_SCOPES, message=f"One and only one of the following options is required: {', '.join(_SCOPES)}")
    if scope == "topic":
        if not call.has("partition"):
            raise UsageError("Missing required option(s): partition")
        return [TopicPartition(call.text("topic", ""), call.number("partition", 0))]
    if call.has("partition"):
        raise UsageError("Option partition is only allowed if topic is used")
    if scope == "all-topic-partitions":
        return None
    root = read_json(call.text(scope, ""), _EXAMPLE, is_versioned=False)
    if not root.has("partitions"):
        raise root.error('Replica election data is missing "partitions" field')
    partitions = [entry.partition() for entry in root.elements("partitions")]
    if twice := repeated(partitions):
        raise ToolError(f"Replica election data contains duplicate partitions: {show(partition_order(twice))}")
    return partitions


def _elect(call: ToolCall, kind: str, partitions: list[TopicPartition] | None) -> dict[TopicPartition, Any]:
    body = election_request(call.client, None if partitions is None else partition_order(partitions), unclean=kind == "UNCLEAN")
    try:
        if kind == "UNCLEAN":
            require_version(call, ApiKey.ELECT_LEADERS, 1, "unclean elections")
        response = checked(call.client.ask_controller(ApiKey.ELECT_LEADERS, body))
    except ClientError as e:
        error = as_tool_error(e)
        if message := _REFUSALS.get(error.error):
            call.layout(message, style="bad")
            raise ToolError(message, hint=error.hint or error.message, error=error.error) from e
        raise
    results = {
        TopicPartition(topic.topic, partition.partition_id): partition
        for topic in response.replica_election_results
        for partition in topic.partition_result
    }
    return {partition: results[partition] for partition in partition_order(results)}


def _error_hint(client: KafkaClient, partition: TopicPartition, error: ToolError) -> str | None:
    if error.error is Errors.PREFERRED_LEADER_NOT_AVAILABLE:
        with suppress(ClientError):
            state = client.partition(partition)
            reason = "is offline. Start it" if state.replicas[0] in state.offline_replicas else "is not in sync. Let it catch up"
            return f"The preferred leader, broker {state.replicas[0]}, {reason}, then retry the election."
    return error.hint or partition_hint(client, partition)


def _run(call: ToolCall) -> None:
    if missing := [name for name in ("bootstrap-server", "election-type") if not call.has(name)]:
        raise UsageError(f"Missing required option(s): {', '.join(missing)}")
    call.forbid("admin.config", "command-config")
    partitions, kind = _partitions(call), call.text("election-type", "").upper()
    if kind not in _TYPES:
        raise UsageError(f"Cannot parse argument '{call.text('election-type')}' of option election-type", hint="Use preferred or unclean.")
    if path := call.text("admin.config"):
        call.print("Option --admin.config has been deprecated and will be removed in a future version. Use --command-config instead.")
        call.properties.update(call.fill_variables(load_properties(path)))
    call.properties.setdefault("default.api.timeout.ms", "30000")
    call.properties.setdefault("request.timeout.ms", "15000")
    results = _elect(call, kind, partitions)
    if not results and partitions is None:
        call.hint(f"Nothing to elect: every partition has {'its preferred' if kind == 'PREFERRED' else 'a'} leader.")
    _print_results(call, kind, results)


def _print_results(call: ToolCall, kind: str, results: Mapping[TopicPartition, Any]) -> None:
    successes = {
        Errors.NONE: f"Successfully completed leader election ({kind})",
        Errors.ELECTION_NOT_NEEDED: "Valid replica already elected",
    }
    for code, text in successes.items():
        if done := partition_order(partition for partition, result in results.items() if result.error_code == code):
            call.layout(f"{text} for partitions {commas(done, ', ')}", style=None)
        for partition in done:
            call.data({**partition._asdict(), "elected": code is Errors.NONE, "error": None})
    failed = partition_order(partition for partition, result in results.items() if result.error_code not in successes)
    for partition in failed:
        error = refusal(results[partition].error_code, results[partition].error_message)
        data = {**partition._asdict(), "elected": False, **error_data(error)}
        call.print(f"Error completing leader election ({kind}) for partition: {partition}: {error.java_text}", data, style="bad")
        call.hint(_error_hint(call.client, partition, error))
    if failed:
        raise ToolError(f"{len(failed)} replica(s) could not be elected")


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        Option("admin.config", "Deprecated alias for --command-config.", "FILE"),
        Option(
            "election-type",
            "Election type: preferred elects the first replica; unclean elects any live replica of a leaderless partition and "
            "may lose records.",
            "TYPE",
            choices=("preferred", "unclean"),
        ),
        Option("topic", "Topic name. Requires --partition.", "TOPIC"),
        Option("partition", "Partition number. Requires --topic.", "N"),
        Option("all-topic-partitions", "All partitions that need the election."),
        Option("path-to-json-file", f"A list of partitions: {_EXAMPLE}", "FILE"),
    ],
    _run,
    examples=["--bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions"],
)
