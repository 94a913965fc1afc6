"""Adds the actions for writing and exporting records. Also imports files that are dropped on the window."""

from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.freshness import why_no_topics
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.services.records import focus_of
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.writing.dialogs import Dialogs

_DROPPED_SUFFIXES: Final = (".jsonl", ".ndjson", ".json", ".csv", ".tsv", ".txt")


def install(context: WindowContext) -> None:
    @cache
    def dialogs() -> Dialogs:
        from kafkalab.ui.features.writing.dialogs import Dialogs

        return Dialogs(context)

    def why_not_write() -> str:
        has_topic = any(not topic.internal for topic in context.cluster.topics.values())
        return context.cluster.why_read_only or ("" if has_topic else tr("Create a topic first."))

    def why_not_resend() -> str:
        focus = focus_of(context)
        if focus is None or focus.record is None:
            return tr("Select a record first.")
        return why_not_write() if focus.record.is_data else tr("Only records written by a producer can be resent.")

    def why_not_delete_key() -> str:
        focus = focus_of(context)
        if focus is None or focus.detail is None:
            return tr("Select a record in a topic's Records tab first.")
        record = focus.detail.record
        topic = context.cluster.topics.get(record.topic)
        if topic is None or not topic.is_compacted:
            return tr("Keys can be deleted only from a compacted topic.")
        if topic.internal:
            return tr("{topic} is an internal topic.").format(topic=topic.name)
        return why_not_write() if record.is_data and record.key is not None else tr("The record has no key.")

    def why_not_export() -> str:
        if not context.cluster.topics:
            return why_no_topics(context.cluster)
        return context.gateway.why_no_address() if context.has_cluster else ""

    def is_importable(path: Path) -> bool:
        return path.suffix.lower() in _DROPPED_SUFFIXES and path.name != "cluster.json"

    def resend_topic(link: Link) -> None:
        if reason := why_not_write() or context.gateway.why_no_address():
            context.tell(reason, error=True)
        else:
            dialogs().resend_topic(link.name)

    def take(path: Path) -> None:
        if reason := why_not_write():
            context.tell(reason, error=True)
        else:
            dialogs().import_file(path)

    add = context.registry.add
    add(
        Action(
            "records.write",
            tr("Write record…"),
            lambda: dialogs().write(),
            menu="Records",
            on=TOPIC_KINDS,
            shortcut="Ctrl+Shift+W",
            why_not=why_not_write,
        )
    )
    add(Action("records.resend", tr("Edit and resend…"), lambda: dialogs().resend(), menu="Records", why_not=why_not_resend))
    add(
        Action(
            "records.resend_dead_letters",
            tr("Resend records…"),
            lambda: dialogs().resend_selected_dead_letters(),
            menu="Records",
            tip=tr("Send the selected records to any topic, or dead letters back to their original topic"),
            why_not=why_not_resend,
        ),
        Action(
            "records.delete_key",
            tr("Delete key…"),
            lambda: dialogs().delete_key(),
            menu="Records",
            tip=tr("Write a tombstone for the selected record's key"),
            destroys=True,
            why_not=why_not_delete_key,
            is_offered=lambda: any(topic.is_compacted for topic in context.cluster.user_topics),
        ),
        Action(
            "records.generate", tr("Generate records…"), lambda: dialogs().generate(), menu="Records", on=TOPIC_KINDS, why_not=why_not_write
        ),
        Action(
            "records.import",
            tr("Import records…"),
            lambda: dialogs().import_file(),
            menu="Records",
            bar="File",
            order=20,
            on=TOPIC_KINDS,
            shortcut="Ctrl+I",
            why_not=why_not_write,
        ),
        Action(
            "records.export",
            tr("Export records…"),
            lambda: dialogs().export(),
            menu="Records",
            bar="File",
            order=20,
            on=TOPIC_KINDS,
            why_not=why_not_export,
        ),
    )
    context.services.resend_dead_letters = lambda records: dialogs().resend_dead_letters(records)
    context.notice_handlers["dead_letters.resend"] = resend_topic
    context.add_inspector_button(TOPIC_KINDS, "records.write")
    context.add_drop_handler(tr("Import records"), is_importable, take)
