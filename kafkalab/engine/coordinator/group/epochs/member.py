"""A member of a consumer group or of a streams group."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Final

from kafkalab.engine.coordinator.group.epochs.states import MemberState
from kafkalab.engine.protocol.record_parts import RecordValue

LEFT: Final = -1
"""The member epoch that a member sends to leave the group."""
STATIC_LEFT: Final = -2
"""The epoch that a static member sends to leave the group temporarily. The member keeps its partitions until its session expires."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EpochMember(ABC):
    """The base class for members of consumer, share and streams groups. Instances are immutable."""

    member_id: str
    instance_id: str | None = None
    rack_id: str | None = None
    client_id: str = ""
    client_host: str = ""
    rebalance_timeout_ms: int = -1
    epoch: int = 0
    previous_epoch: int = -1
    state: MemberState = MemberState.STABLE

    @property
    def name(self) -> str:
        """The member's display name: its instance id if set, otherwise its member id."""
        return self.instance_id or self.member_id

    def has_reached(self, assignment_epoch: int) -> bool:
        """Whether the member is fully reconciled with the target assignment."""
        return self.state is MemberState.STABLE and self.epoch == assignment_epoch

    @property
    def is_classic(self) -> bool:
        """Whether the member uses the classic protocol."""
        return False

    @abstractmethod
    def metadata_record(self) -> RecordValue: ...

    @abstractmethod
    def assignment_record(self) -> RecordValue: ...
