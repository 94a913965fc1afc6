"""Provides the display text for connector states, and builds the header of the Connect page."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.model.core.states import Sign, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.state.connect import ConnectorSign
from kafkalab.ui.shell.parts.page_head import Diagnosis, Heading
from kafkalab.ui.theme.formats import short_name

if TYPE_CHECKING:
    from kafkalab.lab.connect.connectors import Connector, RunStatus
    from kafkalab.lab.connect.watcher import ConnectState

CAUSE_LENGTH_MAX: Final = 300
STATE_SIGNS: Final = {
    "RUNNING": Sign("●", translatable("running"), Tone.OK),
    "PAUSED": Sign("‖", translatable("paused"), Tone.MUTED),
    "STOPPED": Sign("■", translatable("stopped"), Tone.MUTED),
    "FAILED": Sign("✕", translatable("failed"), Tone.ERROR),
    "UNASSIGNED": Sign("○", translatable("unassigned"), Tone.MUTED),
    "RESTARTING": Sign("○", translatable("restarting"), Tone.MUTED),
}
_ORPHANED: Final = Sign("▲", translatable("worker unavailable"), Tone.WARN)


def status_sign(status: RunStatus, state: ConnectState) -> Sign:
    """Return the status indicator for a connector or task. A special indicator is used if the status is RUNNING, PAUSED or RESTARTING but
    the worker has left the group. Such a status may be stale, because a killed worker cannot update it.
    """
    if status.state in ("RUNNING", "PAUSED", "RESTARTING") and all(worker.worker_id != status.worker_id for worker in state.workers):
        return _ORPHANED
    return STATE_SIGNS.get(status.state) or Sign("○", status.state[:40], Tone.MUTED)


def connector_sign(connector: Connector, state: ConnectState) -> ConnectorSign:
    """The combined status of a connector and its tasks. The connector's own status is not enough, because Connect reports RUNNING even if
    all tasks have failed.
    """
    own, tasks = status_sign(connector.status, state), [status_sign(status, state) for status in connector.tasks.values()]
    if (failed := tasks.count(STATE_SIGNS["FAILED"])) and own.tone is not Tone.ERROR:
        return ConnectorSign(connector.is_sink, "✕", trn("{n} task failed", "{n} tasks failed", failed), Tone.ERROR)
    sign = _ORPHANED if _ORPHANED in tasks and own.tone is not Tone.ERROR else own
    return ConnectorSign(connector.is_sink, sign.glyph, sign.word, sign.tone)


def heading(state: ConnectState | None, entries: Sequence[Entry]) -> Heading:
    """Build the page header, with the group id and the number of workers, connectors and tasks."""
    if state is None:
        return Heading(tr("Kafka Connect"))
    facts = (
        str(Link.group(state.group_id)),
        trn("{n} worker", "{n} workers", len(state.workers)),
        trn("{n} connector", "{n} connectors", len(state.connectors)),
        trn("{n} task", "{n} tasks", sum(len(connector.tasks) for connector in state.connectors.values())),
    )
    return Heading(tr("Kafka Connect"), facts, _consent_note(state), entries)


def entries_of(state: ConnectState) -> list[Entry]:
    """Return the problems of a worker group and its connectors, for the ranked list."""
    found = [*(_of_connector(connector, state) for connector in state.connectors.values()), _of_workers(state)]
    return [entry for entry in found if entry is not None]


def _of_connector(connector: Connector, state: ConnectState) -> Entry | None:
    name = short_name(connector.name, 60)
    link = Link.connector(connector.name)
    sign = connector_sign(connector, state)
    actions: tuple[NoticeAction, ...] = (NoticeAction(tr("Show connector"), "show", link),)
    if connector.failures:
        number, status = connector.failures[0]
        rank = Rank.ERROR
        headline = tr("The connector {name} has failed.") if number < 0 else tr("Task {number} of {name} has failed.")
        headline = headline.format(name=name, number=number)
        cause = status.root_cause[:CAUSE_LENGTH_MAX]
        if state.can_be_called:
            actions = (NoticeAction(tr("Restart failed instances"), "connect.restart_failed", link), *actions)
    elif state.workers and sign.tone is Tone.WARN:
        rank = Rank.WARNING
        headline = tr("A worker running {name} has left the group.").format(name=name)
        cause = tr(
            "If the worker does not rejoin, other workers take over its tasks after scheduled.rebalance.max.delay.ms (10 s in "
            "KafkaLab, 5 min in Apache Kafka)."
        )
    else:
        return None
    return Entry(
        key=(state.group_id, link),
        rank=rank,
        title=name,
        headline=headline,
        cause=cause,
        label=sign.state,
        actions=actions,
        marked=frozenset({link}),
        pages=frozenset({Link.place(CONNECT)}),
    )


def _of_workers(state: ConnectState) -> Entry | None:
    """Describe a problem with the workers. It can make the displayed state outdated, or prevent changes to connectors."""
    cause = ""
    if not state.workers:
        headline = tr("{group} has no workers, so no connectors are running.").format(group=state.group_id) if state.connectors else ""
    elif state.problem:
        headline = tr("The connector list is currently unavailable.")
        cause = state.problem
    elif state.can_be_called or any(worker.needs_consent for worker in state.workers):
        headline = ""
    else:
        cause = next((worker.problem for worker in state.workers if worker.problem), "")
        headline = tr("No worker is responding, so connectors cannot be changed.") if cause else ""
    if not headline:
        return None
    page = Link.place(CONNECT)
    return Entry(
        key=(state.group_id, page),
        rank=Rank.WARNING if state.workers else Rank.ERROR,
        title=tr("Kafka Connect"),
        headline=headline,
        cause=tr_message(cause),
        actions=(NoticeAction(tr("Open {application}").format(application=tr("Kafka Connect")), "show", page),),
        marked=frozenset({page}),
    )


def _consent_note(state: ConnectState) -> Diagnosis | None:
    remote = next((worker.url for worker in state.workers if worker.needs_consent), "")
    if not remote or state.problem or state.can_be_called:
        return None
    cause = tr(
        "KafkaLab needs your permission to contact this worker. Until you grant it, connectors are read-only, and passwords are "
        "masked only if KafkaLab can recognize them by their config names."
    )
    action = NoticeAction(tr("Connect to this address"), "connect.call", Link.place(CONNECT), remote)
    return Diagnosis(tr("The worker at {url} is on another machine.").format(url=remote), cause, (action,), Tone.MUTED)
