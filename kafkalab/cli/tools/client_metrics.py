"""``kafka-client-metrics.sh``: manages the subscriptions that control which metrics clients push and at what interval (KIP-714)."""

import re
from typing import Final

from kafkalab.cli.tools.config_resources import Resource, alter_configs, configured_names, describe_configs, entries_of
from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_on_output
from kafkalab.cli.tools.frame.errors import UsageError, did_you_mean
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.frame.terminal import printed_name
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.common.random_source import Random

_SETTINGS: Final = {"interval": "interval.ms", "match": "match", "metrics": "metrics"}
"""Maps each command-line option to its config name."""


def _run(call: ToolCall) -> None:
    actions = {"alter": _alter, "delete": _delete, "describe": _describe, "list": _list}
    action = call.one_of(*actions, message="Command must include exactly one action: --alter, --delete, --describe or --list.")
    if not call.has("bootstrap-server"):
        raise UsageError("--bootstrap-server must be specified.")
    call.forbid("list", "name")
    if action != "alter":
        call.forbid(action, "generate-name", *_SETTINGS)
    actions[action](call)


def _alter(call: ToolCall) -> None:
    call.one_of("name", "generate-name", message="One of --name or --generate-name must be specified with --alter.")
    if not re.fullmatch(r"([+-]?\d+)?", call.text("interval", "")):
        raise UsageError("Invalid interval value. Enter an integer, or leave empty to reset.", hint="The unit is milliseconds.")
    name = call.text("name", uuid_to_text(random_uuid(Random())))
    given = {_SETTINGS[option]: ",".join(filter(None, ",".join(call.texts(option)).split(","))) for option in call.which(*_SETTINGS)}
    added = {key: value for key, value in given.items() if value}
    alter_configs(call.client, Resource.CLIENT_METRICS, name, added, given.keys() - added.keys())
    call.print(f"Altered client metrics config for {name}.", {"name": name, "altered": True}, style="good")


def _delete(call: ToolCall) -> None:
    name = call.text("name")
    if name is None:
        raise UsageError("A client metrics resource name must be specified with --delete.")
    present = entries_of(describe_configs(call.client, Resource.CLIENT_METRICS, [name])[name])
    alter_configs(call.client, Resource.CLIENT_METRICS, name, {}, present)
    call.print(f"Deleted client metrics config for {name}.", {"name": name, "deleted": True}, style="good")


def _describe(call: ToolCall) -> None:
    known, wanted = configured_names(call.client, Resource.CLIENT_METRICS), call.text("name")
    names = [name for name in known if wanted in (None, name)]
    if wanted is not None and not names:
        call.print(f"The client metric resource {wanted} doesn't exist and doesn't have dynamic config.")
        call.hint(did_you_mean(wanted, known))
    results = describe_configs(call.client, Resource.CLIENT_METRICS, names)
    for name in names:
        values = {key: entry.value for key, entry in entries_of(results[name]).items()}
        call.print(f"Client metrics configs for {name} are:", {"name": name, "configs": values}, style="bold")
        for key, value in values.items():
            call.layout(f"  {key}={java.show(value)}", style=None)


def _list(call: ToolCall) -> None:
    names = configured_names(call.client, Resource.CLIENT_METRICS)
    for name in names:
        call.print(printed_name(name), {"name": name})
    if not names:
        call.layout()


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        Option("list", "Print the names of subscriptions."),
        Option("describe", "Print the configs of one or all subscriptions."),
        Option("alter", "Create or change a subscription. An empty value restores the default."),
        Option("delete", "Remove a subscription."),
        Option("name", "Subscription name.", "NAME"),
        Option("generate-name", "Give the new subscription a random name."),
        Option("interval", "Metrics push interval in milliseconds.", "MS"),
        Option("metrics", "Comma-separated metric name prefixes (* for all).", "PREFIXES"),
        Option(
            "match",
            "Comma-separated client selectors: client_id, client_instance_id, client_software_name, client_software_version, "
            "client_source_address or client_source_port.",
            "KEY=REGEX",
        ),
    ],
    _run,
    report=report_on_output("client metrics"),
    examples=["--bootstrap-server localhost:9092 --alter --name producers --metrics org.apache.kafka.producer. --interval 5000"],
)
