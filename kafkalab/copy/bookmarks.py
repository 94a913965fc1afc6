"""How far a copy has come. The target keeps that as the offsets of a group, so a copy has no state of its own to lose."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.groups import Committed, commit_offsets, committed_offsets
from kafkalab.engine.common.ids import TopicPartition

GROUP_PREFIX: Final = "kafkalab-copy-"
"""The source's cluster id follows."""
FORMAT: Final = 1


class Bookmark(NamedTuple):
    """The source's records from ``source_start`` to ``source_end`` are the producer's from ``target_start`` to ``target_end``."""

    topic_ids: str
    """Of both sides: a topic that was deleted and created again is another one."""
    is_created: bool
    """Whether a copy has created the topic, and so may change its settings."""
    producer_id: int
    producer_epoch: int
    source_start: int
    source_end: int
    target_start: int
    target_end: int
    copied: int = 0
    """The number of those records, and so the producer's next sequence number."""
    missed: int = 0
    """Offsets that the source deleted before they were read."""
    next_count: int = 0
    next_source_end: int = 0
    """The batch that follows, which is announced before it is sent. It has arrived whole, or not at all."""


def load_bookmarks(target: KafkaClient, group: str) -> dict[TopicPartition, Bookmark]:
    found = {partition: parse_bookmark(one.metadata) for partition, one in committed_offsets(target, group).items()}
    return {partition: bookmark for partition, bookmark in found.items() if bookmark is not None}


def parse_bookmark(text: str) -> Bookmark | None:
    """None for what another program has committed, such as a tool that resets offsets."""
    try:
        fields = json.loads(text)
        bookmark = Bookmark(**fields["bookmark"])
    except (ValueError, TypeError, KeyError, RecursionError):
        return None
    return bookmark if fields.get("format") == FORMAT and all(isinstance(value, int) for value in bookmark[1:]) else None


def save_bookmarks(target: KafkaClient, group: str, bookmarks: Mapping[TopicPartition, Bookmark]) -> None:
    texts = {partition: json.dumps({"format": FORMAT, "bookmark": one._asdict()}) for partition, one in bookmarks.items()}
    commit_offsets(target, group, {partition: Committed(one.target_end, texts[partition]) for partition, one in bookmarks.items()})
