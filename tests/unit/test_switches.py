"""Tests that every reader of a switch accepts the usual spellings, and rejects the others."""

import json
import re
from contextlib import closing
from urllib.parse import parse_qsl

import pytest

from kafkalab.cli.tools.clients.options import is_true
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.parser import parse
from kafkalab.cli.tools.table import load
from kafkalab.cluster.command import Command, Kind
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.watchers.stacks import StackWatch
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.lab.control.arguments import InvalidRequest, from_strings, from_text_command, options_as_pairs
from kafkalab.lab.control.operations import OPERATIONS
from kafkalab.registry.errors import RegistryError
from kafkalab.registry.request import Request


def ctl(line):
    return from_text_command(json.dumps({"words": options_as_pairs(line.split())}).encode())[1]


def tool_call(line):
    name, *words = line.split()
    with closing(ToolCall(name)) as call:
        parse(load(name), words, call)
        return call


READERS = {
    "command": lambda text: ctl(f"elect-leaders unclean={text}")["unclean"],
    "option": lambda text: ctl(f"remove-acl User:ann write topic bills --deny={text}")["deny"],
    "query": lambda text: ctl(f"find-records bills strict={text}")["strict"],
    "url": lambda text: from_strings(OPERATIONS["find_records"], [("topic", "bills"), ("strict", text)])["strict"],
    "registry": lambda text: Request({}, parse_qsl(f"permanent={text}", keep_blank_values=True), b"").flag("permanent"),
    "tool": lambda text: tool_call(f"consumer-groups --reset-offsets --execute={text}").has("execute"),
    "property": lambda text: is_true({"parse.key": text}, "parse.key"),
}


@pytest.mark.parametrize("reader", READERS)
def test_the_usual_spellings_are_accepted(reader):
    assert {READERS[reader](text) for text in ("true", "True", "YES", "on", "1")} == {True}
    assert {READERS[reader](text) for text in ("false", "FALSE", "no", "Off", "0")} == {False}


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("text", ["flase", "2", ""])
def test_any_other_value_is_rejected(reader, text):
    with pytest.raises((InvalidRequest, RegistryError, UsageError)):
        READERS[reader](text)


@pytest.mark.parametrize("reader", ["command", "query", "url"])
def test_the_error_lists_the_spellings(reader):
    with pytest.raises(InvalidRequest) as raised:
        READERS[reader]("N")
    assert {"true", "yes", "on", "1", "false", "no", "off", "0"} <= set(re.findall(r"\w+", str(raised.value)))


def test_no_command_takes_an_unknown_value():
    commands = [operation.definition for operation in OPERATIONS.values() if isinstance(operation.definition, Command)]
    switches = [parameter for command in commands for parameter in command.parameters if parameter.kind is Kind.FLAG]
    assert switches
    for switch in switches:
        with pytest.raises(ValueError, match="maybe"):
            switch.read("maybe")


def test_ctl_takes_a_word_after_a_switch_but_not_a_number():
    assert ctl("elect-leaders --unclean no") == ctl("elect-leaders")
    assert ctl("delay --one-way 1 2 40") == ctl("delay 1 2 40 one-way")


def test_a_tool_takes_the_value_after_a_switch():
    call = tool_call("consumer-groups --execute false --all-topics yes")
    assert call.given == [("all-topics", None)]
    assert not call.words


def test_an_unknown_value_in_the_environment_is_rejected(monkeypatch):
    monkeypatch.setenv("KAFKALAB_STACKS", "disabled")
    with pytest.raises(HostError, match="KAFKALAB_STACKS"):
        StackWatch(TelemetryHub(), print)
