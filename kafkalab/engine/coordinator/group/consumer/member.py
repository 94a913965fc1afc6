"""A member of a consumer group."""

import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from types import MappingProxyType
from typing import Final

from kafkalab.engine.coordinator.group.consumer.partitions import NOTHING_OWNED, Owned, owned_from_record, owned_to_record
from kafkalab.engine.coordinator.group.epochs.member import LEFT, EpochMember
from kafkalab.engine.coordinator.group.epochs.states import MemberState
from kafkalab.engine.protocol.offsets_topic import (
    ClassicMemberMetadata,
    ConsumerGroupCurrentMemberAssignmentValue,
    ConsumerGroupMemberMetadataValue,
)

_NO_EPOCHS: Final[Mapping[int, int]] = MappingProxyType({})


@dataclass(frozen=True, slots=True, kw_only=True)
class ConsumerMember(EpochMember):
    """An immutable consumer group member, with its metadata, epoch and partitions."""

    topic_names: frozenset[str] = frozenset()
    topic_regex: str = ""
    """The subscribed regular expression, or an empty string if the member subscribes only by topic name."""
    server_assignor: str | None = None
    classic: ClassicMemberMetadata | None = None
    """Set if the member uses the classic protocol."""

    assigned: Owned = field(default_factory=lambda: NOTHING_OWNED)
    revoking: Owned = field(default_factory=lambda: NOTHING_OWNED)
    """Partitions that the member has been told to revoke and may still own."""

    @property
    def is_classic(self) -> bool:
        return self.classic is not None

    def assignment_epoch(self, topic_id: uuid.UUID, partition: int) -> int | None:
        """The member epoch in which a partition was assigned; None if the member does not own it."""
        epoch = self.assigned.get(topic_id, _NO_EPOCHS).get(partition)
        return self.revoking.get(topic_id, _NO_EPOCHS).get(partition) if epoch is None else epoch

    # --- records -------------------------------------------------------------------------------

    def with_metadata(self, value: ConsumerGroupMemberMetadataValue) -> ConsumerMember:
        """Return a copy of the member, updated from a member metadata record."""
        return replace(
            self,
            instance_id=value.instance_id,
            rack_id=value.rack_id,
            client_id=value.client_id,
            client_host=value.client_host,
            rebalance_timeout_ms=value.rebalance_timeout_ms,
            topic_names=frozenset(value.subscribed_topic_names),
            topic_regex=value.subscribed_topic_regex or "",
            server_assignor=value.server_assignor,
            classic=value.classic_member_metadata,
        )

    def with_assignment(self, value: ConsumerGroupCurrentMemberAssignmentValue | None) -> ConsumerMember:
        """Return a copy of the member with the epoch and partitions from an assignment record. If ``value`` is None, the epoch and
        partitions are reset.
        """
        if value is None:
            return replace(self, epoch=LEFT, previous_epoch=LEFT, assigned=NOTHING_OWNED, revoking=NOTHING_OWNED)
        return replace(
            self,
            epoch=value.member_epoch,
            previous_epoch=value.previous_member_epoch,
            state=MemberState.of(value.state),
            assigned=owned_from_record(value.assigned_partitions, value.member_epoch),
            revoking=owned_from_record(value.partitions_pending_revocation, value.member_epoch),
        )

    def metadata_record(self) -> ConsumerGroupMemberMetadataValue:
        """Build the member's metadata record."""
        return ConsumerGroupMemberMetadataValue(
            instance_id=self.instance_id,
            rack_id=self.rack_id,
            client_id=self.client_id,
            client_host=self.client_host,
            subscribed_topic_names=tuple(sorted(self.topic_names)),
            subscribed_topic_regex=self.topic_regex,
            rebalance_timeout_ms=self.rebalance_timeout_ms,
            server_assignor=self.server_assignor,
            classic_member_metadata=self.classic,
        )

    def assignment_record(self) -> ConsumerGroupCurrentMemberAssignmentValue:
        """Build the current assignment record, which stores the member's epoch and partitions."""
        return ConsumerGroupCurrentMemberAssignmentValue(
            member_epoch=self.epoch,
            previous_member_epoch=self.previous_epoch,
            state=self.state,
            assigned_partitions=owned_to_record(self.assigned),
            partitions_pending_revocation=owned_to_record(self.revoking),
        )
