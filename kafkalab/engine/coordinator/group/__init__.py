"""The group coordinator: manages group members, assignments and committed offsets. Start at service.py.

Each broker has one :class:`GroupCoordinator`. The UI draws its state diagram from the table in ``states.py``.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit, PartitionOffset
from kafkalab.engine.coordinator.group.states import VALID_PREVIOUS, GroupState

if TYPE_CHECKING:
    from kafkalab.engine.coordinator.group.service import GroupCoordinator

__all__ = [
    "VALID_PREVIOUS",
    "Caller",
    "GroupCoordinator",
    "GroupState",
    "OffsetCommit",
    "PartitionOffset",
    "Respond",
]


if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        # The app needs only this package's tables and decoders. Importing the whole coordinator would freeze it for a moment.
        if name != "GroupCoordinator":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from kafkalab.engine.coordinator.group.service import GroupCoordinator

        return GroupCoordinator
