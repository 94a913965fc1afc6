"""Stores committed offsets in ZooKeeper, for version 0 of OffsetCommit and OffsetFetch.

Each offset is stored as a decimal number in ``/consumers/GROUP/offsets/TOPIC/PARTITION``. These offsets are not visible to the group
coordinator.
"""

import re
from collections.abc import Callable, Collection, Mapping
from functools import partial
from typing import Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.zookeeper.ensemble.client import OnReply, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import ZkCode, ZkReply, is_valid_path
from kafkalab.engine.zookeeper.znodes import paths

_OFFSET: Final = re.compile(rb"-?\d{1,19}")
_PATH_DEPTH_MAX: Final = 32
"""Limits the number of parent znodes that one offset commit can create. The limit is needed because a group id can contain slashes."""


class ZnodeOffsets:
    """Reads and writes offsets through the broker's ZooKeeper session."""

    def __init__(self, client: ZooKeeperClient) -> None:
        self._client = client

    def commit(self, group: str, offsets: Mapping[TopicPartition, int], done: Callable[[dict[TopicPartition, Errors]], None]) -> None:
        """Write the offsets, and call ``done`` with the outcome for each partition."""
        _for_each(
            offsets,
            lambda partition, on_reply: self._write(_path(group, partition), b"%d" % offsets[partition], on_reply),
            lambda replies: done(
                {partition: Errors.UNKNOWN_SERVER_ERROR if reply.error else Errors.NONE for partition, reply in replies.items()}
            ),
        )

    def fetch(self, group: str, partitions: set[TopicPartition], done: Callable[[dict[TopicPartition, tuple[Errors, int]]], None]) -> None:
        """Read the offsets, and call ``done`` with the error and the offset for each partition."""
        if not is_valid_path(f"{paths.CONSUMERS}/{group}"):
            done(dict.fromkeys(partitions, (Errors.UNKNOWN_SERVER_ERROR, -1)))
            return
        # Sync before reading, because another broker may have committed offsets through a different ZooKeeper server.
        self._client.sync(paths.CONSUMERS)
        _for_each(
            sorted(partitions),
            lambda partition, on_reply: self._client.get(_path(group, partition), on_reply),
            lambda replies: done({partition: _parse_offset(reply) for partition, reply in replies.items()}),
        )

    def _write(self, path: str, data: bytes, done: OnReply) -> None:
        def create_if_missing(reply: ZkReply) -> None:
            names = path.split("/")
            if reply.error != ZkCode.NO_NODE or len(names) > _PATH_DEPTH_MAX:
                done(reply)
                return
            for depth in range(2, len(names)):
                self._client.create("/".join(names[:depth]), None)
            self._client.create(path, data, set_if_present)

        def set_if_present(reply: ZkReply) -> None:
            if reply.error == ZkCode.NODE_EXISTS:
                self._client.set(path, data, done)
            else:
                done(reply)

        self._client.set(path, data, create_if_missing)


def _path(group: str, partition: TopicPartition) -> str:
    return f"{paths.CONSUMERS}/{group}/offsets/{partition.topic}/{partition.partition}"


def _parse_offset(reply: ZkReply) -> tuple[Errors, int]:
    if reply.error == ZkCode.NO_NODE:
        return Errors.UNKNOWN_TOPIC_OR_PARTITION, -1
    match = _OFFSET.fullmatch(reply.data or b"")
    return (Errors.NONE, int(match[0])) if match and -(2**63) <= int(match[0]) < 2**63 else (Errors.UNKNOWN_SERVER_ERROR, -1)


def _for_each(
    partitions: Collection[TopicPartition],
    send: Callable[[TopicPartition, OnReply], None],
    done: Callable[[dict[TopicPartition, ZkReply]], None],
) -> None:
    """Send one request per partition, and call ``done`` when all replies have arrived."""
    replies: dict[TopicPartition, ZkReply] = {}

    def collect(partition: TopicPartition, reply: ZkReply) -> None:
        replies[partition] = reply
        if len(replies) == len(partitions):
            done(replies)

    if not partitions:
        done(replies)
    for partition in partitions:
        send(partition, partial(collect, partition))
