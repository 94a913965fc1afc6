"""The dialog that deletes all records and offsets."""

from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.cluster.commands.fresh_start import connector_topics, topics_to_empty, tracks_offsets
from kafkalab.cluster.kept_topics import KeptTopics, find_kept_topics
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.record_counts import count_records
from kafkalab.ui.shell.changes.members import RemoveMembersButton, advice_for, is_connected
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.changes.restart_offer import EmptyGroupDialog
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import join_names, short_name
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import hbox

CONFIRMATION: Final = translatable("delete all")
NAMES_MAX: Final = 8


class FreshStartDialog(EmptyGroupDialog):
    """Says what ``delete_all_records`` will destroy. Once confirmed, it stops the app's own clients and then runs the command."""

    def __init__(self, context: WindowContext) -> None:
        note = tr(
            "Topics, configs, schemas, ACLs, users and quotas are kept. Offsets do not restart at 0. The ledger and the findings are "
            "cleared. This cannot be undone."
        )
        super().__init__(context, tr("Delete all records and offsets"), tr("Delete all"), note, confirm=tr(CONFIRMATION))
        self._is_stopping_clients = False
        self._refusal = ""
        self.remarks = label("", wrap=True)
        self.obstacle = label("", "error", wrap=True)
        self.remove_button = RemoveMembersButton(context, self.refused)
        self.body.addWidget(self.remarks)
        self.body.addWidget(self.restart)
        self.body.addLayout(hbox((self.obstacle, 1), self.remove_button))
        context.changed.connect(self._follow_cluster)
        self._kept = KeptTopics()
        compacted = [name for name in topics_to_empty(context.cluster.topics) if context.cluster.topics[name].is_compacted]
        if compacted:
            # If this fails, the dialog lists too much. The command looks for itself.
            Query(context, self, str).ask(lambda client: find_kept_topics(client, compacted), self._show_kept)

    def _show_kept(self, kept: KeptTopics) -> None:
        self._kept = kept
        self.check()

    def tab_order(self) -> list[QWidget]:
        return [*super().tab_order(), self.restart]

    def read(self) -> Call:
        return call("delete_all_records")

    def fault(self) -> str:
        return self._obstacle() or super().fault()

    def check(self) -> None:
        cluster = self._context.cluster
        self.effect.setText(_losses(cluster, self._kept))
        self.remarks.setText("\n".join(self._remarks()))
        self.remarks.setVisible(bool(self.remarks.text()))
        if not self.is_running:
            self.restart.offer([group.group_id for group in _groups(cluster)])
        obstacle = self._obstacle()
        self.obstacle.setText(f"✕ {obstacle}" if obstacle else "")
        self.obstacle.setVisible(bool(obstacle))
        self.remove_button.offer(group for group in _groups(cluster) if self.restart.plan.remaining(group.members))
        super().check()
        if self._is_stopping_clients or self.is_stopping_programs:
            self.say(tr("Waiting for the clients to stop…"))
        elif self.is_running:
            self.say(tr("Deleting…"))
        elif self._refusal:
            self.say(f"✕ {self._refusal}", "error")

    def _remarks(self) -> list[str]:
        context = self._context
        remarks = []
        if context.gateway.workload_running:
            remarks.append(tr("The demo traffic will be stopped."))
        if context.services.programs.roster.is_busy:
            remarks.append(tr("The built-in clients will be stopped."))
        if kept := connector_topics(context.cluster.topics) | self._kept.of_connectors:
            remarks.append(tr("Connectors are kept, with the records in {topics}.").format(topics=_listed(sorted(kept))))
        return remarks

    def _obstacle(self) -> str:
        cluster = self._context.cluster
        if absent := [node.name for node in cluster.brokers if node.state is not NodeState.IN_SERVICE]:
            return tr("All brokers must be online. Restart or resume {brokers} first.").format(brokers=join_names(absent))
        members = self.restart.plan.remaining(member for group in _groups(cluster) for member in group.members)
        return advice_for(cluster, [member for member in members if not self._can_stop(member)])

    def _can_stop(self, member: GroupMemberLevel) -> bool:
        """Whether a member is one of the app's own clients, and will leave its group when it is stopped."""
        context = self._context
        status = context.gateway.workload_status()
        is_demo = status is not None and member.client_id in status.client_ids
        is_own = is_demo or context.services.programs.named(member.client_id) is not None
        return is_own and is_connected(context.cluster, member)

    def send(self, asked: Call) -> None:
        """Stop the app's own clients. The command is sent once they are gone."""
        context = self._context
        self._refusal = ""
        self._is_stopping_clients = True
        if context.gateway.workload_running:
            context.gateway.stop_workload()
        for program in context.services.programs.all:
            context.services.programs.stop(program)
        self._follow_cluster()

    def _follow_cluster(self) -> None:
        if self._is_open and self._is_stopping_clients and self._have_clients_stopped():
            self._is_stopping_clients = False
            # The command cannot be interrupted.
            self.close_button.setText(tr("Close"))
            super().send(self.read())
        self.check()

    def _have_clients_stopped(self) -> bool:
        context = self._context
        status = context.gateway.workload_status()
        if status is not None and (status.running or status.buffered):
            return False
        return not context.services.programs.roster.is_busy and not any(group.members for group in _groups(context.cluster))

    def refused(self, reason: str) -> None:
        self._refusal = reason
        self._is_stopping_clients = False
        super().refused(reason)

    def succeed(self, result: object) -> None:
        for page in self._context.services.records_pages:
            page.reload()
        # An exit is a status, so it outlasts the cluster's findings.
        for entry in self._context.findings.entries:
            if entry.is_status and entry.events:
                self._context.findings.dismiss(entry)
        self._context.tell(tr("All records and offsets were deleted."))
        super().succeed(result)


def _groups(cluster: ClusterModel) -> list[Group]:
    return [group for group in cluster.groups.values() if tracks_offsets(group.protocol_type)]


def _losses(cluster: ClusterModel, kept: KeptTopics) -> str:
    """List what will be destroyed, one kind per line."""
    emptied = [name for name in topics_to_empty(cluster.topics) if name not in kept.names]
    counts = {name: count_records(cluster.topics[name], may_be_compacted=False) for name in emptied}
    filled = {name: count for name, count in counts.items() if count.records > 0}
    lines = []
    if filled:
        records = sum(count.records for count in filled.values())
        if any(count.is_upper_bound for count in filled.values()):
            text = trn("up to {n} record in {topics}", "up to {n} records in {topics}", records, topics=_listed(list(filled)))
        else:
            text = trn("{n} record in {topics}", "{n} records in {topics}", records, topics=_listed(list(filled)))
        lines.append(text)
    if groups := sorted(group.group_id for group in _groups(cluster)):
        lines.append(trn("{n} group and its offsets: {names}", "{n} groups and their offsets: {names}", len(groups), names=_listed(groups)))
    if open_ids := sorted(name for name, transaction in cluster.transactions.items() if transaction.state == "Ongoing"):
        lines.append(
            trn(
                "{n} open transaction, whose producer must then be restarted: {names}",
                "{n} open transactions, whose producers must then be restarted: {names}",
                len(open_ids),
                names=_listed(open_ids),
            )
        )
    if not lines:
        return tr("The cluster has no records or offsets.")
    return "\n".join([f"▲ {tr('This deletes:')}", *(f"• {line}" for line in lines)])


def _listed(names: list[str]) -> str:
    return join_names([short_name(name) for name in names], NAMES_MAX)
