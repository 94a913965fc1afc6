"""Adds the errors that brokers have returned to clients to the list. They mark nothing, because the findings say whether they matter."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from kafkalab.analysis.error_catalog import is_normal
from kafkalab.analysis.ranking import Rank
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.error_rules import advice_of, error_words, reason_of
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.application_errors import is_overcome
from kafkalab.ui.model.listings.client_entries import ErrorRow, by_urgency, client_entries, listed_name, newest_error
from kafkalab.ui.model.ranking.entry import Entry, Resolved
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.clients import is_user_connection
from kafkalab.ui.model.why import ErrorOf
from kafkalab.ui.theme.formats import format_clock


class WholeList(NamedTuple):
    entries: list[Entry]
    resolved: list[Resolved]


class _ErrorKey(NamedTuple):
    application: str
    error: str
    is_routine: bool
    is_overcome: bool


def has_errors(cluster: ClusterModel, findings: RankedList) -> bool:
    """Whether a client has received an error since the list was cleared."""
    open_levels = (connection.level for connection in cluster.connections.values() if connection.level.last_error)
    closed_levels = (connection.level for connection in cluster.closed_connections.with_errors)
    newest = newest_error(filter(is_user_connection, chain(open_levels, closed_levels)))
    return newest is not None and not findings.is_cleared(newest.last_ms)


def with_errors(cluster: ClusterModel, findings: RankedList, *, with_routine: bool = False) -> WholeList:
    """Return the list with each application's errors. An error that an entry already names adds only its details to that entry."""
    entries = list(findings.entries)
    resolved = findings.resolved()
    unnamed = []
    for key, rows in _grouped(cluster, findings, with_routine=with_routine).items():
        error = _entry(cluster, key, rows)
        if key.is_routine or key.is_overcome:
            resolved.append(_resolved(key, error, rows[0].given.last_ms))
        elif (named := next((entry for entry in entries if _names(entry, key)), None)) is not None:
            actions = named.actions if any(action.action == "why" for action in named.actions) else (*named.actions, error.actions[0])
            entries[entries.index(named)] = replace(named, responses=named.responses + error.responses, actions=actions)
        else:
            unnamed.append(error)
    return WholeList(entries + unnamed, resolved)


def _grouped(cluster: ClusterModel, findings: RankedList, *, with_routine: bool) -> dict[_ErrorKey, list[ErrorRow]]:
    """Group the errors by application and code. The latest of each group comes first."""
    if findings.is_hidden:
        return {}
    groups: defaultdict[_ErrorKey, list[ErrorRow]] = defaultdict(list)
    for row in by_urgency(row for client in client_entries(cluster).values() for row in client.errors):
        given = row.given
        is_routine = is_normal(given)
        if (with_routine or not is_routine) and not findings.is_cleared(given.last_ms):
            name = listed_name(cluster, row.entry)
            is_resolved = not is_routine and is_overcome(cluster, cluster.applications.get(name), given)
            groups[_ErrorKey(name, given.error, is_routine, is_resolved)].append(row)
    return {key: sorted(rows, key=lambda row: -row.given.last_ms) for key, rows in groups.items()}


def _names(entry: Entry, key: _ErrorKey) -> bool:
    is_same_error = entry.label == key.error or any(finding.error == key.error for finding in entry.findings)
    return is_same_error and Link.application(key.application) in entry.marked


def _entry(cluster: ClusterModel, key: _ErrorKey, rows: Sequence[ErrorRow]) -> Entry:
    client = rows[0].entry
    latest = rows[0].given
    actions = [NoticeAction(tr("Why?"), "why", Link.cluster(), ErrorOf.given(client.key.application, client.key.client_id, latest))]
    if (application := cluster.applications.get(key.application)) is not None:
        actions.append(NoticeAction(tr("Open {application}").format(application=application.label), "show", application.link))
    return Entry(
        key=key,
        rank=Rank.ADVICE,
        title=cluster.label_of(key.application) or client.title,
        headline=error_words(latest),
        cause=advice_of(latest),
        label=key.error,
        since_ms=min(row.given.first_ms for row in rows),
        actions=tuple(actions),
        responses=tuple(_response(cluster, row, reason_of(latest)) for row in by_urgency(rows)),
    )


def _response(cluster: ClusterModel, row: ErrorRow, known_reason: str) -> str:
    given = row.given
    client_id = row.entry.key.client_id
    parts = (
        f"{cluster.node_name(row.node_id)} → {row.entry.title}",
        "" if client_id in row.entry.title else client_id,
        given.api,
        given.subject,
        trn("{n} time", "{n} times", given.times),
        " – ".join(map(format_clock, sorted({given.first_ms, given.last_ms}))),
        *(reason for reason in dict.fromkeys((reason_of(given), given.message)) if reason != known_reason),
    )
    return " · ".join(filter(None, parts))


def _resolved(key: _ErrorKey, error: Entry, until_ms: float) -> Resolved:
    text = tr("{application} received the routine error {error}.") if key.is_routine else tr("{application} recovered from {error}.")
    lines = (text.format(application=error.title, error=key.error), error.headline, error.cause, *error.responses)
    return Resolved(key, Rank.ADVICE, error.since_ms, until_ms, "\n".join(filter(None, lines)), until_ms, why=error.actions[0])
