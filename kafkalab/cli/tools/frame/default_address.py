"""Chooses the cluster for ``kafkalab TOOL`` when the command line has no address. The ``kafka-*.sh`` scripts never do that."""

import os
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

if TYPE_CHECKING:
    from kafkalab.cli.tools.frame.call import ToolCall
    from kafkalab.cli.tools.frame.command import ToolCommand

VARIABLE: Final = "KAFKA_BOOTSTRAP_SERVERS"
EXPLANATION: Final = (
    f"Without --bootstrap-server, an action that only reads uses ${VARIABLE}, or else the one running KafkaLab cluster. An action that "
    "changes something uses that variable only if it names one of your KafkaLab clusters."
)
_GROUP_CHANGE: Final = "Reading in a group changes it: the consumer joins the group and, by default, commits its offsets."
_OTHER_TARGETS: Final = ("bootstrap-server", "bootstrap-controller", "zookeeper")
_OFFLINE_ACTIONS: Final = ("version-mapping", "feature-dependencies", "validate-regex")
_READING_TOOLS: Final = ("broker-api-versions", "get-offsets", "groups", "log-dirs")
_READING_ACTIONS: Final = (
    *("list", "describe", "generate"),
    *("api-versions", "cluster-id", "list-endpoints", "describe-producers", "find-hanging"),
)
"""Options and subcommands. Each tool rejects a command line with two actions."""


class DefaultAddress(NamedTuple):
    address: str = ""
    """Empty if the user must give one."""
    message: str = ""
    """Names the cluster, or else says how to give an address."""


def default_address(words: Sequence[str], position: int, *, only_reads: bool, change: str = "") -> DefaultAddress:
    """Choose the cluster for a command that has no address.

    :param words: the command line after ``kafkalab``.
    :param position: where the address belongs among the words.
    :param change: a sentence that says what the command changes, if that is not obvious.
    """
    named = os.environ.get(VARIABLE)
    if named is not None and not named.strip():
        return DefaultAddress(message=f"{VARIABLE} is empty. Check for an unset shell variable.")
    if named and (only_reads or _is_own_cluster(named)):
        return DefaultAddress(named, f"Using {named} from {VARIABLE}.")
    from kafkalab.lab.control.discovery import running_labs
    from kafkalab.lab.control.guesses import command_line

    labs = running_labs()
    if not labs and not named:
        return DefaultAddress(message="No KafkaLab cluster is running. Add --bootstrap-server HOST:PORT, or start one: kafkalab serve")
    if only_reads and len(labs) == 1:
        address = labs[0].bootstrap_servers
        return DefaultAddress(address, f"Using the running KafkaLab cluster {labs[0].name!r} at {address}.")
    choices = [(lab.bootstrap_servers.partition(",")[0], lab.name) for lab in labs]
    if named:
        choices.append((named, VARIABLE))
        change = f"{VARIABLE} does not name one of your KafkaLab clusters. {change}".rstrip()
    refusal = f"{change} A change needs an explicit address. Run:".lstrip()
    lines = ["Several KafkaLab clusters are running. Choose one:" if only_reads else refusal]
    for address, name in choices:
        complete = command_line([*words[:position], "--bootstrap-server", address, *words[position:]])
        lines.append(f"  {complete}" if len(choices) == 1 else f"  {complete}  # {name}")
    return DefaultAddress(message="\n".join(lines))


def _is_own_cluster(address: str) -> bool:
    # Imported lazily, because a tool that only reads does not need it.
    from kafkalab.lab.control.own_clusters import is_own_cluster

    return is_own_cluster(address)


def address_for_tool(name: str, words: Sequence[str], tool: ToolCommand, call: ToolCall) -> DefaultAddress:
    """Like :func:`default_address`. The result is empty if the tool has an address or needs none."""
    actions = {call.subcommand, *(option for option, _ in call.given)}
    if not takes_address(tool) or call.has(*_OTHER_TARGETS) or not actions.isdisjoint(_OFFLINE_ACTIONS):
        return DefaultAddress()
    properties = _client_properties(tool, call)
    if properties is None or "bootstrap.servers" in properties:
        return DefaultAddress()
    if name == "console-consumer":
        only_reads = not call.has("group") and "group.id" not in properties
        return default_address([name, *words], 1, only_reads=only_reads, change=_GROUP_CHANGE)
    only_reads = name in _READING_TOOLS or not actions.isdisjoint(_READING_ACTIONS)
    return default_address([name, *words], 1, only_reads=only_reads)


def takes_address(tool: ToolCommand) -> bool:
    return any(option.name == "bootstrap-server" for option in tool.options)


def _client_properties(tool: ToolCommand, call: ToolCall) -> Mapping[str, str] | None:
    """Return the properties in the options and their files. Return None if a file is a pipe, which only the tool may read."""
    from kafkalab.cli.tools.frame.call import load_properties

    files = {option.name for option in tool.options if option.value == "FILE" and option.name.endswith("config")}
    properties: dict[str, str] = {}
    for name, value in call.given:
        if value is None:
            continue
        if name not in files:
            key, _, setting = value.partition("=")
            properties[key.strip()] = setting
        elif os.path.isfile(value):
            properties |= load_properties(value)
        elif os.path.exists(value):
            return None
    return properties
