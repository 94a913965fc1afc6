"""Tests the help of ``kafkalab`` and ``kafkalab ctl``, and runs its examples."""

import re
import sys
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import Any

import pytest
from typer.main import get_command
from typer.testing import CliRunner

from kafkalab.cli.cluster_options import NOTHING_GIVEN
from kafkalab.cli.help_command import TOOL_EXAMPLES
from kafkalab.cli.help_pages import OPTION_GROUPS, OVERVIEW, PAGES
from kafkalab.cli.main import commands
from kafkalab.cli.tools.table import TOOLS
from kafkalab.common.resources import manual_dir
from kafkalab.lab.control import ctl_help
from kafkalab.lab.control.ctl_tasks import COMMON, TASKS
from kafkalab.lab.control.operations import OPERATIONS
from kafkalab.records.format_kinds import READABLE_NAMES, WRITABLE_NAMES
from tests.support.released_commands.parsing import parse_command
from tests.support.released_commands.running import run_command
from tests.support.released_commands.treatments import treatment_of

COLUMNS = 79
"""The width of redirected output on Windows. Elsewhere it is 80."""
ROOT: Any = get_command(commands)
VERBS = list(chain.from_iterable(TASKS.values()))
EXAMPLES = sorted(
    {
        *(f"kafkalab {example.arguments}" for page in PAGES.values() for example in page.examples),
        *re.findall(r"^  (kafkalab .*)", OVERVIEW, re.MULTILINE),
        *TOOL_EXAMPLES,
        *(f"kafkalab ctl {line}" for line in ctl_help.EXAMPLES),
    }
)


def own_commands(command: Any = ROOT, *words: str) -> Iterator[tuple[str, Any]]:
    for word, subcommand in getattr(command, "commands", {}).items():
        if words or word not in TOOLS:
            yield " ".join((*words, word)), subcommand
            yield from own_commands(subcommand, *words, word)


OWN = dict(own_commands())


def printed(line: str) -> str:
    result = CliRunner().invoke(commands, line, env={"COLUMNS": str(COLUMNS)})
    assert result.exit_code == 0, result.output
    return result.stdout


def test_the_overview_fits_on_one_screen() -> None:
    lines = printed("--help").splitlines()
    assert len(lines) <= 36
    assert max(map(len, lines)) <= COLUMNS


def test_the_overview_names_only_commands_that_exist() -> None:
    rows = re.findall(r"^  (?!kafkalab)(\S+(?:, \S+)*)  ", OVERVIEW, re.MULTILINE)
    named = {name for row in rows for name in row.split(", ")}
    assert "lesson" in named
    assert named <= ROOT.commands.keys()


def test_help_all_lists_every_command() -> None:
    assert set(re.findall(r"^  (\S+)", printed("help all"), re.MULTILINE)) == ROOT.commands.keys()


def test_help_tools_lists_the_tools() -> None:
    assert set(re.findall(r"^  (?!kafkalab)(\S+)", printed("help tools"), re.MULTILINE)) == TOOLS.keys()


@pytest.mark.parametrize("name", ["", "serve", "compose up", "exercise", "ctl", "ctl kill", "topics"])
def test_the_help_command_prints_what_the_option_prints(name: str) -> None:
    assert printed(f"help {name}") == printed(f"{name} --help")


def test_help_never_runs_a_program() -> None:
    assert printed("help exec python") == printed("exec --help")


def test_each_own_command_has_a_page() -> None:
    assert PAGES.keys() == OWN.keys()


def test_each_page_leads_to_the_manual() -> None:
    assert [page for page in PAGES.values() if not (manual_dir() / f"{page.manual_page}.md").exists()] == []


@pytest.mark.parametrize("name", OWN)
def test_examples_come_first_and_no_option_is_cut_off(name: str) -> None:
    text = printed(f"{name} --help")
    flags = [flag for parameter in OWN[name].params for flag in (*parameter.opts, *parameter.secondary_opts) if flag.startswith("--")]
    assert re.findall(r"^(\w[\w ,]*):$", text, re.MULTILINE)[0] == "Examples"
    assert [flag for flag in flags if flag not in text] == []


def test_each_cluster_option_is_in_one_group() -> None:
    flags = [parameter.opts[0] for parameter in OWN["serve"].params if parameter.name in NOTHING_GIVEN]
    assert sorted(chain.from_iterable(OPTION_GROUPS.values())) == sorted(flags)


def test_own_options_precede_the_shared_ones_which_have_the_commands_defaults() -> None:
    text = printed("exec --help")
    assert text.index("\n  --stacks") < text.index("\n  --brokers")
    assert "Number of brokers (default: 1)" in text


@pytest.mark.parametrize(("command", "names"), [("export", READABLE_NAMES), ("import", WRITABLE_NAMES)])
def test_the_help_lists_the_formats(command: str, names: tuple[str, ...]) -> None:
    listed = set(re.findall(r"[\w-]+", printed(f"{command} --help")))
    assert listed & set(READABLE_NAMES) == set(names)


def test_produce_lists_the_formats() -> None:
    listed = re.findall(r"`([\w-]+)", OPERATIONS["produce"].argument_descriptions["value_format"])
    assert sorted(listed) == sorted(WRITABLE_NAMES)


def test_each_ctl_command_belongs_to_one_task() -> None:
    verbs = [operation.verb for operation in OPERATIONS.values() if operation.has_simple_arguments]
    assert sorted(VERBS) == sorted([*verbs, "env"]), "Update kafkalab/lab/control/ctl_tasks.py"


def test_the_common_ctl_commands_exist() -> None:
    assert {usage.split()[0] for usage in COMMON} <= set(VERBS)


def test_the_help_of_ctl_has_no_python() -> None:
    texts = [ctl_help.command_list(), *(ctl_help.command_help(verb) for verb in VERBS if verb != "env")]
    python = re.compile(r"\b(?:None|True|False)\b|\w\(|\{\"|`(?:" + "|".join(name for name in OPERATIONS if "_" in name) + ")`")
    prose = re.sub(r"(?m)^  kafkalab ctl .*", "", "\n".join(texts))
    assert python.findall(prose) == []


@pytest.mark.parametrize("example", EXAMPLES)
def test_an_example_is_parsed(example: str) -> None:
    parse_command(example)


@pytest.mark.thorough
@pytest.mark.skipif(sys.platform == "win32", reason="The examples are run by a POSIX shell")
@pytest.mark.parametrize("example", [example for example in EXAMPLES if not treatment_of(example).why_not_run])
def test_an_example_runs(example: str, tmp_path: Path) -> None:
    status, output = run_command(example, tmp_path)
    assert status == 0, output
