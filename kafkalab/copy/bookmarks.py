"""Bookmarks record how far each partition has been copied.

Bookmarks are stored on the target cluster, alongside a consumer group's committed offsets. This avoids keeping local state, which could be
lost.
"""

import json
from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed, commit_offsets, committed_offsets
from kafkalab.engine.common.ids import TopicPartition

GROUP_PREFIX: Final = "kafkalab-copy-"
"""The prefix of the group id under which copy progress is stored. The source cluster id is appended to it."""
FORMAT: Final = 1


class Bookmark(NamedTuple):
    """The saved progress of copying one partition.

    The source offsets from ``source_start`` to ``source_end`` have been copied to the target offsets from ``target_start`` to
    ``target_end``.
    """

    topic_ids: str
    """The source and target topic ids, which change when a topic is deleted and recreated."""
    is_created: bool
    """Whether the target topic was created by a copy operation. A copy never modifies the configs of a topic that was created in another
    way.
    """
    producer_id: int
    producer_epoch: int
    source_start: int
    source_end: int
    target_start: int
    target_end: int
    copied: int = 0
    """The number of copied records, which is also the producer's next sequence number."""
    missed: int = 0
    """The number of offsets that were deleted on the source before they could be read."""
    next_count: int = 0
    next_source_end: int = 0
    """The source offset at which the in-flight batch ends. It is saved before the batch is sent. The target appends a batch atomically, so
    it has either all of these records or none.
    """
    restore: Mapping[str, str | None] | None = None
    """The original values of the topic configs that were temporarily changed for the copy operation. None if the bookmark was written by an
    older KafkaLab version, which did not store these values.
    """


def load_bookmarks(target: KafkaClient, group: str) -> dict[TopicPartition, Bookmark]:
    return parse_bookmarks(committed_offsets(target, group))


def parse_bookmarks(commits: Mapping[TopicPartition, Committed]) -> dict[TopicPartition, Bookmark]:
    return {partition: bookmark for partition, commit in commits.items() if (bookmark := parse_bookmark(commit.metadata))}


def stored_format(text: str) -> int:
    """Return the format version of the copy progress stored in ``text``, or 0 if the text contains something else."""
    try:
        version = json.loads(text)["format"]
    except ValueError, TypeError, KeyError, RecursionError:
        return 0
    return version if isinstance(version, int) else 0


def parse_bookmark(text: str) -> Bookmark | None:
    """Parse the copy progress stored in a committed offset's metadata.

    Return None if the format version differs, or if the offset was committed by another client (for example, an offset reset tool).
    """
    if stored_format(text) != FORMAT:
        return None
    fields = json.loads(text)
    try:
        bookmark = Bookmark(**fields["bookmark"], restore=fields.get("restore"))
        has_valid_configs = bookmark.restore is None or all(isinstance(value, str | None) for value in bookmark.restore.values())
    except TypeError, KeyError, AttributeError:
        return None
    return bookmark if has_valid_configs and all(isinstance(value, int) for value in bookmark[1:-1]) else None


def save_bookmarks(target: KafkaClient, group: str, bookmarks: Mapping[TopicPartition, Bookmark]) -> None:
    commits = {partition: Committed(bookmark.target_end, _encode(bookmark)) for partition, bookmark in bookmarks.items()}
    commit_offsets(target, group, commits)


def _encode(bookmark: Bookmark) -> str:
    fields = bookmark._asdict()
    # Store "restore" outside "bookmark". Older versions reject unknown keys inside "bookmark", but ignore unknown top-level keys.
    restore = fields.pop("restore")
    return json.dumps({"format": FORMAT, "bookmark": fields, "restore": restore})
