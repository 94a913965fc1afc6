"""A connection that sends requests without waiting for responses, and request builders for the capture tests."""

import itertools
import socket
from collections.abc import Mapping
from typing import Any, Self

from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch

Request = tuple[ApiKey, int, Mapping[str, Any]]
METADATA: Request = (ApiKey.METADATA, 8, {"topics": []})


def produce(topic: str, *values: bytes, acks: int = -1, version: int = 8, partition: int = 0, codec: int = 0) -> Request:
    batch = build_batch([Record(0, 1_700_000_000_000, b"card-17", value) for value in values], codec=codec)
    topics = [{"name": topic, "partition_data": [{"index": partition, "records": batch}]}]
    return ApiKey.PRODUCE, version, {"acks": acks, "timeout": 30_000, "topic_data": topics}


def fetch(topic: str, offset: int = 0, **more: int) -> Request:
    part = {"partition": 0, "fetch_offset": offset, "partition_max_bytes": 1 << 24}
    return ApiKey.FETCH, 11, {"max_bytes": 1 << 24, "topics": [{"topic": topic, "partitions": [part]}], **more}


def long_poll(topic: str) -> Request:
    """Build a fetch that stays pending for the whole test."""
    return fetch(topic, max_wait=600_000, min_bytes=1 << 23)


class Wire:
    """One connection."""

    def __init__(self, address: str, client_id: str) -> None:
        host, _, port = address.split(",")[0].rpartition(":")
        self.socket = socket.create_connection((host, int(port)), timeout=60)
        self._client_id = client_id
        self._correlation_ids = itertools.count(1)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self.socket.close()

    def frame(self, request: Request) -> bytes:
        api_key, version, body = request
        return b"".join(codec.encode_request(api_key, version, next(self._correlation_ids), self._client_id, body))

    def send(self, *requests: Request) -> bytes:
        """Returns what was sent."""
        data = b"".join(map(self.frame, requests))
        self.socket.sendall(data)
        return data

    def receive(self) -> bytes:
        """Return the next frame, including its size prefix. Returns empty bytes if the node has closed the connection."""
        head = self._read(4)
        return head + self._read(int.from_bytes(head))

    def ask(self, *requests: Request) -> list[bytes]:
        self.send(*requests)
        return [self.receive() for _ in requests]

    def _read(self, size: int) -> bytes:
        data = bytearray()
        while len(data) < size and (piece := self.socket.recv(size - len(data))):
            data += piece
        return bytes(data)
