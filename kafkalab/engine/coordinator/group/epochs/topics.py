"""The cluster's topic metadata, as used by consumer groups."""

from collections.abc import Iterable

from kafkalab.engine.coordinator.group.epochs.metadata_hash import hash_of_topic, hash_of_topics
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage


class GroupTopics:
    """The metadata image, plus lazily computed topic hashes."""

    def __init__(self) -> None:
        self.image = MetadataImage()
        self.last_created_offset = -1
        """The metadata offset at which a new topic was last detected. Any regular expression that was resolved before this offset must be
        resolved again.
        """
        self._hashes: dict[str, int] = {}

    def update(self, delta: MetadataDelta, image: MetadataImage) -> frozenset[str]:
        """Apply a metadata change. Return the names of all created, changed or deleted topics."""
        self.image = image
        if delta.created_topics or self.last_created_offset < 0:
            self.last_created_offset = image.offset
        changed = {topic.name for topic in (*delta.created_topics.values(), *delta.deleted_topics.values())}
        for topic_id in {topic_id for topic_id, _ in delta.changed_partitions}:
            topic = image.topics_by_id.get(topic_id)
            if topic is not None:
                changed.add(topic.name)
        for name in changed:
            self._hashes.pop(name, None)
        return frozenset(changed)

    def hash_of(self, names: Iterable[str]) -> int:
        """The combined hash of these topics, ignoring topics that do not exist."""
        hashes: dict[str, int] = {}
        for name in names:
            topic = self.image.topic(name)
            if topic is None:
                continue
            known = self._hashes.get(name)
            if known is None:
                known = self._hashes[name] = hash_of_topic(topic, self.image)
            hashes[name] = known
        return hash_of_topics(hashes)
