"""Writes the manual's CLI reference from the CLI's help texts: ``python packaging/generators/cli_reference.py``."""

import re
from collections import Counter
from itertools import chain
from pathlib import Path
from typing import Any, Final, NamedTuple

import typer.main

from kafkalab.cli.help_pages import PAGES
from kafkalab.cli.help_text import example_lines, placeholder
from kafkalab.cli.main import commands
from kafkalab.cli.tools.table import TOOLS

PAGE: Final = Path(__file__).parents[2] / "resources" / "manual" / "cli.md"
CLUSTER_COMMANDS: Final = ("app", "serve", "exec", "audit", "up", "compose up", "compose cluster")
"""The options that these commands share are listed once."""
INTRODUCTION: Final = """# CLI

This page is generated from the output of `kafkalab COMMAND --help`. Without a command, `kafkalab` opens the app, and takes its options.
`kafkalab --version` prints the version. For `kafka-topics.sh` and the other scripts, see [Kafka's tools](kafka-tools.md).

```sh
kafkalab serve --brokers 1 --topic orders:3        # Run a headless cluster with one topic
kafkalab exec --topic orders -- python billing.py  # Run a program against a temporary cluster
kafkalab ctl kill 2                                # Kill broker 2 of a running cluster
```"""


class Option(NamedTuple):
    name: str
    row: str


def _markdown(help_text: str) -> str:
    text = re.sub(r"([*<|])", r"\\\1", " ".join(help_text.split()))
    return re.sub(r"(?<![\w-])--[a-z][a-z-]+|https?://\S*\w", r"`\g<0>`", text)


def _row(parameter: Any) -> str:
    if parameter.param_type_name == "argument":
        usage = placeholder(parameter)
    else:
        usage = ", ".join((*parameter.opts, *parameter.secondary_opts))
        if not parameter.is_flag:
            usage += f" {placeholder(parameter)}"
    description = _markdown(parameter.help or "")
    if parameter.required and parameter.param_type_name == "option":
        description += " Required."
    elif parameter.envvar:
        description += f" Default: `${parameter.envvar}`."
    elif parameter.default:
        description += f" Default: `{parameter.opts[0] if parameter.default is True else parameter.default}`."
    # Keep escaped pipes outside code spans. Inside a code span, Qt would display the backslash.
    usage = usage.replace("|", "`\\|`")
    return f"| `{usage}` | {description} |"


def _options(command: Any) -> list[Option]:
    return [Option(parameter.opts[0], _row(parameter)) for parameter in command.params if not parameter.hidden]


def _table(options: list[Option]) -> str:
    return "\n".join(["| Option | Description |", "|---|---|", *(option.row for option in options)])


def _usage(name: str, command: Any) -> str:
    words = ["kafkalab", name]
    if name in CLUSTER_COMMANDS:
        words.append("[CLUSTER OPTIONS]")
    arguments = [placeholder(parameter) for parameter in command.params if parameter.param_type_name == "argument"]
    if len(arguments) < len(command.params):
        words.append("[OPTIONS]")
    return " ".join(words + arguments)


def render_reference() -> str:
    all_commands = vars(typer.main.get_command(commands))["commands"]
    documented = {}
    for name, command in all_commands.items():
        if subcommands := vars(command).get("commands"):
            documented |= {f"{name} {word}": subcommand for word, subcommand in subcommands.items()}
        elif name not in TOOLS:
            documented[name] = command
    options = {name: _options(command) for name, command in documented.items()}
    of_cluster = [option for option in options["serve"] if all(option in options[name] for name in CLUSTER_COMMANDS)]
    for name in CLUSTER_COMMANDS:
        options[name] = [option for option in options[name] if option not in of_cluster]
    uses = Counter(chain.from_iterable(options.values()))
    repeated = [option for option, count in uses.items() if count > 1 and option.name.startswith("--")]
    # A command refers to a shared option by its name, so that name must have one row.
    meanings = Counter(option.name for option in repeated)
    shared = [option for option in repeated if meanings[option.name] == 1]
    names = ", ".join(f"`{name}`" for name in CLUSTER_COMMANDS)
    scope = f"These options apply to the commands that start a cluster: {names}. `exec` and `audit` have their own defaults."
    blocks = [INTRODUCTION, "## Cluster options", scope, _table(of_cluster)]
    blocks += ["## Shared options", _table(shared)]
    for name, command in documented.items():
        blocks += [f"## kafkalab {name}", f"```text\n{_usage(name, command)}\n```", _markdown(command.help)]
        blocks.append("\n".join(["```sh", *example_lines(PAGES[name]), "```"]))
        if own := [option for option in options[name] if option not in shared]:
            blocks.append(_table(own))
        if references := [f"`{option.name}`" for option in options[name] if option in shared]:
            blocks.append(f"[Shared options](#shared-options): {', '.join(references)}.")
    return "\n\n".join(blocks) + "\n"


if __name__ == "__main__":
    PAGE.write_text(render_reference(), encoding="utf-8", newline="\n")
