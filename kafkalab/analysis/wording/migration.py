"""Messages for a migration from ZooKeeper to KRaft."""

from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.migration import DriverState, MetadataCopied, MigrationStateChanged, MigrationStep, MigrationStepBegan
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

STEP_TEXTS: Final = {
    MigrationStep.ADD_CONTROLLERS: translatable("start the KRaft controllers"),
    MigrationStep.REGISTER_BROKER: translatable("restart broker {ids} with migration enabled"),
    MigrationStep.CONVERT_BROKER: translatable("restart broker {ids} in KRaft mode"),
    MigrationStep.FINALIZE_CONTROLLER: translatable("restart controller {ids} with migration disabled"),
    MigrationStep.STOP_ZOOKEEPER: translatable("stop ZooKeeper"),
    MigrationStep.REVERT_BROKER: translatable("restart broker {ids} in ZooKeeper mode"),
    MigrationStep.HAND_BACK: translatable("hand the metadata back to ZooKeeper"),
    MigrationStep.UNREGISTER_BROKER: translatable("restart broker {ids} with migration disabled"),
    MigrationStep.REMOVE_CONTROLLERS: translatable("remove the KRaft controllers"),
}
STATE_TEXTS: Final = {
    DriverState.INACTIVE: translatable("is not the quorum leader"),
    DriverState.WAIT_FOR_CONTROLLER_QUORUM: translatable("is waiting for all controllers to enable migration"),
    DriverState.WAIT_FOR_BROKERS: translatable("is waiting for all brokers to register"),
    DriverState.BECOME_CONTROLLER: translatable("is claiming /controller in ZooKeeper"),
    DriverState.ZK_MIGRATION: translatable("is copying the metadata from ZooKeeper"),
    DriverState.SYNC_KRAFT_TO_ZK: translatable("is syncing the metadata to ZooKeeper"),
    DriverState.KRAFT_CONTROLLER_TO_BROKER_COMM: translatable("is sending the full metadata to brokers in ZooKeeper mode"),
    DriverState.DUAL_WRITE: translatable("writes each change to its log, then to ZooKeeper"),
    DriverState.HANDED_BACK: translatable("has handed the metadata back to ZooKeeper"),
}


def step_words(step: MigrationStep, node_ids: tuple[int, ...], say: Voice) -> str:
    """Describe a migration step in the imperative mood."""
    return say.tr(STEP_TEXTS[step]).format(ids=say.names([str(node_id) for node_id in node_ids]))


def state_words(state: DriverState, node_id: int, say: Voice) -> str:
    """Describe the state of a controller's migration driver."""
    return say.tr("{controller} {activity}").format(controller=say.node(node_id), activity=say.tr(STATE_TEXTS[state]))


def _step_started(event: MigrationStepBegan, say: Voice) -> Words:
    return Words(say.tr("migration: {step}").format(step=step_words(event.step, event.node_ids, say)))


def _state_changed(event: MigrationStateChanged, say: Voice) -> Words:
    return Words(state_words(event.state, event.node_id, say), event.state.value)


def _copied(event: MetadataCopied, say: Voice) -> Words:
    return Words(
        say.tr("the metadata was copied from ZooKeeper"),
        say.trn("{n} topic", "{n} topics", event.topics),
        say.trn("{n} partition", "{n} partitions", event.partitions),
        say.trn("{n} record", "{n} records", event.records),
        say.span(event.took_ms),
    )


WORDINGS: Final[Wordings] = {
    MigrationStepBegan: Wording(_step_started),
    MigrationStateChanged: Wording(_state_changed),
    MetadataCopied: Wording(_copied),
}
