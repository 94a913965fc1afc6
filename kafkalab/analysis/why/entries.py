"""Traces the causes of a ledger entry, such as lost or duplicated records.

The meaning of an entry's ``step`` and ``other`` fields depends on the kind of entry. See ``LedgerEntry`` for details.
"""

from dataclasses import replace
from math import inf
from typing import Final

from kafkalab.analysis.requests.sent_records import ProduceMark
from kafkalab.analysis.telemetry.ledger import LedgerEntry, LedgerStep
from kafkalab.analysis.why.chain import ChainStep, ClusterResource
from kafkalab.analysis.why.errors import trace_removal
from kafkalab.analysis.why.faults import CLIENTS, absences, link_faults
from kafkalab.analysis.why.tracer import SAME_COMMIT_TOLERANCE_MS, Tracer
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.identity import is_default_client_id
from kafkalab.engine.telemetry.rules import Effect, RuleHit
from kafkalab.engine.telemetry.voice import Voice

_WITHOUT_RESPONSE: Final = frozenset({Effect.DROP_REQUEST, Effect.DROP_RESPONSE, Effect.CLOSE, Effect.DELAY, Effect.HOLD})


def trace_entry(tracer: Tracer, entry: LedgerEntry) -> None:
    """Add the broker actions that led to a ledger entry to the chain of causes. Also add the events that triggered those actions."""
    facts = _EntryChainBuilder(tracer, entry)
    {
        "lost": facts.lost,
        "duplicated": facts.duplicated,
        "reordered": facts.reordered,
        "in_doubt": facts.in_doubt,
        "fetched_again": facts.fetched_again,
        "skipped": facts.skipped,
    }[entry.kind]()


def offsets_words(entry: LedgerEntry, say: Voice) -> str:
    """Format a ledger entry's offsets as an inclusive range, such as ``8–12``."""
    return "–".join(map(say.number, dict.fromkeys((entry.start_offset, entry.end_offset - 1))))


def _client_name(step: LedgerStep) -> str:
    """Return the client id if it was set explicitly, or the application name otherwise."""
    return step.application if step.application and is_default_client_id(step.client_id) else step.client_id


