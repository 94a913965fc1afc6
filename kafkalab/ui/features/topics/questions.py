"""The questions before a command deletes records: at once, by a setting, or by an unclean election."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Final

from kafkalab.engine.client.configs import Changes, Setting, describe_topic
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.undo import Change
from kafkalab.ui.features.topics.forecast import RETENTION_SETTINGS, deletion_words, forecast, loss_words, risk_words, unread_words
from kafkalab.ui.features.topics.partition_dialogs import DeleteRecordsDialog
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.changes import tool_lines
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog, confirm
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.questions import Order


def ask_to_alter(context: WindowContext, order: Order) -> None:
    """Ask if new settings delete records. The present ones decide, so they are read first."""
    topic, config = order.asked.values["name"], order.asked.values["config"]
    changes: Changes = {name: None if value is None else str(value) for name, value in config.items()}

    def decide(settings: dict[str, Setting]) -> None:
        try:
            loss = loss_by(context, topic, settings, changes)
        except ValueError:
            loss = ""  # A limit is not a number, so the broker refuses all the changes.
        if loss:
            order.withdraw()
            confirm_settings(context, topic, changes, loss).accepted.connect(partial(push_undo, context, topic, settings, changes))
        else:
            order.send()

    def ask_anyway(reason: str) -> None:
        order.withdraw()
        loss = tr("This may delete records. The present settings are unknown: {reason}").format(reason=reason)
        confirm_settings(context, topic, changes, loss)

    if changes.keys().isdisjoint(RETENTION_SETTINGS):
        order.send()
    else:
        Query(context, context, ask_anyway).ask(partial(describe_topic, topic=topic), decide)


def loss_by(context: WindowContext, topic_name: str, settings: Mapping[str, Setting], changes: Changes) -> str:
    """What changing a topic's settings destroys; empty if nothing."""
    cluster, new = context.cluster, _in_effect(settings, changes)
    if (topic := cluster.topics.get(topic_name)) is None:
        words = (risk_words(name, settings[name].value or "", value) for name, value in new.items())
    else:
        rows = forecast(topic, new, cluster.now_ms)
        words = (loss_words(topic, rows, cluster.groups.values(), name, settings[name].value or "", value) for name, value in new.items())
    return _joined(words)


def confirm_settings(context: WindowContext, topic: str, changes: Changes, loss: str) -> ConfirmDialog:
    """Open the dialog that changes settings once the user has typed the topic's name."""
    note = tr("Undo restores the setting, but not the records.")
    tool = tool_lines.alter_setting(topic, *next(iter(changes.items()))) if len(changes) == 1 else ()
    return confirm(context, call("alter_topic", topic, changes), tr("Apply"), f"▲ {loss}", note=note, tool=tool, name=topic)


def push_undo(context: WindowContext, topic: str, settings: Mapping[str, Setting], changes: Changes) -> None:
    """Let Undo return from these changes to the settings."""
    old = {name: settings[name].own_value for name in changes if name in settings}

    def step(before: Changes, after: Changes) -> Change:
        # One key must not delete records, so a step to a stricter value asks first.
        present = _in_effect(settings, before)
        if risk := _joined(risk_words(name, present[name], value) for name, value in _in_effect(settings, after).items()):
            return partial(confirm_settings, context, topic, after, risk)
        return call("alter_topic", topic, after)

    context.undo.push(tr_message(call("alter_topic", topic, changes).text()), step(changes, old), step(old, changes))


def _in_effect(settings: Mapping[str, Setting], changes: Changes) -> dict[str, str]:
    return {name: settings[name].default or "" if value is None else value for name, value in changes.items() if name in settings}


def _joined(sentences: Iterable[str]) -> str:
    return " ".join(dict.fromkeys(filter(None, sentences)))


def ask_to_empty(context: WindowContext, order: Order) -> None:
    """Open the dialog that empties a topic."""
    if (topic := order.asked.values["topic"]) in context.cluster.topics:
        DeleteRecordsDialog(context, topic, everything=True).open()
    else:
        confirm(context, order.asked, tr("Delete records"), name=topic)


def ask_to_delete_records(context: WindowContext, order: Order) -> None:
    """Say how many records are before the offsets, and ask for the names of their topics."""
    cluster, before = context.cluster, order.asked.values["before"]
    named = {str(one.topic_partition): one for topic in cluster.topics.values() for one in topic.partitions.values()}
    effect = ""
    if all(name in named and str(offset).isdecimal() for name, offset in before.items()):
        starts = {named[name].topic_partition: min(int(offset), named[name].high_watermark) for name, offset in before.items()}
        count = sum(max(0, start - named[str(partition)].log_start_offset) for partition, start in starts.items())
        concerned = [cluster.topics[name] for name in {partition.topic for partition in starts}]
        effect = f"▲ {deletion_words(count, concerned)} {unread_words(cluster.groups.values(), starts)}".strip()
    topics = ",".join(sorted({name.rpartition("-")[0] or name for name in before}))
    confirm(context, order.asked, tr("Delete records"), effect, name=topics)


def ask_to_elect(context: WindowContext, order: Order) -> None:
    """Ask before an unclean election."""
    if order.asked.values["unclean"]:
        confirm(context, order.asked, tr("Elect unclean"), "▲ " + tr("Makes any live replica the leader. Records that it lacks are lost."))
    else:
        order.send()


ASKERS: Final = {
    "alter_topic": ask_to_alter,
    "empty_topic": ask_to_empty,
    "delete_records": ask_to_delete_records,
    "elect_leaders": ask_to_elect,
}
