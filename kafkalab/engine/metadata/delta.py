"""Describes changes to the metadata image, for use by metadata publishers."""

import uuid
from dataclasses import dataclass, field

from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.metadata.registrations import (
    BrokerRegistration,
    ConfigResource,
    PartitionRegistration,
    QuotaEntityKey,
    ScramKey,
    TopicImage,
)


@dataclass(slots=True, eq=False)
class MetadataDelta:
    """The changes that a sequence of records made to the metadata image. The delta holds the old values, and the image holds the new
    values.

    ``changed_partitions`` excludes the partitions of deleted topics. A topic that was both created and deleted within the sequence does not
    appear at all.
    """

    created_topics: dict[uuid.UUID, TopicImage] = field(default_factory=dict)
    deleted_topics: dict[uuid.UUID, TopicImage] = field(default_factory=dict)
    """The deleted topics, including their partitions at the time of deletion."""
    changed_partitions: dict[TopicIdPartition, PartitionRegistration | None] = field(default_factory=dict)
    """The previous state of each changed partition, or None if the partition is new."""
    changed_brokers: dict[int, BrokerRegistration | None] = field(default_factory=dict)
    """The previous registration of each changed broker, or None if the broker is new."""
    changed_controllers: set[int] = field(default_factory=set)
    changed_configs: set[ConfigResource] = field(default_factory=set)
    changed_features: set[str] = field(default_factory=set)
    changed_quotas: set[QuotaEntityKey] = field(default_factory=set)
    changed_acls: set[uuid.UUID] = field(default_factory=set)
    changed_scram_credentials: set[ScramKey] = field(default_factory=set)
    changed_tokens: set[str] = field(default_factory=set)
    producer_ids_changed: bool = False
    missed_topics: frozenset[uuid.UUID] = frozenset()
    """In ZooKeeper mode, the topics that the controller omitted from a full metadata update. They are treated as deleted, but their files
    are kept as stray logs because the controller did not explicitly delete them.
    """
    unreadable_topics: frozenset[str] = frozenset()
    """In ZooKeeper mode, the topics whose znodes the controller cannot read. Their logs are not treated as stray logs."""

    @property
    def is_empty(self) -> bool:
        """Whether nothing changed."""
        return not (
            self.created_topics
            or self.deleted_topics
            or self.changed_partitions
            or self.changed_brokers
            or self.changed_controllers
            or self.changed_configs
            or self.changed_features
            or self.changed_quotas
            or self.changed_acls
            or self.changed_scram_credentials
            or self.changed_tokens
            or self.producer_ids_changed
        )
