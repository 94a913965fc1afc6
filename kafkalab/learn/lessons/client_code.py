"""Translates a lesson's producer and consumer commands into Kafka CLI commands and confluent-kafka Python code."""

import shlex
import time
from collections.abc import Mapping
from dataclasses import replace
from itertools import islice
from typing import Any, Final, NamedTuple

from kafkalab.client.tool_lines import posix_line
from kafkalab.cluster.command import Call
from kafkalab.lab.workload.orders import draft_of
from kafkalab.lab.workload.programs.settings import SETTINGS
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.manual_orders import MANUAL_ORDERS
from kafkalab.records.times import parse_time

LISTED_MAX: Final = 5
"""The maximum number of records to list individually in generated code. Above this limit, the code sends the first record repeatedly in a
loop.
"""
ENDLESS_COUNT: Final = 1_000
_EACH_ON_A_LINE: Final = r"%s\n"
_ALWAYS_SHOWN: Final = ("client.id", "group.id", "auto.offset.reset", "partitioner", "enable.idempotence")
"""The configs that are always set explicitly in generated code, because their defaults differ between librdkafka and the built-in
clients.
"""
_JAVA_NAMES: Final = {
    "fetch.wait.max.ms": "fetch.max.wait.ms",
    "max.in.flight": "max.in.flight.requests.per.connection",
    "socket.timeout.ms": "request.timeout.ms",
    "topic.metadata.refresh.interval.ms": "metadata.max.age.ms",
}
_NOT_IN_TOOLS: Final = frozenset(
    {"keys", "partition", "partitioner", "sticky.partitioning.linger.ms", "queued.max.messages.kbytes", "partition.assignment.strategy"}
)


class ClientCode(NamedTuple):
    """The CLI and Python equivalents of a command. A field is empty if there is no concise equivalent."""

    tools: str = ""
    python: str = ""


def client_code(call: Call, facts: Facts) -> ClientCode:
    """Generate the CLI and Python equivalents of a client command.

    :raises ValueError: for an invalid config value.
    """
    values, address = call.values, facts.snapshot.bootstrap_servers
    if call.name in ("write", "write_dated"):
        return _write(values, address)
    if call.name in MANUAL_ORDERS:
        return ClientCode("", _manual_step(call, facts))
    if call.name in ("start_producer", "start_consumer"):
        spec = ProgramSpec(values["name"], "producer" if call.name == "start_producer" else "consumer", values["topic"])
    elif (status := facts.programs.get(values["name"])) is not None:
        spec = replace(status.spec, topic=values.get("topic") or status.spec.topic)
    else:
        return ClientCode()
    if call.name == "crash_program":
        return ClientCode("# Kill the tool with kill -9, or with taskkill /f on Windows.", "import os\n\nos._exit(1)")
    if call.name in ("stop_program", "remove_program"):
        return ClientCode("# Stop the tool with Ctrl+C.", "producer.flush()" if spec.kind == "producer" else "consumer.close()")
    changes = {name: value for name, value in (values.get("settings") or {}).items() if name in SETTINGS[spec.kind]}
    spec = replace(spec, values={name: value for name, value in {**spec.values, **changes}.items() if value is not None})
    if spec.user or spec.failing_text:
        return ClientCode()
    if spec.is_shared:
        return ClientCode(posix_line(["kafka-console-share-consumer", "--topic", spec.topic, "--group", spec.text("group.id")], address))
    if spec.number("transaction_records") if spec.kind == "producer" else spec.text("copy_to"):
        return ClientCode()
    settings = {name: value for name, value in spec.client_settings().items() if name in (*_ALWAYS_SHOWN, *spec.values)}
    addresses = ",".join(address.split(",")[: spec.number("bootstrap_addresses") or None])
    code = (_producer if spec.kind == "producer" else _consumer)(spec, settings, addresses)
    return code._replace(tools="") if _NOT_IN_TOOLS & changes.keys() else code


def _manual_step(call: Call, facts: Facts) -> str:
    values = call.values
    if call.name == "poll":
        return f"records = consumer.consume({values['records']}, timeout=5)"
    if values["offset"] is None:
        return "consumer.commit(asynchronous=False)"
    if (status := facts.programs.get(values["name"])) is None:
        return ""
    place = f"TopicPartition({status.spec.topic!r}, {values['partition']}, {values['offset']})"
    step = f"consumer.seek({place})" if call.name == "seek" else f"consumer.commit(offsets=[{place}], asynchronous=False)"
    return f"from confluent_kafka import TopicPartition\n\n{step}"


