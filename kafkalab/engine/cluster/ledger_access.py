"""A cluster's methods for its ledger."""

from __future__ import annotations

from typing import TYPE_CHECKING

from kafkalab.engine.cluster.client_findings import ClientFindings
from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.engine.cluster.ledger_watch import LedgerWatch
    from kafkalab.engine.ledger.statement import TopicLedger


class LedgerAccess(ClientFindings):
    """A part of the cluster host."""

    _ledger: LedgerWatch

    def flush_telemetry(self) -> None:
        """Return when the running nodes have reported their levels, their captured requests and what they have for the ledger.

        They otherwise do so in intervals. A paused node is not waited for.
        """
        super().flush_telemetry()
        self._ledger.settle()

    def ledger(self, topic: str) -> TopicLedger:
        """What has become of a topic's records until now: how many were acknowledged, lost, duplicated, reordered or are in doubt,
        and how many each group has fetched again or skipped.

        :raises HostError: when there is no such topic.
        """
        if not isinstance(topic, str):
            raise HostError(translatable("There is no topic {topic}.").format(topic=repr(topic)))
        self.flush_telemetry()
        counts = self._ledger.statement(topic)
        # Without an active controller there are no levels of topics.
        if not (counts.producers or counts.groups or self._ledger.knows(topic)):
            raise HostError(translatable("There is no topic {topic}.").format(topic=repr(topic)))
        return counts

    def clear_ledger(self) -> None:
        """Set all counts to 0. What was written before is not counted when it is lost later."""
        self.flush_telemetry()
        self._ledger.clear()
