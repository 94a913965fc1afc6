"""Asks the user to confirm any config change that would delete records. Also implements undo for config changes. In this module,
``topic=None`` refers to the cluster-wide configs.
"""

from collections.abc import Iterable, Mapping
from functools import partial

from kafkalab.client import tool_lines
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes, Setting, describe_broker_defaults, describe_topic
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.bridge.undo import AskFirst
from kafkalab.ui.language import tr
from kafkalab.ui.model.diagnoses.forecast import RETENTION_SETTINGS, forecast, loss_words, risk_words
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog, confirm
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order


def describe(client: KafkaClient, topic: str | None) -> dict[str, Setting]:
    """Fetch the current configs."""
    return describe_broker_defaults(client) if topic is None else describe_topic(client, topic)


def alteration(topic: str | None, changes: Changes) -> Call:
    """The command that applies config changes."""
    return call("alter_brokers", changes) if topic is None else call("alter_topic", topic, changes)


def _altered_by(asked: Call) -> tuple[str | None, Changes]:
    values = asked.values
    return values.get("name"), {name: None if value is None else str(value) for name, value in values["config"].items()}


def ask_to_alter(context: WindowContext, order: Order) -> None:
    """Ask for confirmation if the new configs would cause records to be deleted. This requires fetching the current configs first."""
    topic, changes = _altered_by(order.asked)

    def decide(settings: dict[str, Setting]) -> None:
        try:
            loss = loss_by(context, topic, settings, changes)
        except ValueError:
            loss = ""  # The retention limit is not a number. The broker will reject the changes, so no data can be lost.
        if loss:
            order.withdraw()
            confirm_settings(context, order.asked, loss).accepted.connect(partial(push_undo, context, order.asked, settings))
        else:
            order.send()

    def ask_anyway(reason: str) -> None:
        order.withdraw()
        loss = tr("This change may delete records. KafkaLab cannot check because it could not read the current configs: {reason}").format(
            reason=reason
        )
        confirm_settings(context, order.asked, loss)

    if all(name.removeprefix("log.") not in RETENTION_SETTINGS for name in changes):
        order.send()
    else:
        Query(context, context, ask_anyway).ask(partial(describe, topic=topic), decide)


def loss_by(context: WindowContext, topic_name: str | None, settings: Mapping[str, Setting], changes: Changes) -> str:
    """Describe the data that the config changes would delete. The result is empty if nothing would be deleted."""
    cluster, new = context.cluster, _effective_values(settings, changes)
    if (topic := cluster.topics.get(topic_name or "")) is None:
        words = (risk_words(name, settings[name].value or "", value) for name, value in new.items())
    else:
        rows = forecast(topic, new, cluster.now_ms)
        words = (loss_words(topic, rows, cluster.groups.values(), name, settings[name].value or "", value) for name, value in new.items())
    return _joined(words)


def confirm_settings(context: WindowContext, asked: Call, loss: str) -> ConfirmDialog:
    """Open a confirmation dialog for config changes. To confirm, the user must type the topic's name, or ``brokers`` for cluster-wide
    configs.
    """
    topic, changes = _altered_by(asked)
    note = tr("Undo restores the config, but cannot recover deleted records.")
    tool = tool_lines.alter_setting(topic, *next(iter(changes.items()))) if len(changes) == 1 else ()
    return confirm(context, asked, tr("Apply"), f"▲ {loss}", note=note, tool=tool, name=topic or "brokers")


def push_undo(context: WindowContext, asked: Call, settings: Mapping[str, Setting]) -> None:
    """Let Undo revert a config change that has been sent, by restoring the previous values from ``settings``."""
    topic, changes = _altered_by(asked)
    old = {name: settings[name].own_value for name in changes if name in settings}

    def step(before: Changes, after: Changes) -> Call | AskFirst:
        # Undo and redo need confirmation if they would tighten a retention limit. Otherwise, a single keystroke could delete records.
        command = alteration(topic, after)
        present = _effective_values(settings, before)
        if risk := _joined(risk_words(name, present[name], value) for name, value in _effective_values(settings, after).items()):
            return AskFirst(command, partial(confirm_settings, context, command, risk))
        return command

    context.undo.make_reversible(asked, step(changes, old), step(old, changes))


def _effective_values(settings: Mapping[str, Setting], changes: Changes) -> dict[str, str]:
    return {name: settings[name].default or "" if value is None else value for name, value in changes.items() if name in settings}


def _joined(sentences: Iterable[str]) -> str:
    return " ".join(dict.fromkeys(filter(None, sentences)))
