"""Tracks the progress of a ZooKeeper to KRaft migration, and adds its timeline rows."""

from typing import Final

from kafkalab.engine.telemetry.migration import (
    DriverState,
    MetadataCopied,
    MigrationDriverKey,
    MigrationDriverLevel,
    MigrationKey,
    MigrationLevel,
    MigrationStateChanged,
    MigrationStep,
    MigrationStepBegan,
)
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows

_TIMELINE_STATES: Final = (DriverState.WAIT_FOR_BROKERS, DriverState.BECOME_CONTROLLER, DriverState.DUAL_WRITE, DriverState.HANDED_BACK)
"""The states of the migration driver that appear in the timeline. The other states last only milliseconds, so they are just logged."""


class MigrationProgress:
    """The migration state, as reported by :class:`ClusterHost` and the controllers."""

    def __init__(self, timeline: TimelineRows) -> None:
        self.level: MigrationLevel | None = None
        """The migration status, or None if the cluster was not started with ZooKeeper."""
        self.copied: MetadataCopied | None = None
        """The event that was emitted when the metadata was copied to KRaft. None if the metadata has not been copied yet, or was copied
        before the cluster was last started.
        """
        self.is_copied = False
        """Whether the metadata has been copied to KRaft, as last reported by a migration driver. The value is kept across quorum
        elections.
        """
        self._drivers: dict[int, MigrationDriverLevel] = {}
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {
            MigrationStepBegan: self._step_began,
            MigrationStateChanged: self._state_changed,
            MetadataCopied: self._metadata_copied,
        }

    @property
    def driver(self) -> tuple[int, MigrationDriverLevel] | None:
        """The id of the controller that runs the active migration driver, and the driver's reported state."""
        return max(self._drivers.items(), key=lambda item: item[1].epoch, default=None)

    def apply_levels(self, kinds: LevelChanges, change: ChangeSet) -> None:
        """Apply migration state updates."""
        for key, driver in kinds.of(MigrationDriverKey):
            if driver is None:
                self._drivers.pop(key.node_id, None)
            else:
                self._drivers[key.node_id] = driver
                self.is_copied = driver.is_copied and driver.state is not DriverState.HANDED_BACK
            change.parts.add(Part.MIGRATION)
        for _, level in kinds.of(MigrationKey):
            self.level = level
            change.parts.add(Part.MIGRATION)

    def _step_began(self, event: MigrationStepBegan) -> None:
        if event.step is MigrationStep.REMOVE_CONTROLLERS:
            self.copied = None
        self._timeline.tell(event, "→", Tone.ACCENT, Link.cluster())

    def _state_changed(self, event: MigrationStateChanged) -> None:
        if event.state in _TIMELINE_STATES:
            self._timeline.tell(event, "●", Tone.ACCENT, Link.node(event.node_id))

    def _metadata_copied(self, event: MetadataCopied) -> None:
        self.copied = event
        self._timeline.tell(event, "✓", Tone.OK, Link.node(event.node_id))
