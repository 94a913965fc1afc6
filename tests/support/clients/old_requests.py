"""Sends Produce, Fetch and offset requests in the formats used by clients older than Kafka 0.11. All requests target partition 0."""

import struct
import zlib
from typing import Any

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record
from kafkalab.engine.record.message_sets import ConversionBudget, build_message_set, iter_messages, records_in
from tests.support.clients.raw_client import RawClient

CREATED_MS = 1_700_000_000_000


def numbered(*values: bytes | None) -> list[Record]:
    return [Record(offset, CREATED_MS + offset, b"k" if offset % 2 else None, value) for offset, value in enumerate(values)]


def message_set(*values: bytes | None, magic: int = 1, codec: int = 0) -> bytes:
    return build_message_set(numbered(*values), magic, codec=codec)


def wrapper(codec: int, block: bytes, magic: int = 1) -> bytes:
    """Build a wrapper message that marks ``block`` as compressed with ``codec``. The message has a valid checksum."""
    body = bytes((magic, codec)) + bytes(8 * magic) + struct.pack(">ii", -1, len(block)) + block
    return struct.pack(">qiI", 0, len(body) + 4, zlib.crc32(body)) + body


def decoded(data: bytes) -> list[Record]:
    return [record for message in iter_messages(data) for record in records_in(message, ConversionBudget())]


def produce(client: RawClient, topic: str, records: bytes, version: int = 2) -> Any:
    return client.ask(ApiKey.PRODUCE, version, produce_body(topic, {0: records}, 30_000)).responses[0].partition_responses[0]


def fetch(client: RawClient, topic: str, offset: int = 0, version: int = 3, max_bytes: int = 1 << 20) -> Any:
    topics = [{"topic": topic, "partitions": [{"fetch_offset": offset, "partition_max_bytes": max_bytes}]}]
    return client.ask(ApiKey.FETCH, version, {"topics": topics}).responses[0].partitions[0]


def boundaries(client: RawClient, topic: str, timestamp: int, count: int = 10) -> tuple[int, tuple[int, ...]]:
    topics = [{"name": topic, "partitions": [{"timestamp": timestamp, "max_num_offsets": count}]}]
    result = client.ask(ApiKey.LIST_OFFSETS, 0, {"replica_id": -1, "topics": topics}).topics[0].partitions[0]
    return result.error_code, result.old_style_offsets


def commit(client: RawClient, group: str, topic: str, offset: int, version: int, metadata: str = "") -> int:
    topics = [{"name": topic, "partitions": [{"committed_offset": offset, "committed_metadata": metadata}]}]
    return client.ask(ApiKey.OFFSET_COMMIT, version, {"group_id": group, "topics": topics}).topics[0].partitions[0].error_code


def committed(client: RawClient, group: str, topic: str, version: int = 1) -> tuple[int, int]:
    body = {"group_id": group, "topics": [{"name": topic, "partition_indexes": [0]}]}
    result = client.ask(ApiKey.OFFSET_FETCH, version, body).topics[0].partitions[0]
    return result.error_code, result.committed_offset
