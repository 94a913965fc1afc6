"""Collects a broker's produce and fetch activity, and sends it to the ledger twice a second. Nothing is sent while there are no changes."""

from collections.abc import Callable, Collection, Iterable
from typing import Final

from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.common.time import Alarm
from kafkalab.engine.metadata.delta import MetadataDelta
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.server.applications.identification import POSTPONE_S
from kafkalab.engine.server.connection import ServerConnection
from kafkalab.engine.server.ledger_account import LedgerAccount
from kafkalab.engine.server.ledger_draft import ReportDraft, place_of
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.telemetry.identity import ClientIdentity
from kafkalab.engine.telemetry.ledger_reports import Attempt, Given, GroupOffset, LeaderBounds, NodeReport, Rejection, WrittenRuns
from kafkalab.engine.telemetry.levels import until_sample_ms

REPORT_INTERVAL_MS: Final = 500.0


class LedgerReporter(ReportDraft):
    """Collects and sends one node's ledger reports.

    :param connections: returns the node's inbound connections.
    """

    def __init__(self, context: NodeContext, connections: Callable[[], Iterable[ServerConnection]]) -> None:
        super().__init__(context)
        self._sink = context.sink
        self._connections = connections
        self._is_on = "broker" in context.spec.roles and context.sink.keeps_ledger
        self._timer = Alarm(self.clock)
        self._changed: list[LedgerAccount] = []
        self._unidentified: set[str] = set()
        """The provisional instances of the connections whose process lookup is overdue."""
        self._postponed_until_ms = 0.0

    # --- told by the node ------------------------------------------------------------------------

    def opened(self, connection: ServerConnection) -> None:
        """Start tracking a new connection's writes and reads for the ledger."""
        if self._is_on and not connection.is_on_controller:
            connection.account = LedgerAccount(self, connection, self._mark_changed)

    def postpone(self, provisional_instance: str) -> None:
        """Postpone the next report until a connection has been identified. Overlapping lookups do not extend the time limit."""
        if not self._unidentified:
            self._postponed_until_ms = self.clock.now_ms() + POSTPONE_S * 1000
        self._unidentified.add(provisional_instance)

    def identified(self, provisional_instance: str, identity: ClientIdentity) -> None:
        """Attribute a connection's unreported activity to its application."""

        def corrected[Fact: (WrittenRuns, Attempt, Rejection, Given, GroupOffset)](fact: Fact) -> Fact:
            is_provisional = fact.instance == provisional_instance
            return fact._replace(application=identity.application, instance=identity.instance) if is_provisional else fact

        if provisional_instance not in self._unidentified:
            return
        self._unidentified.remove(provisional_instance)
        self.written = [corrected(fact) for fact in self.written]
        self.rejections = [corrected(fact) for fact in self.rejections]
        self.given = [corrected(fact) for fact in self.given]
        self.given_internal = [corrected(fact) for fact in self.given_internal]
        self.started = [corrected(fact) for fact in self.started]
        self._attempts = [corrected(fact) for fact in self._attempts]
        self.group_offsets = {key: corrected(fact) for key, fact in self.group_offsets.items()}

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Record which topics a metadata update has deleted."""
        if self._is_on and delta.deleted_topics:
            self._deleted_topics += [topic_id.int for topic_id in delta.deleted_topics]
            self._arm()

    def leads(self, partitions: Collection[HostedPartition]) -> None:
        """Record that this broker leads these partitions in a new epoch, or that their log start offsets have advanced."""
        for partition in partitions if self._is_on else ():
            log = partition.log
            is_new = not (partition.leader_epoch or log.log_end_offset)
            if partition.is_leader and not is_new and partition.topic_partition.topic not in INTERNAL_TOPICS:
                facts = (partition.leader_epoch, log.leader_epochs, log.log_start_offset, log.log_end_offset)
                self._leaders.append(LeaderBounds(place_of(partition), *facts, self.clock.now_ms() + self.wall_offset_ms()))
                self._arm()

    def wrote_marker(self, partition: HostedPartition, offset: int) -> None:
        """Record that a transaction marker was appended."""
        if self._is_on:
            self._markers.append((place_of(partition), offset))
            self._arm()

    def stop(self) -> None:
        """Send the node's final report to the ledger. Any responses that have not been sent yet are reported as undelivered."""
        if self._is_on:
            self._changed += [
                connection.account
                for connection in self._connections()
                if connection.account is not None and not connection.account.is_changed
            ]
            self._report(is_last=True)
            self._is_on = False
            self._timer.cancel()

    # --- reports ---------------------------------------------------------------------------------

    def _mark_changed(self, account: LedgerAccount) -> None:
        """Include this connection's ledger data in the next report."""
        if self._is_on and not account.is_changed:
            account.is_changed = True
            self._changed.append(account)
            self._arm()

    def _arm(self) -> None:
        if not self._timer.is_set:
            self._timer.set(until_sample_ms(self.clock.now_ms(), REPORT_INTERVAL_MS), self._report)

    def _report(self, *, is_last: bool = False) -> None:
        now_ms = self.clock.now_ms()
        if self._unidentified and now_ms < self._postponed_until_ms and not is_last:
            self._arm()
            return
        accounts, self._changed = self._changed, []
        for account in accounts:
            account.is_changed = False
            if account.collect(now_ms, is_last=is_last):
                self._mark_changed(account)
        facts = (self._leaders, self.written, self._attempts, self._markers, self.given, list(self.group_offsets.values()))
        report = NodeReport(self.node_id, now_ms, *facts, self.left, self._deleted_topics, self.deleted_groups, rejections=self.rejections)
        report = report._replace(started=self.started, stopped=self.stopped, given_internal=self.given_internal)
        if any(report[2:]):
            self._sink.tally(report)
            self._begin_report()
