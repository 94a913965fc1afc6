"""Cluster methods for accessing the ledger, which counts acknowledged, lost and duplicated records."""

from dataclasses import replace
from typing import TYPE_CHECKING

from kafkalab.analysis.ledger.statement import TopicLedger
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.queries.findings import ClientFindings
from kafkalab.cluster.query import query
from kafkalab.common.texts import translatable
from kafkalab.engine.server.applications.container_names import container_aliases

if TYPE_CHECKING:
    from kafkalab.analysis.why.chain import Chain
    from kafkalab.analysis.why.history import EventHistory
    from kafkalab.cluster.watchers.ledger import LedgerWatch
    from kafkalab.engine.telemetry.voice import Voice


class LedgerAccess(ClientFindings):
    """Mixin with the methods for querying the ledger, which counts lost and duplicated records."""

    _ledger: LedgerWatch
    _events: EventHistory
    _voice: Voice

    def flush_telemetry(self) -> None:
        """Block until all running nodes have reported their current state, captured requests and ledger data.

        Without this call, nodes report only periodically. Paused and unresponsive nodes are skipped.
        """
        super().flush_telemetry()
        self._ledger.settle()

    @query()
    def ledger(self, topic: str) -> TopicLedger:
        """Return a topic's delivery counts so far. These show how many records were acknowledged, lost, duplicated or reordered, and how
        many are in doubt. They also show how many records each group has refetched or skipped.

        :raises HostError: if there is no such topic.
        """
        from kafkalab.analysis.ledger.statement import ApplicationLedgers

        if not isinstance(topic, str):
            raise HostError(translatable("Topic {topic} does not exist.").format(topic=repr(topic)))
        self.flush_telemetry()
        counts = self._ledger.statement(topic)
        # A topic also counts as existing if producers or groups have used it. The list of known topics may be incomplete, because it comes
        # from the active controller and the cluster may have none.
        if not (counts.producers or counts.groups or self._ledger.knows(topic)):
            raise HostError(translatable("Topic {topic} does not exist.").format(topic=repr(topic)))
        return replace(counts, applications=ApplicationLedgers(counts.by_application, container_aliases(self._names_dir)))

    @query()
    def why(self, entry: LedgerEntry) -> "Chain":
        """Return the chain of events that led to a ledger entry, such as ``lab.ledger("orders").lost.entries[0]``.

        :raises HostError: if the argument is not a ledger entry.
        """
        from kafkalab.analysis.why.entries import trace_entry
        from kafkalab.analysis.why.tracer import Tracer

        if not isinstance(entry, LedgerEntry):
            raise HostError(
                translatable("{value} is not a ledger entry. Pass an item from an entries list, such as ledger.lost.entries.").format(
                    value=repr(entry)
                )
            )
        tracer = Tracer(self._events, self._voice)
        trace_entry(tracer, entry)
        return tracer.chain()

    @query(read_only=False)
    def clear_ledger(self) -> None:
        """Reset all counts to 0. If a record that was written before the reset is lost later, the loss is not counted."""
        self.flush_telemetry()
        self._ledger.clear()