def _preamble(client: str, address: str, settings: Mapping[str, str]) -> list[str]:
    pairs = [f"    {name!r}: {value!r}," for name, value in {"bootstrap.servers": address, **settings}.items()]
    return [f"from confluent_kafka import {client}  # pip install confluent-kafka", "", f"{client.lower()} = {client}({{", *pairs, "})"]


def _properties(settings: Mapping[str, str]) -> list[str]:
    """Convert client configs to options for Kafka's CLI tools, using the Java client's config names."""
    named = {_JAVA_NAMES.get(name, name): value for name, value in settings.items() if name not in _NOT_IN_TOOLS}
    if (kbytes := named.pop("queue.buffering.max.kbytes", None)) is not None:
        named["buffer.memory"] = str(int(kbytes) * 1024)
    return [word for name, value in named.items() for word in ("--command-property", f"{name}={value}")]


def _producer(spec: ProgramSpec, settings: Mapping[str, str], address: str) -> ClientCode:
    count, size, rate, keys, partition = map(spec.number, ("count", "value_bytes", "rate", "keys", "partition"))
    count = count or ENDLESS_COUNT
    numbers = ["--num-records", str(count), "--record-size", str(size), "--throughput", str(rate)]
    key = "" if not keys else ", key=str(number)" if keys < 0 else f", key=str(number % {keys})"
    loop = [
        f"for number in range({count}):",
        f"    producer.produce({spec.topic!r}, '.' * {size}{key}{'' if partition < 0 else f', partition={partition}'})",
        f"    time.sleep(1 / {rate})",
        "    producer.poll(0)",
        "producer.flush()",
    ]
    tool = posix_line(["kafka-producer-perf-test", "--topic", spec.topic, *numbers, *_properties(settings)], address)
    return ClientCode(tool, "\n".join(["import time", *_preamble("Producer", address, settings), *loop]))


def _consumer(spec: ProgramSpec, settings: Mapping[str, str], address: str) -> ClientCode:
    count, commits = spec.number("count"), spec.text("enable.auto.commit") == "false"
    loop = [
        f"consumer.subscribe([{spec.topic!r}])",
        f"for _ in range({count}):" if count else "while True:",
        "    record = consumer.poll()",
        "    print(record.error() or record.value())",
        *(["    consumer.commit(asynchronous=False)"] if commits else []),
        *(["consumer.close()"] if count else []),
    ]
    # Omit enable.auto.commit, because kafka-console-consumer supports only auto-commit.
    properties = _properties({name: value for name, value in settings.items() if name != "enable.auto.commit"})
    words = ["kafka-console-consumer", "--topic", spec.topic, *(["--max-messages", str(count)] if count else []), *properties]
    return ClientCode(posix_line(words, address), "\n".join([*_preamble("Consumer", address, settings), *loop]))


def _write(values: Mapping[str, Any], address: str) -> ClientCode:
    # Neither of the two commands has all of these arguments.
    values = {"count": 1, "partition": None, "tombstone": False, "headers": None, "dated": "", **values}
    count, topic, partition = values["count"], values["topic"], values["partition"]
    draft = draft_of(None if values["tombstone"] else values["value"], values["key"], values["headers"])
    records = list(islice(draft.records(), count if count <= LISTED_MAX else 1))
    timestamp_ms = parse_time(values["dated"], time.time_ns() // 1_000_000) if values["dated"] else None
    lines = []
    for record in records:
        named = {"key": record.key, "headers": list(record.headers) or None, "partition": partition, "timestamp": timestamp_ms}
        options = "".join(f", {name}={value!r}" for name, value in named.items() if value is not None)
        lines.append(f"producer.produce({topic!r}, {record.value!r}{options})")
    if count > LISTED_MAX:
        lines = [f"for _ in range({count}):", f"    {lines[0]}"]
    python = "\n".join([*_preamble("Producer", address, {"partitioner": "murmur2_random"}), *lines, "producer.flush()"])
    if partition is not None or values["headers"] or values["tombstone"] or values["dated"]:
        return ClientCode("", python)
    has_key = values["key"] is not None
    words = ["kafka-console-producer", "--topic", topic]
    words += ["--reader-property", "parse.key=true", "--reader-property", "key.separator=:"] if has_key else []
    typed = [b":".join(part for part in (record.key, record.value) if part is not None).decode(errors="replace") for record in records]
    if count <= LISTED_MAX and all(map(str.isprintable, typed)):
        return ClientCode(f"{shlex.join(['printf', _EACH_ON_A_LINE, *typed])} | {posix_line(words, address)}", python)
    what = f"{count} {'line' if count == 1 else 'lines'} such as {typed[0]!r}"
    return ClientCode(f"# Type {what}, and then press Ctrl+C.\n{posix_line(words, address)}", python)
