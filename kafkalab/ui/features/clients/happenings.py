"""Collects the recent events that concern an application or a group."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.client_names import instance_words
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.error_rules import error_words
from kafkalab.ui.model.listings.application_errors import last_error
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.theme.formats import format_clock_second

EVENTS_MAX: Final = 100
ROWS_SEARCHED_MAX: Final = 2_000
_FAULTS: Final = (ev.NodeKilled, ev.NodeCrashed, ev.NodePaused, ev.NodeStopped, ev.LinkCut)


class Happening(NamedTuple):
    """One event. If it has a ``marker``, the charts show that text at the event's time."""

    at_ms: float
    glyph: str
    text: str
    tone: Tone = Tone.TEXT
    detail: str = ""
    marker: str = ""


COLUMNS: Final[tuple[Column[Happening], ...]] = (
    Column(translatable("Time"), lambda row: format_clock_second(row.at_ms), mono=True, tone=lambda _: Tone.MUTED, width=84),
    Column(translatable("Event"), lambda row: f"{row.glyph}  {row.text}", tone=lambda row: row.tone, detail=lambda row: row.detail),
)


def happenings(cluster: ClusterModel, application: Application | None, group: Group | None) -> list[Happening]:
    """Return the events of an application and its groups, and the cluster faults since it started. The newest event comes first."""
    groups = {Link.group(name) for name in (application.groups if application else ())} | ({group.link} if group else set())
    summary = None if application is None else application.summary
    since_ms = 0.0 if summary is None else summary.started_ms
    until_ms = (summary and summary.ended_ms) or cluster.now_ms
    found = [] if application is None else list(_of_application(cluster, application))
    for row in cluster.timeline[-ROWS_SEARCHED_MAX:]:
        is_fault = isinstance(row.event, _FAULTS) and since_ms <= row.at_ms <= until_ms
        if is_fault or row.link in groups or (application is not None and row.link == application.link):
            # Rebalances are routine, so their rows are not colored.
            tone = row.tone if is_fault or row.tone is Tone.ERROR else Tone.TEXT
            found.append(Happening(row.at_ms, row.glyph, row.headline, tone, row.detail, row.headline if is_fault else ""))
    # Events with the same timestamp keep the order in which they occurred.
    return sorted(dict.fromkeys(found), key=lambda happening: happening.at_ms)[::-1][:EVENTS_MAX]


def _of_application(cluster: ClusterModel, application: Application) -> Iterator[Happening]:
    for instance in () if application.summary is None else application.summary.instances:
        name = instance_words(instance.id)
        if not instance.is_seen_from_start:
            yield Happening(instance.started_ms, "●", tr("First seen ({instance})").format(instance=name))
        elif instance.id.isdigit():
            yield Happening(instance.started_ms, "●", tr("Started ({instance})").format(instance=name), marker=tr("started"))
        else:
            yield Happening(instance.started_ms, "●", tr("Connected ({instance})").format(instance=name), marker=tr("connected"))
        is_still_alive = not application.is_running and application.status not in ("exited", None)
        if instance.ended_ms is not None and not instance.id.isdigit():
            yield Happening(instance.ended_ms, "○", tr("Disconnected ({instance})").format(instance=name), marker=tr("disconnected"))
        elif instance.ended_ms is not None and is_still_alive:
            yield Happening(instance.ended_ms, "○", tr("Disconnected ({instance})").format(instance=name))
        elif instance.ended_ms is not None:
            text = tr("Ended ({instance})") if instance.exit_status is None else tr("Exited with status {status} ({instance})")
            tone = Tone.ERROR if instance.exit_status else Tone.TEXT
            yield Happening(instance.ended_ms, "○", text.format(instance=name, status=instance.exit_status), tone, marker=tr("exited"))
    for finding in cluster.findings:
        if cluster.listed_name(finding.application, finding.group) == application.name:
            glyph, tone = ("✓", Tone.MUTED) if finding.is_over else ("▲", Tone.WARN) if finding.is_warning else ("○", Tone.TEXT)
            yield Happening(finding.first_ms, glyph, tr_message(finding.title), tone, labeled_text(cluster, finding))
    if (error := last_error(cluster, application)) is not None:
        yield Happening(error.given.first_ms, "▲", error_words(error.given), Tone.WARN)
