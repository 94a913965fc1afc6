"""Caches the partition lists in Metadata responses until the metadata image changes.

Caching helps because clients may request metadata for thousands of partitions after each leader change. The cache holds only data that is
the same for all clients of a listener. Permissions, missing topics and the broker list are evaluated for each request.
"""

import uuid
from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.metadata.image import MetadataImage, TopicImage
from kafkalab.engine.protocol.reused import ReusedArray

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import MetadataResponse

KEPT_PARTITIONS_MAX: Final = 20_000
"""The maximum number of cached partition entries across all listeners and API versions (about 7 MB). Partition lists that do not fit are
rebuilt for each request.
"""


class PartitionLists:
    """A broker's cache of the per-topic partition lists in Metadata responses."""

    def __init__(self) -> None:
        self._revision = -1
        self._lists: dict[tuple[uuid.UUID, str, int], ReusedArray[MetadataResponse.Partition.Body]] = {}
        self._count = 0

    def of(
        self,
        image: MetadataImage,
        topic: TopicImage,
        listener: str,
        version: int,
        make: Callable[[], Iterable[MetadataResponse.Partition.Body]],
    ) -> Sequence[MetadataResponse.Partition.Body]:
        """Return a topic's cached partition list. On a cache miss, build the list with ``make``."""
        if image.revision != self._revision:
            self._revision, self._lists, self._count = image.revision, {}, 0
        key = (topic.topic_id, listener, version)
        if (partitions := self._lists.get(key)) is None:
            partitions = ReusedArray(make())
            if self._count + len(partitions) <= KEPT_PARTITIONS_MAX:
                self._lists[key] = partitions
                self._count += len(partitions)
        return partitions
