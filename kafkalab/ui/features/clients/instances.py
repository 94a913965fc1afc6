"""Lists an application's instances, with one row for each producer and consumer."""

from collections.abc import Hashable, Sequence
from typing import NamedTuple

from kafkalab.analysis.telemetry.applications import InstanceSummary
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.client_entries import ClientEntry
from kafkalab.ui.model.state.clients import count_words
from kafkalab.ui.theme.formats import format_ago


class ClientRow(NamedTuple):
    """One Kafka client, such as a producer or consumer, in one instance of an application."""

    key: Hashable
    instance: str
    ended_ms: float | None
    state: str
    client_id: str
    role: str
    topics: Sequence[str]
    group: str
    entry: ClientEntry | None
    """Details of the client's connections, or None if these details have been discarded."""


def client_rows(application: Application, entries: Sequence[ClientEntry], now_ms: float) -> list[ClientRow]:
    """List an application's clients. Connected clients come first. Clients from earlier runs of the application follow,
    newest first.
    """
    connected = {entry.key.instance for entry in entries if entry.connections}
    summarized = () if application.summary is None else application.summary.instances
    absent = [instance for instance in summarized if instance.id not in connected]
    rows = [row for instance in absent for row in _rows_of_summary(instance, entries, now_ms)]
    listed = {row.instance for row in rows}
    for entry in entries:
        # Client libraries close their bootstrap connections after use, so a closed bootstrap connection does not mean that a client has
        # disconnected. Do not list it.
        is_leftover = entry.key.instance in connected and not (entry.connections or entry.writes or entry.reads)
        if entry.key.instance not in listed and not is_leftover:
            rows.append(_row_of_entry(entry, now_ms))
    return sorted(rows, key=lambda row: (row.ended_ms is not None, -(row.ended_ms or 0), row.instance, row.group, tuple(row.topics)))


def _row_of_entry(entry: ClientEntry, now_ms: float) -> ClientRow:
    roles = [tr("producer")] if entry.writes else []
    if entry.reads or entry.assigned is not None:
        roles.append(tr("consumer"))
    role = ", ".join(roles) or tr("client")
    if entry.members > 1:
        role += f" × {entry.members}"
    elif (card := entry.client) is not None and card.kind != "group" and card.most > 1:
        role += f" × {count_words(card.count, card.most)}"
    ended_ms = None if entry.connections else entry.gone_ms
    state = "● " + tr("connected") if ended_ms is None else "○ " + tr("disconnected {ago}").format(ago=format_ago(now_ms - ended_ms))
    topics = sorted({*entry.writes, *(topic for topic, _ in entry.reads)})
    return ClientRow(entry.key, entry.key.instance, ended_ms, state, entry.key.client_id, role, topics, entry.group_id, entry)


def _rows_of_summary(instance: InstanceSummary, entries: Sequence[ClientEntry], now_ms: float) -> list[ClientRow]:
    is_process = instance.id.isdigit()
    if instance.ended_ms is None:
        state = "○ " + (tr("running") if is_process else tr("disconnected"))
    elif not is_process:
        state = "○ " + tr("disconnected {ago}").format(ago=format_ago(now_ms - instance.ended_ms))
    else:
        state = "○ " + tr("{state} {ago}").format(state=tr("exited"), ago=format_ago(now_ms - instance.ended_ms))
    clients = [(producer.client_id, tr("producer"), producer.topics, "") for producer in instance.producers]
    clients += [(consumer.client_id, tr("consumer"), consumer.topics, consumer.group) for consumer in instance.consumers]
    clients = clients or [(client_id, tr("client"), (), "") for client_id in instance.client_ids]
    retained = {entry.key.client_id: entry for entry in entries if entry.key.instance == instance.id}
    rows = []
    for number, (client_id, role, topics, group) in enumerate(clients):
        key = (instance.id, instance.started_ms, number)
        rows.append(ClientRow(key, instance.id, instance.ended_ms, state, client_id, role, topics, group, retained.get(client_id)))
    return rows
