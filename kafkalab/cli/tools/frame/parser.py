"""Parses command lines like jopt-simple and argparse4j, the two libraries that Kafka's tools use, with the same error messages."""

import re
from collections import deque
from collections.abc import Sequence
from typing import Final

from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import UsageError, did_you_mean
from kafkalab.cli.tools.frame.options import Arguments, Option
from kafkalab.common.switches import switch_value

_NOT_IMPLEMENTED: Final = "KafkaLab does not implement this Kafka 3.9 option. Specify a broker address with --bootstrap-server."
_RETIRED: Final = {
    "zookeeper": "Since Kafka 3.0 this tool connects only to brokers, even in ZooKeeper mode. Use --bootstrap-server.",
    "authorizer": _NOT_IMPLEMENTED,
    "authorizer-properties": _NOT_IMPLEMENTED,
    "zk-tls-config-file": _NOT_IMPLEMENTED,
    "broker-list": "Specify a broker address with --bootstrap-server.",
    "whitelist": "Kafka 4 has replaced --whitelist with --include.",
    "new-consumer": "Kafka 2 has removed --new-consumer; leave it out.",
}
"""Hints to print when the user passes an unsupported option from an old tutorial."""


def parse(tool: ToolCommand, words: Sequence[str], arguments: Arguments) -> ToolCommand:
    """Parse a command line into ``arguments``. Return the selected subcommand, or the tool itself if no subcommand is given."""
    command, options, rest = tool, tool.all_options, deque(words)
    while rest:
        word = rest.popleft()
        if word == "--":
            arguments.words += rest
            break
        if _is_option(word):
            name, equals, value = word.removeprefix("-").removeprefix("-").partition("=")
            option = _find(options, name, word.partition("=")[0], tool.argparse)
            if equals and not option.value and tool.argparse:
                raise UsageError(f"argument --{option.name}: ignore implicit argument '{value}'")
            if equals:
                values: list[str | None] = [value]
            elif not option.value and _is_followed_by_switch_value(tool, command, rest):
                values = [rest.popleft()]
            else:
                values = _take_values(option, rest, tool.argparse)
            if option.value:
                arguments.given += [(option.name, argument) for argument in values]
            elif _is_switched_on(option, values[0]):
                arguments.given.append((option.name, None))
        elif command.subcommands:
            arguments.subcommand = _subcommand(command, word)
            command = command.subcommands[arguments.subcommand]
            # Kafka accepts tool-level options only before the subcommand. Users often put them after it, so allow both.
            options = [*command.options, *options]
        elif command.passes_rest:
            arguments.words += [word, *rest]
            break
        else:
            arguments.words.append(word)
    return command


def check_complete(tool: ToolCommand, command: ToolCommand, arguments: Arguments) -> None:
    """Reject a command line with a missing subcommand, a missing required option or extra arguments."""
    if command.subcommands:
        raise UsageError("too few arguments", hint=f"Specify one of: {', '.join(command.subcommands)}.")
    if arguments.words and tool.argparse and not command.takes_words:
        raise UsageError(f"unrecognized arguments: '{' '.join(arguments.words)}'")
    arguments.require(*(option.name for option in (*tool.options, *command.options) if option.required))


def _is_option(word: str) -> bool:
    return re.match(r"-\D", word) is not None


def _find(options: Sequence[Option], name: str, word: str, argparse: bool) -> Option:
    for option in options:
        if name == option.name or name in option.aliases:
            return option
    longer = {option.name: option for option in options if option.name.startswith(name)}
    if argparse and longer and word.startswith("--"):
        if len(longer) > 1:
            raise UsageError(f"ambiguous option: {word} could match {', '.join(f'--{candidate}' for candidate in sorted(longer))}")
        return longer.popitem()[1]
    hint = _RETIRED.get(name) or did_you_mean(name, [option.name for option in options], "--")
    raise UsageError(f"unrecognized arguments: '{word}'" if argparse else f"{name} is not a recognized option", hint=hint)


def _is_followed_by_switch_value(tool: ToolCommand, command: ToolCommand, rest: deque[str]) -> bool:
    ignores_words = not (tool.argparse or command.subcommands or command.takes_words or command.passes_rest)
    return ignores_words and bool(rest) and switch_value(rest[0]) is not None


def _is_switched_on(option: Option, value: str | None) -> bool:
    """jopt-simple ignores the value, so Kafka's tools take ``--execute=false`` for ``--execute``."""
    is_on = True if value is None else switch_value(value)
    if is_on is None:
        raise UsageError(f"The value of --{option.name} must be true or false", hint=f"--{option.name} needs no value.")
    return is_on


def _take_values(option: Option, rest: deque[str], argparse: bool) -> list[str | None]:
    value_follows = bool(rest) and not _is_option(rest[0])
    if not option.value or (option.value.startswith("[") and not value_follows):
        return [None]
    if argparse and not value_follows:
        raise UsageError(f"argument --{option.name}: expected one argument")
    if not rest:
        raise UsageError(f"Option {option.name} requires an argument")
    values: list[str | None] = [rest.popleft()]
    while option.value.endswith("...") and rest and not _is_option(rest[0]):
        values.append(rest.popleft())
    return values


def _subcommand(command: ToolCommand, word: str) -> str:
    names = [word] if word in command.subcommands else [name for name in command.subcommands if name.startswith(word)]
    if len(names) != 1:
        choices = ", ".join(f"'{name}'" for name in command.subcommands)
        raise UsageError(f"invalid choice: '{word}' (choose from {choices})", hint=did_you_mean(word, command.subcommands))
    return names[0]