class _EntryChainBuilder:
    """Builds the causal chain for one ledger entry. There is one method for each kind of entry."""

    def __init__(self, tracer: Tracer, entry: LedgerEntry) -> None:
        self._tracer, self._history, self._say, self._entry = tracer, tracer.history, tracer.say, entry
        self._client = _client_name(entry.step) or tracer.say.tr("a client")
        self._node = tracer.say.node(entry.step.node_id)
        self._last_ms = max(entry.last_ms, entry.step.at_ms)

    def _add_entry_step(
        self,
        headline: str,
        *details: str,
        step: LedgerStep | None = None,
        reason: str = "",
        remedy: str = "",
        request: ProduceMark | None = None,
    ) -> None:
        """Add the step that describes the ledger entry itself, including its offset range."""
        entry = self._entry
        place = f"{entry.topic}-{entry.partition} @ {offsets_words(entry, self._say)}"
        offsets = range(entry.start_offset, entry.end_offset)
        self._add(step or entry.step, headline, place, *details, offsets=offsets, reason=reason, remedy=remedy, request=request)

    def _add_related_step(self, headline: str, *details: str) -> None:
        entry = self._entry
        if entry.other.at_ms >= 0:
            place = f"{entry.topic}-{entry.partition} @ {self._say.number(entry.other.offset)}"
            self._add(entry.other, headline, place, *details, offsets=range(entry.other.offset, entry.other.offset + 1))

    def _add(
        self,
        step: LedgerStep,
        headline: str,
        *details: str,
        offsets: range,
        reason: str = "",
        remedy: str = "",
        request: ProduceMark | None = None,
    ) -> None:
        thing = ClusterResource(step.node_id, self._entry.topic, self._entry.partition, offsets=offsets)
        details = tuple(filter(None, (*details, reason, remedy)))
        self._tracer.add(ChainStep(step.at_ms, headline, details, thing, reason=reason, request=request))

    def _last_step(self) -> LedgerStep:
        """Return the ledger entry's ``step``. If necessary, its timestamp is increased so that it sorts after all the steps that led to
        it.
        """
        own = self._entry.step
        return own._replace(at_ms=max([own.at_ms, *(step.at_ms for step in self._tracer.chain().steps)]))

    def _request(self, step: LedgerStep) -> ProduceMark:
        entry = self._entry
        return ProduceMark(step.at_ms, step.node_id, entry.client_id, entry.topic, entry.partition, step.offset, entry.step.application)

    # --- producers ---------------------------------------------------------------------------------

    def lost(self) -> None:
        tracer, history, say, entry = self._tracer, self._history, self._say, self._entry
        old, new = entry.step, entry.other
        if new.node_id != old.node_id:
            span = old.at_ms, self._last_ms
            faults = [*link_faults(history, old.node_id, [new.node_id], *span), *absences(history, new.node_id, *span)]
            tracer.trace(*faults)
            # The fault that blocked replication must be listed before the write. Some of the lost records may have been written just before
            # that fault, so move the write's timestamp forward if necessary.
            old = old._replace(at_ms=max(old.at_ms, min((fault.at_ms for fault in faults), default=old.at_ms)))
        headline = say.trn(
            "{node} acknowledged {n} record from {client} with acks={acks}",
            "{node} acknowledged {n} records from {client} with acks={acks}",
            entry.records,
            node=self._node,
            client=self._client,
            acks="all" if entry.acks < 0 else entry.acks,
        )
        self._add_entry_step(headline, say.tr("epoch {epoch}").format(epoch=old.leader_epoch), step=old)
        if entry.cause == "not_on_disk":
            self._trace_restart()
        elections = [
            change
            for change in tracer.changes(entry.topic, entry.partition, new.at_ms + SAME_COMMIT_TOLERANCE_MS)
            if old.leader_epoch < change.new_leader_epoch <= new.leader_epoch and change.old_leader != change.new_leader
        ]
        if not tracer.trace(*reversed(elections)) and new.node_id != old.node_id:
            tracer.missing(new.at_ms, say.tr("The election of {node} was not recorded.").format(node=say.node(new.node_id)))
        # Make sure that this step sorts after the election. Its own timestamp can be earlier, because the broker may apply the result
        # before the controller records the election event.
        began = new._replace(at_ms=max([new.at_ms, *(election.at_ms for election in elections)]))
        text = say.tr("{node} became the leader but was missing the records from offset {offset} onward")
        self._add(began, text.format(node=say.node(new.node_id), offset=say.number(new.offset)), offsets=range(new.offset, new.offset + 1))
        if new.node_id != old.node_id:
            self._trace_truncation(max(began.at_ms, self._last_ms))

    def _trace_restart(self) -> None:
        entry, history = self._entry, self._history
        node_id, span = entry.step.node_id, (entry.step.at_ms, entry.other.at_ms)
        if not self._tracer.trace(*history.find(ev.NodeStarted, *span, lambda event: event.node_id == node_id)[:1]):
            self._tracer.missing(span[1], self._say.tr("No restart of {node} was recorded.").format(node=self._node))
        self._tracer.tell(*history.find(ev.LogRecovered, *span, self._matches_replica)[:1])

    def _matches_replica(self, event: ev.LogRecovered | ev.LogTruncated) -> bool:
        entry = self._entry
        return (event.node_id, event.topic, event.partition) == (entry.step.node_id, entry.topic, entry.partition)

    def _trace_truncation(self, known_ms: float) -> None:
        entry, history = self._entry, self._history
        cuts = history.find(
            ev.LogTruncated, self._last_ms, inf, lambda event: self._matches_replica(event) and event.to_offset < entry.end_offset
        )
        if not cuts:
            text = self._say.tr("{node} has not yet reported that it truncated these records.")
            self._tracer.missing(known_ms, text.format(node=self._node))
            return
        span, pair = (self._last_ms, cuts[0].at_ms), {entry.step.node_id, entry.other.node_id}
        self._tracer.tell(
            *history.find(ev.LinkHealed, *span, lambda event: {event.source, event.target} == pair)[-1:],
            *history.find(ev.NodeStarted, *span, lambda event: event.node_id == entry.step.node_id)[-1:],
            *history.find(ev.NodeResumed, *span, lambda event: event.node_id == entry.step.node_id)[-1:],
            cuts[0],
        )

    def duplicated(self) -> None:
        say, entry = self._say, self._entry
        self._add_related_step(say.tr("{node} appended the first copy").format(node=say.node(entry.other.node_id)))
        self._trace_failure(entry.other)
        self._retry()

    def reordered(self) -> None:
        say, entry = self._say, self._entry
        self._trace_failure(entry.other._replace(at_ms=entry.failed_ms, offset=-1))
        self._add_related_step(say.tr("{node} appended a later batch first").format(node=say.node(entry.other.node_id)))
        self._retry()

    def in_doubt(self) -> None:
        say, entry = self._say, self._entry
        headline = say.trn(
            "{node} appended {n} record from {client}",
            "{node} appended {n} records from {client}",
            entry.records,
            node=self._node,
            client=self._client,
        )
        self._add_entry_step(
            headline, reason=say.tr("with acks=0 the producer does not wait for a response") if entry.cause == "acks_0" else ""
        )
        if entry.cause != "acks_0":
            self._trace_failure(entry.step)

    def _retry(self) -> None:
        say, entry = self._say, self._entry
        headline = say.trn(
            "{client} sent {n} record again, and {node} appended it",
            "{client} sent {n} records again, and {node} appended them",
            entry.records,
            client=self._client,
            node=self._node,
        )
        reason = "" if entry.is_idempotent else say.tr("the producer is not idempotent")
        # Force this step to sort last. Otherwise, a quick retry could appear before the failure that caused it, because the failed response
        # and the append are timestamped separately.
        self._add_entry_step(headline, step=self._last_step(), reason=reason, request=self._request(entry.step))

    def _trace_failure(self, attempt: LedgerStep) -> None:
        """Explain why a produce attempt did not get a successful response, and add the causes to the causal chain."""
        tracer, history, say, entry = self._tracer, self._history, self._say, self._entry
        failed_ms = max(entry.failed_ms, attempt.at_ms)
        span = attempt.at_ms, failed_ms

        def is_cause(hit: RuleHit) -> bool:
            fits = hit.applied.detail == entry.error if entry.error else hit.applied.effect in _WITHOUT_RESPONSE
            is_same_client = (hit.application, hit.client_id) == (entry.application, entry.client_id)
            return fits and is_same_client and (hit.api, hit.node_id) == ("Produce", attempt.node_id)

        # The ledger and the fault rule record slightly different times for the same request, so widen the search window. Then adjust the
        # time at which the rule fired so that it precedes the failure. If the rule affects the response, that time must also follow the
        # append.
        hits = history.find(RuleHit, span[0] - SAME_COMMIT_TOLERANCE_MS, failed_ms + SAME_COMMIT_TOLERANCE_MS, is_cause)
        causes: list[ev.Event] = [
            replace(hit, at_ms=span[0] if hit.applied.effect in (Effect.DROP_RESPONSE, Effect.ERROR) else min(hit.at_ms, failed_ms))
            for hit in sorted(hits, key=lambda hit: abs(hit.at_ms - span[0]))[:1]
        ]
        if not causes and not entry.error:
            causes += absences(history, attempt.node_id, span[0], failed_ms + SAME_COMMIT_TOLERANCE_MS)
            causes += link_faults(history, attempt.node_id, [CLIENTS], *span)
        if not causes:
            causes += self._delaying_events(attempt.node_id, *span)
        if not tracer.trace(*causes):
            tracer.missing(failed_ms, say.tr("No recorded fault explains why this attempt failed."))
        text = say.tr("{client} received {error}") if entry.error else say.tr("{client} received no response")
        thing = ClusterResource(attempt.node_id, client_id=entry.client_id, application=entry.application)
        tracer.add(ChainStep(failed_ms, text.format(client=self._client, error=entry.error), thing=thing, request=self._request(attempt)))

    def _delaying_events(self, leader_id: int, since_ms: float, until_ms: float) -> list[ev.Event]:
        """Return the events that may have delayed a produce attempt.

        The result includes changes to the partition around the time of the attempt. For an acks=all write, it also includes any faults that
        kept the followers from replicating the write.
        """
        entry, history = self._entry, self._history
        changes = self._tracer.changes(entry.topic, entry.partition)
        found: list[ev.Event] = [
            change
            for change in changes
            if entry.error and since_ms - SAME_COMMIT_TOLERANCE_MS <= change.at_ms <= until_ms + SAME_COMMIT_TOLERANCE_MS
        ]
        if entry.acks < 0:
            isr = next((change.new_isr for change in changes if change.at_ms <= since_ms), changes[-1].old_isr if changes else ())
            found += link_faults(history, leader_id, isr or None, since_ms, until_ms)
            found += (absence for follower_id in isr for absence in absences(history, follower_id, since_ms, until_ms))
        return found

    # --- groups ------------------------------------------------------------------------------------

    def fetched_again(self) -> None:
        tracer, say, entry = self._tracer, self._say, self._entry
        headline = say.trn("{client} fetched {n} record again", "{client} fetched {n} records again", entry.records, client=self._client)
        if entry.cause == "not_accepted":
            self._trace_reset()
            self._add_entry_step(headline, reason=say.tr("no member of the share group had accepted the records"))
            return
        self._add_last_fetch()
        has_cause = is_reset = self._trace_reset()
        if entry.cause == "new_consumer":
            has_cause |= entry.other.at_ms >= 0 and tracer.rebalances(entry.group, entry.other.at_ms, entry.step.at_ms)
            if not has_cause:
                tracer.missing(entry.step.at_ms, say.tr("No rebalance or offset reset was recorded between the two fetches."))
        is_new = entry.cause == "new_consumer"
        reason = say.tr("the consumer started at the committed offset") if is_new else say.tr("the consumer changed its position")
        remedy = say.tr("committing sooner repeats fewer records; to make repeats harmless, process idempotently or use transactions")
        self._add_entry_step(headline, reason=reason, remedy=remedy if is_new and not is_reset else "")

    def skipped(self) -> None:
        say, entry = self._say, self._entry
        self._add_last_fetch()
        if entry.cause == "deleted":
            trace_removal(self._tracer, entry.topic, entry.partition, entry.start_offset, self._last_ms + SAME_COMMIT_TOLERANCE_MS)
            text = say.tr("the log start offset advanced past these records")
        elif entry.start_offset < entry.other.offset and self._tracer.trace(self._truncating_election()):
            text = say.tr(
                "these records were written at the same offsets as the lost records, and the group had already read past those offsets"
            )
        else:
            self._trace_reset()
            text = (
                say.tr("the committed offset was moved past these records")
                if entry.cause == "commit"
                else say.tr("the consumer changed its position")
            )
        headline = say.trn(
            "{n} record was never delivered to {group}", "{n} records were never delivered to {group}", entry.records, group=entry.group
        )
        # Always list this step last. Sorting by time is not enough, because the ledger's timestamp for a deletion or offset reset can be
        # earlier than the timestamp of the event itself.
        self._add_entry_step(headline, step=self._last_step(), reason=text)

    def _truncating_election(self) -> ev.PartitionChanged | None:
        """Find the leader election that truncated records the group had already read.

        Use the first unclean election after the group's last fetch. If none of the elections since that fetch was unclean, use the first
        clean election. The election can be later than the ledger entry's ``step``. This happens if ``step`` is a commit, and the log was
        later truncated below the committed offset.
        """
        entry = self._entry
        elections = [
            change
            for change in reversed(self._tracer.changes(entry.topic, entry.partition))
            if change.at_ms >= entry.other.at_ms and change.new_leader not in (change.old_leader, -1)
        ]
        return min(elections, key=lambda change: change.election != "unclean", default=None)

    def _add_last_fetch(self) -> None:
        say, entry = self._say, self._entry
        text = say.tr("{client} had fetched the records before offset {offset}")
        self._add_related_step(text.format(client=_client_name(entry.other) or entry.group, offset=say.number(entry.other.offset)))

    def _trace_reset(self) -> bool:
        entry = self._entry

        def moves_partition(reset: ev.OffsetsReset) -> bool:
            return reset.group_id == entry.group and any(move[:2] == (entry.topic, entry.partition) for move in reset.moves)

        # entry.step is either a commit or a fetch. A commit may itself be the offset reset, so allow the OffsetsReset event to have a
        # slightly later timestamp. A fetch can only have been affected by an earlier reset.
        until_ms = entry.step.at_ms + (SAME_COMMIT_TOLERANCE_MS if entry.cause == "commit" else 0)
        resets = self._history.find(ev.OffsetsReset, entry.other.at_ms, until_ms, moves_partition)
        return self._tracer.trace(min(resets, key=lambda event: abs(event.at_ms - entry.step.at_ms), default=None))
