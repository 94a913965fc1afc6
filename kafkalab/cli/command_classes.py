"""Gives every command the same help, and answers a wrong guess with the command that was meant."""

from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from typing import Any, Final

import typer
from typer.core import TyperCommand, TyperGroup

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.cli.escaping import EscapingGroup
from kafkalab.cli.help_pages import OVERVIEW
from kafkalab.cli.help_text import command_help, starts_cluster, usage
from kafkalab.common.known_secrets import own_secrets
from kafkalab.lab.control.guesses import SIMILARITY_MIN, advice_for, advice_for_option, command_line

_ROOT_OPTIONS: Final = ("--version", "--help", "-h", "--")
_NUMBER_KINDS: Final = {"int_parsing": "a whole number", "float_parsing": "a number"}


class OwnCommand(TyperCommand):
    """A command that has a page in :mod:`kafkalab.cli.help_pages`."""

    def get_help(self, ctx: Any) -> str:
        return command_help(name_of(ctx), self)

    def get_usage(self, ctx: Any) -> str:
        return f"Usage: {usage(name_of(ctx), self)}"

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        typed = list(args)  # The parser consumes its list.
        try:
            return super().parse_args(ctx, args)
        except typer.BadParameter as error:
            _quote_bad_number(error)
            raise
        except Exception as error:
            # Typer keeps the class in a private package.
            if type(error).__name__ == "NoSuchOption":
                self._explain_option(ctx, typed, vars(error)["option_name"])
            raise

    def _explain_option(self, ctx: Any, typed: Sequence[str], option: str) -> None:
        name = name_of(ctx)
        advice = advice_for_option([*name.split(), *typed], option) if starts_cluster(self) else ""
        flags = [flag for parameter in self.params for flag in (*parameter.opts, *parameter.secondary_opts)]
        _reject(
            f"kafkalab {name}: No such option: {option}.", advice or _nearest(option, flags, f"kafkalab help {name} lists the options.")
        )


class OwnGroup(TyperGroup):
    """A command that has subcommands."""

    def get_help(self, ctx: Any) -> str:
        return command_help(name_of(ctx), self)

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        if args[0] not in self.commands and not args[0].startswith("-"):
            reject_command(name_of(ctx).split(), args, self.commands)
        return super().resolve_command(ctx, args)


class RootGroup(EscapingGroup, OwnGroup):
    """``kafkalab`` itself. Options without a command are those of ``app``."""

    def get_help(self, ctx: Any) -> str:
        return OVERVIEW

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if args and args[0].startswith("-") and args[0] not in _ROOT_OPTIONS:
            self._reject_misplaced_command(args)
            args = ["app", *args]
        return super().parse_args(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        try:
            return super().invoke(ctx)
        except Exception as error:
            # A usage error quotes what was typed. Typer keeps the class in a private package.
            if any(kind.__name__ == "UsageError" for kind in type(error).__mro__):
                vars(error)["message"] = own_secrets().mask(vars(error)["message"])
            raise

    def _reject_misplaced_command(self, args: Sequence[str]) -> None:
        if advice := advice_for(args):
            _reject(f"kafkalab: No such option: {args[0]}.", advice)
        options: list[Any] = self.commands["app"].params
        with_value = {flag for option in options if not option.is_flag for flag in option.opts}
        for index, word in enumerate(args[1:], 1):
            if word in self.commands and args[index - 1] not in with_value:
                # In "compose up", the options belong to the second word.
                end = index + (2 if hasattr(self.commands[word], "commands") else 1)
                _reject(
                    "kafkalab: Options go after the command.", f"Run:\n  {command_line([*args[index:end], *args[:index], *args[end:]])}"
                )


def use_own_classes(commands: typer.Typer) -> None:
    """Apply :class:`OwnCommand` to each registered command that has not chosen a class."""
    for command in commands.registered_commands:
        if command.cls in (None, TyperCommand):
            command.cls = OwnCommand
    for group in commands.registered_groups:
        assert group.typer_instance is not None
        use_own_classes(group.typer_instance)


def name_of(ctx: Any) -> str:
    """Return the words that name a context's command, such as ``compose up``."""
    return "" if ctx.parent is None else f"{name_of(ctx.parent)} {ctx.command.name}".lstrip()


def reject_command(group: Sequence[str], words: Sequence[str], known: Iterable[str]) -> None:
    """Exit because the first word is not one of a group's commands."""
    listing = f"{command_line(['help', *(group or ['all'])])} lists the commands."
    advice = advice_for([*group, *words]) or _nearest(words[0], known, listing)
    _reject(f"{command_line(group)}: No such command {words[0]!r}.", advice)


def _quote_bad_number(error: typer.BadParameter) -> None:
    """Replace the message of pydantic, with which Typer converts values. It omits the value."""
    list_problems = getattr(error.__cause__, "errors", list)
    for problem in list_problems():
        if kind := _NUMBER_KINDS.get(problem["type"]):
            error.message = f"{problem['input']!r} is not {kind}."


def _nearest(word: str, known: Iterable[str], otherwise: str) -> str:
    dashes = word[: len(word) - len(word.lstrip("-"))]
    # Dashes would make all short options look alike.
    by_name = {name.lstrip("-"): name for name in known if name.startswith("-") == bool(dashes)}
    similar = get_close_matches(word.lstrip("-").lower(), by_name, 1, SIMILARITY_MIN)
    return f"Did you mean {by_name[similar[0]]}?" if similar else otherwise


def _reject(problem: str, advice: str) -> None:
    typer.echo(f"{own_secrets().mask(problem)} {advice}", err=True)
    raise typer.Exit(EXIT_USAGE)
