"""kafka-delete-records.sh: advances log start offsets."""

from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, as_tool_error
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.operations.input_files import read_json, repeated
from kafkalab.cli.tools.operations.lookups import commas, error_data, lenient_status, partition_hint, partition_order
from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.client.topics import delete_records_in_each
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS, TopicPartition

_EXAMPLE: Final = '{"partitions":[{"topic":"orders","partition":0,"offset":500}]}'


def _read_offsets(path: str) -> dict[TopicPartition, int]:
    root = read_json(path, _EXAMPLE)
    if not root.has("partitions"):
        raise root.error("Missing partitions field")
    entries = [(entry.partition(), entry.field("offset").number(64)) for entry in root.elements("partitions")]
    if twice := repeated(partition for partition, _ in entries):
        raise ToolError(f"Offset json file contains duplicate topic partitions: {commas(partition_order(twice))}")
    return dict(entries)


def _error_hint(client: KafkaClient, partition: TopicPartition, error: ToolError) -> str | None:
    if error.error is Errors.POLICY_VIOLATION:
        return f"Records of {partition.topic} can only be deleted while its cleanup.policy includes delete."
    if error.error is Errors.INVALID_TOPIC_EXCEPTION and partition.topic in INTERNAL_TOPICS:
        return f"{partition.topic} is an internal topic, whose records cannot be deleted."
    if error.error is Errors.OFFSET_OUT_OF_RANGE and (ends := list_offsets(client, {partition: LATEST}, partial=True)):
        return f"The offset for {partition} must be from 0 to {ends[partition].offset}, its high watermark, or -1 for all records."
    return error.hint or partition_hint(client, partition)


def _run(call: ToolCall) -> int:
    offsets = _read_offsets(call.text("offset-json-file", ""))
    call.layout("Executing records delete operation", style=None)
    call.progress("Waiting for the replicas to delete the records")
    results, failures = delete_records_in_each(call.client, offsets)
    call.layout("Records delete operation completed:", style=None)
    for partition in sorted(offsets):
        if partition in results:
            start = results[partition].low_watermark
            call.print(f"partition: {partition}\tlow_watermark: {start}", {**partition._asdict(), "low_watermark": start, "error": None})
        else:
            error = as_tool_error(failures[partition])
            call.print(f"partition: {partition}\terror: {error.java_text}", partition._asdict() | error_data(error), style="bad")
            call.hint(_error_hint(call.client, partition, error))
    return lenient_status(call, failures)


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(required=True),
        COMMAND_CONFIG,
        Option("offset-json-file", f"The first offset to keep in each partition, or -1 to keep nothing: {_EXAMPLE}", "FILE", required=True),
    ],
    _run,
    examples=["--bootstrap-server localhost:9092 --offset-json-file offsets.json"],
)
