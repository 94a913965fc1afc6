"""Adds the Findings page, and handles the buttons of each finding."""

from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.findings import labeled_text, link_of
from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.model.ranking.of_applications import finding_actions
from kafkalab.ui.model.ranking.of_errors import has_errors
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis, Heading, Note
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.requests import REQUESTS, Picked, show_requests
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.actions import Action

HELP_PAGE: Final = "findings.md#in-the-app"


def install(context: WindowContext) -> None:
    cluster = context.cluster

    def clear() -> None:
        context.findings.clear()
        if cluster.can("manage"):
            context.gateway.clear_findings()

    def why_not_clear() -> str:
        is_empty = not (
            context.findings.entries
            or context.findings.earlier
            or context.findings.resolved()
            or cluster.findings
            or has_errors(cluster, context.findings)
        )
        return context.why_hidden() or (tr("There are no findings.") if is_empty else "")

    def leads_on(action: NoticeAction) -> bool:
        return action.action != "lesson" or lessons_of(context).leads_to(str(action.subject))

    def page() -> QWidget:
        from kafkalab.ui.features.findings.view import FindingsView

        return FindingsView(context, routine)

    def heading() -> Heading:
        return Heading(tr("Findings"), _count_words(context.findings.counts))

    def count() -> str:
        return ", ".join(_count_words(context.findings.counts))

    def show_proof(finding: Finding) -> None:
        ids = frozenset(finding.request_ids)
        show_requests(context, picked=Picked(tr_message(finding.title), lambda rows: [row for row in rows if row.id in ids]))
        # The finding stays above its requests until the user leaves the page.
        actions = tuple(action for action in finding_actions(cluster, finding) if action.action != "proof")
        note = Diagnosis(labeled_text(cluster, finding), tr_message(finding.advice), actions, Tone.MUTED, key=finding.key)
        context.page_notes[Link.place(REQUESTS)] = Note(0.0, note)
        context.stage.refresh_requested.emit()

    tip = tr("Clears all findings. Problems that persist are reported again.")
    context.registry.add(
        Action("findings.clear", tr("Clear findings"), clear, menu="Clients", on=[FINDINGS], tip=tip, why_not=why_not_clear)
    )
    routine = context.registry.add(
        Action(
            "findings.routine",
            tr("Include routine errors"),
            partial(context.show_page, FINDINGS),
            menu="Clients",
            on=[FINDINGS],
            tip=tr("Errors that occur during normal operation, such as MEMBER_ID_REQUIRED"),
            checkable=True,
            only_shows=True,
        )
    )
    context.add_page(Page(FINDINGS, tr("Findings"), heading, order=2, remark=count, help_page=HELP_PAGE))
    context.add_tab(FINDINGS, "all", tr("Findings"), page, order=10).why_not = context.why_hidden
    context.stage.page_changed.connect(lambda: context.page_notes.pop(Link.place(REQUESTS), None))
    context.stage.diagnosis.leads_on = leads_on
    context.notice_handlers["lesson"] = lambda lesson: lessons_of(context).open(lesson)
    context.notice_handlers["record"] = lambda place: show_records(context, *place)
    for name, handle in (("proof", show_proof), ("fix", partial(_run_action, context))):
        context.notice_handlers[name] = partial(_with_finding, context, handle)


def _count_words(counts: Counter[Rank]) -> list[str]:
    """Return texts such as ``1 error`` and ``2 warnings``, leaving out the ranks without entries."""
    words = {
        Rank.ERROR: trn("{n} error", "{n} errors", counts[Rank.ERROR]),
        Rank.WARNING: trn("{n} warning", "{n} warnings", counts[Rank.WARNING]),
        Rank.UNCERTAIN: tr("{count} uncertain").format(count=format_count(counts[Rank.UNCERTAIN])),
    }
    return [text for rank, text in words.items() if counts[rank]]


def _with_finding(context: WindowContext, handle: Callable[[Finding], None], link: Link) -> None:
    if (finding := next((finding for finding in context.cluster.findings if link_of(finding) == link), None)) is not None:
        handle(finding)


def _run_action(context: WindowContext, finding: Finding) -> None:
    if finding.action is not None and not finding.is_resolved:
        context.order(call(finding.action.command, **dict(finding.action.arguments)))
