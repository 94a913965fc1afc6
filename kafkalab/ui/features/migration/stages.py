"""Describes the stages of a migration and their progress."""

from typing import Final, NamedTuple

from kafkalab.analysis.wording import words_of
from kafkalab.analysis.wording.migration import state_words, step_words
from kafkalab.cluster.migration_steps import is_final, is_handing_back, next_move
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.telemetry.migration import DriverState, MigrationDriverLevel, MigrationLevel, MigrationStep
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.timeline.rows import dots
from kafkalab.ui.model.timeline.voice import WindowVoice

_STAGE_UNDONE_BY: Final = {
    MigrationStep.REMOVE_CONTROLLERS: 0,
    MigrationStep.UNREGISTER_BROKER: 1,
    MigrationStep.HAND_BACK: 3,
    MigrationStep.REVERT_BROKER: 4,
}


class MigrationStage(NamedTuple):
    """A migration stage, shown as one row of the panel."""

    title: str
    sentence: str
    is_done: bool
    progress: str = ""


class MigrationOutline:
    """The state of the migration at the point in time that the UI is showing."""

    def __init__(self, cluster: ClusterModel, level: MigrationLevel) -> None:
        self.level = level
        self._cluster = cluster
        self._modes = level.modes
        self._say = WindowVoice(cluster.node_name)
        driver = cluster.migration.driver
        self._driver_id = -1 if driver is None else driver[0]
        self._driver: MigrationDriverLevel | None = None if driver is None else driver[1]
        self._next = next_move(level.modes)
        self.is_final = is_final(level.modes)
        self.is_copied = self.is_final or (bool(level.modes.controllers) and cluster.migration.is_copied)

    # --- what can be done ------------------------------------------------------------------------

    @property
    def why_not_forward(self) -> str:
        """The reason the migration cannot continue right now, or an empty string if it can."""
        return self._why_busy or (tr("The migration is complete.") if self._next is None else "")

    @property
    def why_not_back(self) -> str:
        """The reason the migration cannot be rolled back right now, or an empty string if it can."""
        if self.is_final:
            return tr("The migration has already been finalized. Metadata changes are no longer written to ZooKeeper.")
        return self._why_busy or ("" if self._modes.controllers else tr("The migration has not started."))

    @property
    def _why_busy(self) -> str:
        return tr("A step is in progress.") if self.level.is_busy else ""

    def would_finalize(self, until: str, *, one_step: bool) -> bool:
        """Whether running the migration command with these arguments would finalize the migration, which is irreversible."""
        if self._next is None or self.is_final or until != "end":
            return False
        return not one_step or self._next.step is MigrationStep.FINALIZE_CONTROLLER

    # --- words -----------------------------------------------------------------------------------

    @property
    def status(self) -> str:
        """Describe the current or next migration step."""
        level = self.level
        if level.is_busy:
            doing = "" if level.step is None else tr("Now: {step}").format(step=step_words(level.step, level.node_ids, self._say))
            return dots(doing, level.obstacle and tr("waiting because {reason}").format(reason=tr_message(level.obstacle)))
        if level.obstacle:
            return tr("Stopped: {reason}. Click one of the migration buttons to continue.").format(reason=tr_message(level.obstacle))
        if self._next is None:
            return tr("The migration is complete.")
        if self._next.step is MigrationStep.FINALIZE_CONTROLLER:
            return tr("Next: restart the controllers without the migration flag, and stop ZooKeeper")
        return tr("Next: {step}").format(step=step_words(self._next.step, self._next.node_ids, self._say))

    @property
    def headline(self) -> str:
        """Describe where the metadata is stored."""
        if self.is_final:
            return tr("Metadata is stored in KRaft")
        return tr("Metadata is stored in KRaft, with a copy in ZooKeeper") if self.is_copied else tr("Metadata is stored in ZooKeeper")

    @property
    def of_zookeeper(self) -> str:
        """Describe ZooKeeper's current role."""
        if self.is_final:
            return (
                tr("ZooKeeper no longer receives metadata updates.")
                if self._modes.ensemble
                else tr("ZooKeeper is stopped. Its files are still in the cluster's data directory.")
            )
        if not self.is_copied:
            return tr("Stores the metadata. One of the brokers acts as the controller.")
        if self._driver is None or self._driver.zookeeper_offset < 0:
            return tr("Stores a copy of the metadata, which may be missing the latest changes.")
        text = tr("Synchronized up to offset {offset} (latest: {latest}).")
        return text.format(offset=self._driver.zookeeper_offset, latest=self._driver.kraft_offset)

    @property
    def of_kraft(self) -> str:
        """Describe what the KRaft controllers are doing at this stage of the migration."""
        if self.is_final:
            return tr("Holds the metadata in __cluster_metadata.")
        if self._driver is None:
            return tr("The quorum has no leader.") if self._modes.controllers else tr("No controllers yet.")
        missing = tr("missing: {ids}").format(ids=", ".join(map(str, self._driver.awaited))) if self._driver.awaited else ""
        return dots(state_words(self._driver.state, self._driver_id, self._say), missing, self._driver.state.value)

    def brokers_in(self, *modes: MetadataMode) -> str:
        """Return text that lists the brokers running in any of the given modes."""
        ids = [str(node_id) for node_id, mode in sorted(self._modes.brokers.items()) if mode in modes]
        return tr("Brokers in this mode: {ids}").format(ids=", ".join(ids) or "–")

    @property
    def undone_stage(self) -> int | None:
        """The index of the stage that is being rolled back, or None if no rollback is in progress."""
        level = self.level
        return _STAGE_UNDONE_BY.get(level.step) if level.is_busy and level.step is not None else None

    @property
    def stages(self) -> list[MigrationStage]:
        """The migration stages, in order."""
        modes, copied = self._modes, self._cluster.migration.copied
        count = len(modes.brokers)
        flagged = sum(mode is not MetadataMode.ZOOKEEPER for mode in modes.brokers.values())
        converted = sum(mode is MetadataMode.KRAFT for mode in modes.brokers.values())
        writes_both = self._driver is not None and self._driver.state is DriverState.DUAL_WRITE

        def share(done: int) -> str:
            return tr("{done} of {count}").format(done=done, count=count) if done else ""

        return [
            MigrationStage(
                tr("Controllers join"),
                tr("KRaft controllers start with migration enabled and an empty log. They do not manage the cluster yet."),
                bool(modes.controllers),
                ", ".join(map(str, modes.controllers)),
            ),
            MigrationStage(
                tr("Brokers register"),
                tr("Each broker restarts with migration enabled. It stays in ZooKeeper mode and also sends heartbeats to the controllers."),
                flagged == count,
                share(flagged),
            ),
            MigrationStage(
                tr("The metadata is copied"),
                tr(
                    "The active KRaft controller takes over the /controller znode and copies the metadata from ZooKeeper to the metadata "
                    "log in a single transaction."
                ),
                self.is_copied,
                dots(*words_of(copied, self._say).details) if copied is not None and self.is_copied else "",
            ),
            MigrationStage(
                tr("Dual-write mode"),
                tr("Each change is committed in KRaft, then written to ZooKeeper and pushed to brokers in ZooKeeper mode."),
                self.is_final or (self.is_copied and not is_handing_back(modes) and (writes_both or converted > 0)),
            ),
            MigrationStage(
                tr("Brokers restart in KRaft mode"),
                tr(
                    "Brokers restart one at a time and keep their logs. Each restart waits until all partitions are in sync. You "
                    "can still roll back."
                ),
                converted == count,
                share(converted),
            ),
            MigrationStage(
                tr("Stop ZooKeeper"),
                tr("The controllers restart with migration disabled, and ZooKeeper stops. This step cannot be rolled back."),
                not modes.ensemble,
            ),
        ]
