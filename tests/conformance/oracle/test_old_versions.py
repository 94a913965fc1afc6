"""Compares the API versions that Kafka 4.0 removed with Apache Kafka 3.9 in ZooKeeper mode."""

import json
import os
import re
import zipfile
from pathlib import Path
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.engine.capture.spans import layout_of
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.layout import Layout
from kafkalab.engine.record.batch import build_batch
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.engine.record.message_sets import iter_messages
from tests.support.apache.apache_kafka import classpath
from tests.support.apache.apache_zookeeper import KAFKA_ON_ZOOKEEPER, apache_broker, apache_zookeeper
from tests.support.clients.old_requests import boundaries, commit, committed, decoded, fetch, message_set, numbered, produce, wrapper
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java]

WIRE_TYPES = {"error_code": "int16", "timedelta_i32": "int32", "timedelta_i64": "int64", "datetime_i64": "int64"}
PLAIN = message_set(b"a", b"b")
UNUSUAL_SETS = {
    "wrong checksum": PLAIN[:-1] + b"x",
    "wrong inner checksum": wrapper(1, compress(1, PLAIN[:-1] + b"x")),
    "partial last message": PLAIN[:-1],
    "mixed formats": PLAIN + message_set(b"a", magic=0),
    "two wrappers": message_set(b"a", codec=1) * 2,
    "nested wrappers": wrapper(1, compress(1, message_set(b"a", codec=1))),
    "empty wrapper": wrapper(1, compress(1, b"")),
    "other inner format": wrapper(1, compress(1, message_set(b"a", magic=0))),
    "zstd": wrapper(4, compress(4, PLAIN)),
    "standard LZ4 in format 0": wrapper(3, compress(3, message_set(b"a", magic=0)), 0),
    "record batch": build_batch(numbered(b"a")),
    "too large": message_set(bytes(2 << 20)),
    "too large together": message_set(*[bytes(500_000)] * 3),
}


def covers(versions: str, version: int) -> bool:
    bounds = [int(number) for number in re.findall(r"\d+", versions)]
    return bool(bounds) and bounds[0] <= version and (versions.endswith("+") or version <= bounds[-1])


def their_fields(message: dict[str, Any], version: int) -> list[Any]:
    return [
        (field["name"].lower().removesuffix("ms"), their_fields(field, version) if "fields" in field else field["type"].removeprefix("[]"))
        for field in message["fields"]
        if covers(field["versions"], version)
    ]


def our_fields(layout: Layout) -> list[Any]:
    assert not layout.is_flexible
    return [
        (
            field.name.replace("_", "").removesuffix("ms"),
            our_fields(field.message) if field.message else WIRE_TYPES.get(field.kafka_type, field.kafka_type),
        )
        for field in layout.fields
    ]


def test_schemas_match_the_message_definitions() -> None:
    jar = next(path for path in classpath(KAFKA_ON_ZOOKEEPER).split(os.pathsep) if path.endswith(f"kafka-clients-{KAFKA_ON_ZOOKEEPER}.jar"))
    with zipfile.ZipFile(jar) as archive:
        for spec in API_SPECS.values():
            for version in range(spec.oldest_version, spec.min_version):
                for side in ("Request", "Response"):
                    message = json.loads(re.sub(r"(?m)^\s*//.*$", "", archive.read(f"common/message/{spec.name}{side}.json").decode()))
                    ours = our_fields(layout_of(spec.key, version, is_response=side == "Response"))
                    assert ours == their_fields(message, version), (spec.name, side, version)


def create(client: RawClient, topic: str, config: dict[str, str] | None = None) -> str:
    configs = [{"name": name, "value": value} for name, value in {"retention.ms": "-1", **(config or {})}.items()]
    body = {"topics": [{"name": topic, "num_partitions": 1, "replication_factor": 1, "configs": configs}]}
    # A broker that has just started rejects the request until it is the controller and has received its own metadata.
    wait_for(lambda: client.ask(ApiKey.CREATE_TOPICS, 0, body).topics[0].error_code == 0, f"the creation of {topic}")
    wait_for(lambda: boundaries(client, topic, -1)[0] == 0, "a leader")
    return topic


def observe(client: RawClient) -> dict[object, object]:
    seen: dict[object, object] = {}
    for magic in (0, 1):
        for codec in range(Codec.ZSTD):
            topic = create(client, f"t-{magic}-{codec}")
            for version in range(3):
                seen[topic, "produce", version] = repr(
                    produce(client, topic, message_set(b"a", None, b"", magic=magic, codec=codec), version)
                )
            for version in range(4):
                data = fetch(client, topic, 6, version).records
                first = next(iter_messages(data))
                framing = first.value[:7] if codec == Codec.LZ4 else None
                seen[topic, "fetch", version] = first.offset, first.magic, first.attributes, first.timestamp, framing, decoded(data)
    seen["stored batches"] = [fetch(client, f"t-{magic}-0", version=4).records for magic in (0, 1)]
    topic = create(client, "unusual")
    seen |= {name: produce(client, topic, records).error_code for name, records in UNUSUAL_SETS.items()}
    seen["out of range"] = fetch(client, topic, 99).error_code
    offset = produce(client, topic, build_batch(numbered(b"a"), codec=Codec.ZSTD), 7).base_offset
    seen["fetch zstd"] = offset, fetch(client, topic, offset).error_code
    seen["disabled"] = fetch(client, create(client, "disabled", {"message.downconversion.enable": "false"})).error_code
    seen["no key"] = produce(client, create(client, "compacted", {"cleanup.policy": "compact"}), PLAIN).error_code

    topic = create(client, "append-time", {"message.timestamp.type": "LogAppendTime"})
    appended_ms = produce(client, topic, message_set(b"a", b"b", codec=1)).log_append_time
    data = fetch(client, topic).records
    seen[topic] = next(iter_messages(data)).attributes, [record.timestamp - appended_ms for record in decoded(data)]

    topic = create(client, "segments", {"segment.bytes": "100"})
    seen["empty log"] = [boundaries(client, topic, time) for time in (-1, -2, 0, 2**62)]
    for _ in range(3):
        produce(client, topic, PLAIN)
    seen |= {("boundaries", time, count): boundaries(client, topic, time, count) for time in (-3, -2, -1, 0, 2**62) for count in (0, 2, 9)}
    for group, name, metadata in (("g", topic, ""), ("g", "missing", ""), ("a/b", topic, ""), ("h", topic, "m" * 5_000), ("", topic, "")):
        seen["offsets", group, name] = (
            committed(client, group, name, 0),
            commit(client, group, name, 4, 0, metadata),
            committed(client, group, name, 0),
        )
    body = {"resources": [{"resource_type": 2, "resource_name": topic, "configuration_keys": ["segment.bytes", "cleanup.policy"]}]}
    seen["configs"] = sorted(map(repr, client.ask(ApiKey.DESCRIBE_CONFIGS, 0, body).results[0].configs))
    return seen


def test_responses_match(tmp_path: Path) -> None:
    with Lab(brokers=1, zookeeper=1) as lab, RawClient(lab.bootstrap_servers) as client:
        ours = observe(client)
    with (
        apache_zookeeper(tmp_path) as (zookeeper,),
        apache_broker(tmp_path, 1, zookeeper.address) as broker,
        RawClient(broker.address) as client,
    ):
        theirs = observe(client)
    differences = [f"{key}: {ours[key]} != {theirs[key]}" for key in theirs if ours[key] != theirs[key]]
    assert not differences, "\n".join(differences)
