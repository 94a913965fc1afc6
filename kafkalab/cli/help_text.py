"""Formats the help of KafkaLab's own commands, in the plain style of Kafka's tools."""

import inspect
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from kafkalab.cli.help_pages import OPTION_GROUPS, PAGES, HelpPage
from kafkalab.common.help_layout import entry, paragraph


def command_help(name: str, command: Any, *, commands_section: str = "") -> str:
    """Return the help of a command such as ``compose up``.

    :param commands_section: replaces the list of subcommands.
    """
    page = PAGES[name]
    summary, *details = inspect.cleandoc(command.help).split("\n\n")
    blocks = [f"Usage: {usage(name, command)}", paragraph(summary)]
    blocks.append(section("Examples", example_lines(page, indent="  ")))
    blocks += [page.notes, *map(paragraph, details)]
    subcommands = getattr(command, "commands", {})
    blocks.append(commands_section or section("Commands", (entry(word, summary_of(below)) for word, below in subcommands.items())))
    for title, parameters in _grouped(command):
        blocks.append(section(title, (entry(_spelling(parameter), _description(parameter, page)) for parameter in parameters)))
    blocks.append(f"Manual: kafkalab docs {page.manual_page}")
    return "\n\n".join(filter(None, blocks))


def section(title: str, lines: Iterable[str]) -> str:
    """Return lines under a heading, or an empty string if there are none."""
    body = "\n".join(lines)
    return f"{title}:\n{body}" if body else ""


def summary_of(command: Any) -> str:
    """Return the first sentence of a command's help."""
    return " ".join(command.help.split()).partition(". ")[0].removesuffix(".") + "."


def example_lines(page: HelpPage, indent: str = "") -> Iterator[str]:
    for example in page.examples:
        yield f"{indent}# {example.purpose}"
        yield f"{indent}kafkalab {example.arguments}"


def usage(name: str, command: Any) -> str:
    words = ["kafkalab", name]
    if hasattr(command, "commands"):
        words.append("COMMAND")
    if any(not _is_argument(parameter) for parameter in command.params):
        words.append("[OPTIONS]")
    words += [placeholder(parameter) for parameter in command.params if _is_argument(parameter)]
    return " ".join(words)


def placeholder(parameter: Any) -> str:
    """Return the word that stands for a parameter's value."""
    if parameter.metavar:
        return str(parameter.metavar)
    return "N" if parameter.type_descriptor.item_type in (int, float) else str(parameter.name.upper())


def starts_cluster(command: Any) -> bool:
    """Whether a command takes the cluster options."""
    flags = {parameter.opts[0] for parameter in command.params}
    return flags.issuperset(OPTION_GROUPS["Cluster"])


def _is_argument(parameter: Any) -> bool:
    return bool(parameter.param_type_name == "argument")


def _grouped(command: Any) -> Iterator[tuple[str, Sequence[Any]]]:
    """Yield the arguments, the command's own options, and then the groups of shared options."""
    yield "Arguments", [parameter for parameter in command.params if _is_argument(parameter)]
    own = {parameter.opts[0]: parameter for parameter in command.params if not _is_argument(parameter) and not parameter.hidden}
    groups = OPTION_GROUPS if starts_cluster(command) else {}
    shared = {title: [own.pop(flag) for flag in flags] for title, flags in groups.items()}
    yield "Options", list(own.values())
    yield from shared.items()


def _spelling(parameter: Any) -> str:
    if _is_argument(parameter):
        return placeholder(parameter)
    flags = ", ".join((*parameter.opts, *parameter.secondary_opts))
    return flags if parameter.is_flag else f"{flags} {placeholder(parameter)}"


def _description(parameter: Any, page: HelpPage) -> str:
    text = parameter.help or ""
    if default := page.defaults.get(parameter.opts[0]):
        return re.sub(r"\(default: [^)]*\)", f"(default: {default})", text)
    if parameter.required and not _is_argument(parameter):
        return f"{text} Required."
    if parameter.envvar:
        return f"{text} Default: ${parameter.envvar}."
    if parameter.default:
        return f"{text} Default: {parameter.opts[0] if parameter.default is True else parameter.default}."
    return text
