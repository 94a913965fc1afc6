"""Builds the header of an application's page."""

from collections.abc import Sequence

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.clients.evidence import is_on_card
from kafkalab.ui.features.clients.group_notes import group_note
from kafkalab.ui.features.clients.partitions import read_rows
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.lags import application_lag
from kafkalab.ui.model.ranking.application_facts import facts_of
from kafkalab.ui.model.ranking.earlier import earlier_words
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.of_applications import latest_error
from kafkalab.ui.model.state.clients import TOPICS_NAMED_MAX
from kafkalab.ui.model.state.groups import offset_lag_words
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis, Heading, combine_diagnoses
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.theme.formats import join_names


def activity_words(application: Application) -> str:
    """Describe what an application writes and reads."""
    parts = []
    for text, topics in ((tr("writes to {topics}"), application.writes), (tr("reads {topics}"), application.reads)):
        if len(topics) > TOPICS_NAMED_MAX:
            parts.append(text.format(topics=trn("{n} topic", "{n} topics", len(topics))))
        elif topics:
            parts.append(text.format(topics=join_names(sorted(topics))))
    return " · ".join(parts)


def application_heading(context: WindowContext) -> Heading:
    """Build the page header. Its banner covers both the application and its group."""
    cluster, (link, application, group) = context.cluster, shown_application(context)
    if application is None:
        if group is None:
            return Heading(tr("Application"))
        lag_words = offset_lag_words(group.partitions.values())
        return Heading(group.group_id, [lag_words, context.services.group_line(group)], group_note(cluster, group))
    running, lag = len(application.instances), application_lag(cluster, application)
    is_about_group = context.stage.tab.key == "rebalances"
    own = facts_of(cluster, context.findings, application, lag_words="" if lag is None else lag.words)
    facts = (
        own.process.text,
        own.kafka.text,
        own.errors.text and tr("errors: {errors}").format(errors=own.errors.text),
        earlier_words(sum(application.link in entry.marked for entry in context.findings.earlier)),
        "" if is_about_group else application.software,
        trn("{n} instance", "{n} instances", running) if running > 1 and application.summary is None else "",
        application.runs_words,
        "" if group is None else tr("group {group}").format(group=group.group_id),
        context.services.group_line(group) if group is not None and is_about_group else "",
    )
    entries = context.findings.about([application.link] if group is None else [application.link, group.link])
    note = None
    if not any(entry.rank is not Rank.ADVICE for entry in entries):
        of_group = group_note(cluster, group) if group is not None and link == group.link else None
        note = combine_diagnoses(_status_note(application), of_group, _error_note(cluster, application, entries))
    if context.stage.tab.key == "summary":
        has_problem_on_card = any(entry.is_problem and is_on_card(entry, application) for entry in entries)
        entries = [entry for entry in entries if not is_on_card(entry, application)]
        if has_problem_on_card:
            # The banner is above the card, where advice must not come first.
            entries = [entry for entry in entries if entry.rank is not Rank.ADVICE]
    return Heading(application.label, facts, combine_diagnoses(_failure_note(application), note), entries)


def oldest_waiting(cluster: ClusterModel, application: Application) -> tuple[str, int, int] | None:
    """Return the topic, partition and offset of the next record in the partition with the highest lag."""
    waiting = [row for row in read_rows(cluster, application, None) if row.amount > 0]
    row = max(waiting, key=lambda row: row.amount, default=None)
    return None if row is None else (*row.partition, row.committed if row.committed >= 0 else max(row.end - row.amount, 0))


def _status_note(application: Application) -> Diagnosis | None:
    """Say why an application is waiting. That is not a problem of its own, so it has no entry."""
    status = application.shown_status()
    if not status.is_notable or status.sign.is_problem:
        return None
    return Diagnosis(status.reason, tone=Tone.MUTED, mark=status.sign.glyph, key=status.sign)


def _failure_note(application: Application) -> Diagnosis | None:
    """Say why a command could not be started or had to be killed, or why a log file could not be read."""
    run = application.run
    if run is not None and run.kill_reason:
        return Diagnosis(tr_message(run.kill_notice), tone=Tone.WARN)
    if run is None or not run.failure:
        return None
    return Diagnosis(tr_message(run.failure), tone=Tone.WARN if run.origin == "log" else Tone.ERROR)


def _error_note(cluster: ClusterModel, application: Application, entries: Sequence[Entry]) -> Diagnosis | None:
    error = latest_error(cluster, application)
    if error is None or any(finding.error == error.label for entry in entries for finding in entry.findings):
        return None
    return Diagnosis(error.headline, error.cause, error.actions, Tone.MUTED, key=(error.key, error.label))
