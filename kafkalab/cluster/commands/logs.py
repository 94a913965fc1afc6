"""Commands that roll and clean logs on demand."""

from typing import TYPE_CHECKING, Final

from kafkalab.cluster.command import ArgumentTexts, NodeId, command
from kafkalab.cluster.commands.wire import TOPIC
from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.cluster.nodes.log_access import LogAccess

CLEANING_TIMEOUT_S: Final = 120.0


def _logs(call: ArgumentTexts) -> str:
    name = call["topic"] if call["partition"] is None else f"{call['topic']}-{call['partition']}"
    return name if call["node"] is None else translatable("{name} on {node}").format(name=name, node=call["node"])


class LogCommands:
    """Commands that roll and clean partition logs. By default, they apply to all of the topic's replicas on running brokers.

    Replicas that have nothing to roll or clean are skipped. If every replica is skipped, the command fails and explains why.
    """

    _logs: LogAccess

    @command(
        lambda call: translatable("Roll the log for {name}").format(name=_logs(call)),
        title="Roll now",
        tip="Closes the active segment and starts a new one. Only closed segments are compacted.",
        menu=TOPIC,
    )
    def roll_log(self, topic: str, partition: int | None = None, *, node: NodeId | None = None) -> None:
        """Close the active segment and start a new one, without waiting for ``segment.ms`` or ``segment.bytes``."""
        self._logs.roll(topic, partition, node)

    @command(
        lambda call: translatable("Clean the log for {name}").format(name=_logs(call)),
        title="Clean now",
        tip="Runs compaction and retention now, regardless of the dirty ratio. The topic's retention configs still apply.",
        menu=TOPIC,
    )
    def clean_log(
        self, topic: str, partition: int | None = None, *, node: NodeId | None = None, timeout: float = CLEANING_TIMEOUT_S
    ) -> int:
        """Apply the topic's ``cleanup.policy`` now, and return the number of records removed by compaction.

        This bypasses only ``min.cleanable.dirty.ratio`` and the brokers' check intervals. Compaction still skips the active segment, open
        transactions and uncommitted records. It also still respects ``min.compaction.lag.ms``, and keeps tombstones for
        ``delete.retention.ms``.
        """
        return self._logs.clean(topic, partition, node, timeout)
