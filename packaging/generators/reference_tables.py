"""Writes the manual's tables that repeat the code: ``python packaging/generators/reference_tables.py``.

Each table is found by its header row, and the rest of its page is left alone.
"""

import inspect
import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Final

from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.cli.tools.table import TOOLS
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.simulator.scenarios.catalogue import SCENARIOS

MANUAL: Final = Path(__file__).parents[2] / "resources" / "manual"

Rows = Iterator[tuple[str, ...]]


def _summary(function: Callable[..., object]) -> str:
    """Return the first paragraph of a docstring as Markdown."""
    paragraph = " ".join((inspect.getdoc(function) or "").partition("\n\n")[0].split())
    return paragraph.replace("``", "`").replace(":meth:", "")


def _commands() -> Rows:
    yield "Text command", "Python", "Description"
    for name, command in COMMANDS.items():
        arguments = []
        for parameter in command.parameters:
            default = int(parameter.default) if isinstance(parameter.default, float) else parameter.default
            if parameter.name != "timeout":
                arguments.append(parameter.name if parameter.is_needed else f"{parameter.name}={default!r}")
        yield f"`{command.usage}`", f"`{name}({', '.join(arguments)})`", _summary(command.method)


def _findings() -> Rows:
    yield "Kind", "Severity", "Problem", "Config"
    for diagnosis in DIAGNOSES:
        yield f"`{diagnosis.kind}`", diagnosis.severity, diagnosis.title, diagnosis.setting and f"`{diagnosis.setting}`"


def _scenarios() -> Rows:
    yield "ID", "Scenario", "Based on"
    for scenario in SCENARIOS:
        yield scenario.id, scenario.title, scenario.source


def _tools() -> Rows:
    yield "Tool", "Purpose"
    for name, purpose in TOOLS.items():
        yield f"`{name}`", purpose


TABLES: Final[Mapping[str, Callable[[], Rows]]] = {
    "commands-and-faults.md": _commands,
    "findings.md": _findings,
    "kafka-tools.md": _tools,
    "scenarios.md": _scenarios,
}


def render_page(name: str) -> str:
    """Return the page with the current rows in its generated table."""
    header, *rows = (f"| {' | '.join(cells)} |\n" for cells in TABLES[name]())
    table = re.compile(rf"({re.escape(header)}\|[-|]+\n)(?:\|.*\n)*")
    page, count = table.subn(lambda found: found[1] + "".join(rows), (MANUAL / name).read_text(encoding="utf-8"))
    if count != 1:
        raise ValueError(f"{name} must have one table that starts with {header}")
    return page


if __name__ == "__main__":
    for page_name in TABLES:
        (MANUAL / page_name).write_text(render_page(page_name), encoding="utf-8", newline="\n")
