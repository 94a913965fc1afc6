"""Implements the ``--create``, ``--alter`` and ``--delete`` actions."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.config_resources import Resource
from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, refusal
from kafkalab.cli.tools.topics.selection import by_name
from kafkalab.client.errors import check
from kafkalab.client.topics import creation_request, deletion_request
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreatePartitionsRequest

_REPLICAS_MAX: Final = 32767
_COLLISION_WARNING: Final = (
    "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide. "
    "To avoid issues it is best to use either, but not both."
)


def create(call: ToolCall) -> None:
    """Create a topic. This tool leaves config validation to the cluster, so that configs from other Kafka versions and vendors are
    accepted.
    """
    name, partitions, replicas = call.text("topic", ""), call.number("partitions"), call.number("replication-factor")
    assignment, configs = _assignment(call), _configs(call)
    if "." in name or "_" in name:
        call.print(_COLLISION_WARNING, style="warning")
    if replicas is not None and not 1 <= replicas <= _REPLICAS_MAX:
        raise ToolError(f"The replication factor must be between 1 and {_REPLICAS_MAX} inclusive")
    if partitions is not None and partitions < 1:
        raise ToolError("The partitions must be greater than 0")
    if not name:
        raise refusal(Errors.INVALID_TOPIC_EXCEPTION, "The given topic name '' cannot be represented in a request.")
    body = creation_request(call.client, name, partitions or -1, replicas or -1, configs, assignment)
    call.progress(f"Creating {name}")
    result = call.client.ask_controller(ApiKey.CREATE_TOPICS, body, "topics").topics[0]
    if result.error_code == Errors.TOPIC_ALREADY_EXISTS and call.has("if-not-exists"):
        call.data({"topic": name, "created": False})
    elif result.error_code:
        raise refusal(result.error_code, result.error_message, hint=_error_hint(call, result.error_code, configs))
    else:
        call.print(f"Created topic {name}.", {"topic": name, "created": True}, style="good")


def alter(call: ToolCall) -> None:
    """Increase the number of partitions."""
    count = call.number("partitions")
    assert count is not None, "--alter requires --partitions"
    assignment: list[CreatePartitionsRequest.Assignment.Body] = [{"broker_ids": brokers} for brokers in _assignment(call)]
    topics: list[CreatePartitionsRequest.Topic.Body] = [
        {"name": topic.name, "count": count, "assignments": assignment[len(topic.partitions) :] if assignment else None}
        for topic in by_name(call, call.client.retry(call.client.metadata))
    ]
    if not topics:
        return
    body: CreatePartitionsRequest.Body = {"topics": topics, "timeout": call.client.broker_timeout_ms}
    results = call.client.ask_controller(ApiKey.CREATE_PARTITIONS, body, "results").results
    for result in sorted(results, key=lambda result: bool(result.error_code)):
        if result.error_code:
            raise refusal(result.error_code, result.error_message, hint=_error_hint(call, result.error_code, {}))
        call.data({"topic": result.name, "partitions": count})


def delete(call: ToolCall) -> None:
    """Delete all topics that match."""
    names = [topic.name for topic in by_name(call, call.client.retry(call.client.metadata))]
    if not names:
        return
    results = call.client.ask_controller(ApiKey.DELETE_TOPICS, deletion_request(call.client, names), "responses").responses
    for result in sorted(results, key=lambda result: (bool(result.error_code), result.name)):
        check(result.error_code, result.error_message)
        call.data({"topic": result.name, "deleted": True})


def _assignment(call: ToolCall) -> list[list[int]]:
    text = call.text("replica-assignment")
    partitions = [[java.parse_int(broker.strip()) for broker in java.split(part, ":")] for part in java.split(text)] if text else []
    for index, brokers in enumerate(partitions):
        if twice := sorted({broker for broker in brokers if brokers.count(broker) > 1}):
            raise ToolError(f"Partition replica lists may not contain duplicate entries: {','.join(map(str, twice))}")
        if len(brokers) != len(partitions[0]):
            hint = "Separate partitions with commas, and replicas with colons."
            raise ToolError(f"Partition {index} has different replication factor: {brokers}", hint=hint)
    return partitions


def _configs(call: ToolCall) -> dict[str, str]:
    pairs = [java.split(text, r"\s*=\s*") for text in call.texts("config")]
    if any(len(pair) != 2 for pair in pairs):
        message = 'requirement failed: Invalid topic config: all configs to be added must be in the format "key=val".'
        raise ToolError(message, hint="Use a separate --config for each config.")
    return {key.strip(): value.strip() for key, value in pairs}


def _error_hint(call: ToolCall, error_code: int, configs: Mapping[str, str]) -> str | None:
    if error_code == Errors.INVALID_CONFIG:
        from kafkalab.cli.tools.config_hints import config_hint

        return config_hint(Resource.TOPIC, configs)
    if error_code in (Errors.INVALID_REPLICATION_FACTOR, Errors.INVALID_REPLICA_ASSIGNMENT):
        brokers = sorted(call.client.retry(lambda: call.client.metadata(())).brokers)
        return f"Each replica of a partition must be on a different broker. Online brokers: {', '.join(map(str, brokers))}."
    if error_code == Errors.INVALID_PARTITIONS and call.has("alter"):
        return "--partitions is the new total, and Kafka cannot remove partitions."
    return "Use --if-not-exists to ignore this error." if error_code == Errors.TOPIC_ALREADY_EXISTS else None
