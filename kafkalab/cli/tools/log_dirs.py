"""kafka-log-dirs.sh: lists the replicas in each log directory and their sizes."""

import json
from collections.abc import Collection, Mapping
from typing import Any, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.error_texts import exception_name
from kafkalab.cli.tools.frame.errors import ToolError, refusal
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.operations.lookups import (
    broker_ids,
    brokers_in_service,
    commas,
    error_data,
    in_service_hint,
    partition_hint,
    partition_order,
)
from kafkalab.client.log_dirs import describe_log_dirs
from kafkalab.client.partition_requests import by_partition
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition


def _logs(directory: Any, topics: Collection[str]) -> dict[TopicPartition, Any]:
    logs = by_partition(directory.topics)
    return {
        key: logs[key]
        for key in partition_order(partition for partition in partition_order(logs) if not topics or partition.topic in topics)
    }


def _kafka_entry(directory: Any, logs: Mapping[TopicPartition, Any]) -> dict[str, object]:
    return {
        "partitions": [
            {"partition": str(partition), "size": log.partition_size, "offsetLag": log.offset_lag, "isFuture": log.is_future_key}
            for partition, log in logs.items()
        ],
        "error": exception_name(Errors.of(directory.error_code)) if directory.error_code else None,
        "logDir": directory.log_dir,
    }


def _data(directory: Any, logs: Mapping[TopicPartition, Any]) -> dict[str, object]:
    return {
        **{name: getattr(directory, name) for name in ("log_dir", "total_bytes", "usable_bytes", "is_cordoned")},
        **error_data(refusal(directory.error_code) if directory.error_code else None),
        "partitions": [
            {**partition._asdict(), "size": log.partition_size, "offset_lag": log.offset_lag, "is_future": log.is_future_key}
            for partition, log in sorted(logs.items())
        ],
    }


def _run(call: ToolCall) -> None:
    call.properties.setdefault("client.id", "log-dirs-tool")
    topics = {topic.strip() for topic in call.text("topic-list", "").split(",")} - {""}
    wanted = broker_ids(call)
    known = hash_order(brokers_in_service(call.client), int)
    brokers = hash_order(wanted, int) or known
    if absent := [broker for broker in brokers if broker not in known]:
        message = f"ERROR: The given brokers do not exist from --broker-list: {commas(absent)}. Current existent brokers: {commas(known)}"
        raise ToolError(message, hint=in_service_hint(known))
    call.layout("Querying brokers for log directories information", style=None)
    entries = []
    for broker in hash_order(brokers, int, capacity=len(brokers)):
        call.progress(f"Querying broker {broker}")
        directories = {directory.log_dir: directory for directory in describe_log_dirs(call.client, broker)}
        own: list[object] = []
        entries.append({"broker": broker, "logDirs": own})
        for path in hash_order(directories, capacity=len(directories)):
            logs = _logs(directories[path], topics)
            own.append(_kafka_entry(directories[path], logs))
            call.data({"broker": broker, **_data(directories[path], logs)})
            if directories[path].error_code == Errors.KAFKA_STORAGE_ERROR:
                call.hint(f"{path} of broker {broker} is offline after a disk error, until the broker restarts.")
    call.layout(f"Received log directory information from brokers {commas(brokers)}", style=None)
    call.layout(json.dumps({"brokers": entries, "version": 1}, separators=(",", ":"), ensure_ascii=False), style=None)
    for topic in sorted(topics):
        call.hint(partition_hint(call.client, TopicPartition(topic, 0)))


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(required=True),
        COMMAND_CONFIG,
        Option("describe", "Show the directories. With --json, also the size and the free space of their disks.", required=True),
        Option("topic-list", "Only these topics, separated by commas.", "TOPIC"),
        Option("broker-list", "Only the brokers with these ids, separated by commas.", "IDS"),
    ],
    _run,
    examples=["--bootstrap-server localhost:9092 --describe --topic-list orders --json"],
)
