"""A combined view of a shard's groups, for requests and tasks that apply to every group type."""

from collections.abc import Iterator
from itertools import chain
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.epochs.groups import EpochGroups
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit
from kafkalab.engine.coordinator.group.rebalance import ClassicGroups
from kafkalab.engine.coordinator.group.share.group import ShareGroup
from kafkalab.engine.coordinator.group.streams.group import StreamsGroup
from kafkalab.engine.coordinator.result import CoordinatorRecord
from kafkalab.engine.protocol.offsets_topic import GroupMetadataKey

GROUP_ID_NOT_FOUND_FROM: Final = 9
"""The first OffsetCommit version that supports GROUP_ID_NOT_FOUND. Older versions return ILLEGAL_GENERATION instead."""

GroupWithEpochs = ConsumerGroup | ShareGroup | StreamsGroup
Group = ClassicGroup | GroupWithEpochs


class AllGroups:
    """All groups in a shard, including both classic and epoch-based (consumer, share and streams) groups. Group ids are unique across all
    group types.
    """

    def __init__(self, classic: ClassicGroups, *others: EpochGroups[Any, Any]) -> None:
        self._classic = classic
        self.with_epochs: Final = others
        for home in others:
            # This lookup searches all group managers, including the one that calls it. That is harmless, because a manager calls it only
            # after failing to find the id among its own groups.
            home.is_other_type = lambda group_id: self._find_epoch_group(group_id) is not None

    def __iter__(self) -> Iterator[Group]:
        return chain(self._classic.by_id.values(), *(home.by_id.values() for home in self.with_epochs))

    def get(self, group_id: str) -> Group | None:
        """Return the group, or None if it does not exist."""
        return self._classic.by_id.get(group_id) or self._find_epoch_group(group_id)

    def _find_epoch_group(self, group_id: str) -> GroupWithEpochs | None:
        for home in self.with_epochs:
            group: GroupWithEpochs | None = home.by_id.get(group_id)
            if group is not None:
                return group
        return None

    def _manager_of(self, group: GroupWithEpochs) -> EpochGroups[Any, Any]:
        return next(home for home in self.with_epochs if isinstance(group, home.kind))

    def ensure_exists(self, group_id: str) -> None:
        """Create an empty classic group if the group does not exist. This is needed because a consumer can commit offsets without joining a
        group.
        """
        if self.get(group_id) is None:
            self._classic.get_or_create(group_id)

    def remove_exited_member(self, group_id: str, member_id: str) -> int | None:
        """Make a member leave as it would have if its client had been closed. Return its session timeout, or None if nothing changed."""
        cause = translatable("KafkaLab removed the member because its process had exited")
        group = self.get(group_id)
        if isinstance(group, ClassicGroup):
            return self._classic.remove_exited(group, member_id, cause)
        return None if group is None else self._manager_of(group).remove_exited(group, member_id, cause)

    # --- deletion ------------------------------------------------------------------------------

    def take_out(self, group: Group) -> list[CoordinatorRecord]:
        """Remove an empty group from memory, and return the tombstones that delete it from the log."""
        if not isinstance(group, ClassicGroup):
            del self._manager_of(group).by_id[group.group_id]
            return [(key, None) for key in group.tombstone_keys()]
        self._classic.take_out(group.group_id)
        return [(GroupMetadataKey(group.group_id), None)]

    def put_back(self, group: Group) -> None:
        """Restore a group removed by :meth:`take_out`. Called if its tombstones could not be written."""
        if not isinstance(group, ClassicGroup):
            self._manager_of(group).by_id.setdefault(group.group_id, group)
        else:
            self._classic.put_back(group)

    def report_deletion(self, group: Group, cause: str) -> None:
        """Report a group's deletion once its tombstones are committed."""
        if not isinstance(group, ClassicGroup):
            self._manager_of(group).telemetry.deleted(group, cause)
        else:
            self._classic.telemetry.group_deleted(group, cause)

    # --- offsets -------------------------------------------------------------------------------

    def validate_commit(self, commit: OffsetCommit) -> None:
        """Check that a member may commit these offsets. In a classic group, a commit also extends the member's session.

        :raises ApiError: if the commit is not allowed.
        """
        classic = self._classic.by_id.get(commit.group_id)
        if classic is not None:
            if commit.is_transactional:
                classic.validate_offset_commit(commit.member_id, commit.group_instance_id, commit.generation, True)
                return
            classic.validate_offset_commit(commit.member_id, commit.group_instance_id, commit.generation)
            self._classic.keep_session(classic, commit.member_id)
            return
        group = self._find_epoch_group(commit.group_id)
        if group is not None:
            group.validate_offset_commit(commit)
        elif commit.generation >= 0:
            is_known_error = commit.version >= GROUP_ID_NOT_FOUND_FROM or commit.is_transactional
            raise ApiError(Errors.GROUP_ID_NOT_FOUND if is_known_error else Errors.ILLEGAL_GENERATION)

    def validate_fetch(self, group_id: str, member_id: str | None, epoch: int) -> None:
        """Validate the member epoch in an offset fetch for a consumer group or streams group.

        :raises ApiError: if the epoch is not current.
        """
        group = self._find_epoch_group(group_id)
        if group is not None:
            group.validate_offset_fetch(member_id, epoch)
