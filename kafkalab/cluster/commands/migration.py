"""The commands that migrate a cluster from ZooKeeper to KRaft, and back."""

from typing import TYPE_CHECKING, Annotated, Final

from kafkalab.cluster.command import ArgumentTexts, command
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.cluster.migration import ClusterMigration

MigrationGoal = Annotated[str, ("controllers", "dual_write", "brokers", "end")]
"""The phase at which a migration stops."""
STEP_TIMEOUT_S: Final = 120.0


def _describe_migrate(call: ArgumentTexts) -> str:
    if call["one_step"]:
        return translatable("Run the next migration step")
    if call["until"] == "end":
        return translatable("Migrate to KRaft")
    return translatable("Run the KRaft migration up to the {goal} phase").format(goal=call["until"])


class MigrationCommands:
    """Commands that run or roll back a migration to KRaft.

    Both commands resume from the current phase, even if the cluster was killed. They first start any stopped brokers and controllers.
    """

    _migration: ClusterMigration | None = None

    @command(
        _describe_migrate,
        title="Migrate to KRaft",
        tip="Moves the metadata from ZooKeeper to KRaft controllers while clients keep running. Each broker restarts twice.",
    )
    def migrate_to_kraft(self, until: MigrationGoal = "end", *, one_step: bool = False, timeout: float = STEP_TIMEOUT_S) -> None:
        """Migrate from ZooKeeper to KRaft (KIP-866), restarting one node at a time.

        :param until: the phase to stop at: ``controllers`` (the controllers have joined), ``dual_write`` (the metadata is copied),
            ``brokers`` (all brokers run in KRaft mode) or ``end`` (ZooKeeper is stopped). Every phase except ``end`` can be rolled back.
        :param one_step: return after the next step, such as the restart of one broker.
        :param timeout: the timeout for each step.
        """
        self._require_migration().migrate(until, one_step=one_step, timeout=timeout)

    @command(
        "Roll back the migration",
        tip="Returns the cluster to ZooKeeper mode and deletes the KRaft controllers. Metadata changes made during the migration are kept.",
    )
    def roll_back_migration(self, *, one_step: bool = False, timeout: float = STEP_TIMEOUT_S) -> None:
        """Return a migrating cluster to ZooKeeper mode, and delete the KRaft controllers and their files.

        :param one_step: return after the next step.
        :param timeout: the timeout for each step.
        """
        self._require_migration().roll_back(one_step=one_step, timeout=timeout)

    def _require_migration(self) -> ClusterMigration:
        if self._migration is None:
            raise HostError(
                translatable(
                    "This cluster already runs in KRaft mode. To try a migration, start a cluster in ZooKeeper mode (--zookeeper 3)."
                )
            )
        return self._migration
