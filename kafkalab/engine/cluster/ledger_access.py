"""A cluster's methods for its ledger."""

from __future__ import annotations

from typing import TYPE_CHECKING

from kafkalab.engine.cluster.client_findings import ClientFindings
from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.telemetry.ledger import LedgerEntry

if TYPE_CHECKING:
    from kafkalab.engine.cluster.ledger_watch import LedgerWatch
    from kafkalab.engine.ledger.statement import TopicLedger
    from kafkalab.engine.telemetry.wording.voice import Voice
    from kafkalab.engine.why.chain import Chain
    from kafkalab.engine.why.history import EventHistory


class LedgerAccess(ClientFindings):
    """A part of the cluster host."""

    _ledger: LedgerWatch
    _events: EventHistory
    _voice: Voice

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

    def why(self, entry: LedgerEntry) -> Chain:
        """The recorded facts that led to an entry of the ledger, such as ``lab.ledger("orders").lost.entries[0]``.

        :raises HostError: for anything but an entry.
        """
        from kafkalab.engine.why.entries import trace_entry
        from kafkalab.engine.why.tracer import Tracer

        if not isinstance(entry, LedgerEntry):
            raise HostError(translatable("{value} is no entry of the ledger. Each count has them as entries.").format(value=repr(entry)))
        tracer = Tracer(self._events, self._voice)
        trace_entry(tracer, entry)
        return tracer.chain()

    def clear_ledger(self) -> None:
        """Set all counts to 0. What was written before is not counted when it is lost later."""
        self.flush_telemetry()
        self._ledger.clear()
