"""Provides lessons with information about the built-in producers and consumers."""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Final

from kafkalab.lab.workload.programs.program import ProgramState
from kafkalab.lab.workload.programs.report import ProgramReport
from kafkalab.lab.workload.programs.settings import SETTINGS
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


def _busiest(report: ProgramReport) -> Value:
    """The percentage of the client's recent records that belong to its busiest partition."""
    counts = Counter(record.partition for record in report.recent)
    return round(100 * max(counts.values()) / counts.total()) if counts else None


def _position(report: ProgramReport) -> Value:
    """The sum of a manual consumer's positions."""
    positions = [each.position for each in report.partitions if each.position >= 0]
    return sum(positions) if positions else None


_FIGURES: Final[Mapping[str, Callable[[ProgramReport], Value]]] = {
    "done": lambda report: report.done,
    "failed": lambda report: report.failed,
    "error": lambda report: report.error or None,
    "buffered": lambda report: report.buffered,
    "blocked": lambda report: "yes" if report.is_blocked else "no",
    "batches": lambda report: report.all_batches,
    "batch-records": lambda report: report.all_batched_records / report.all_batches if report.all_batches else None,
    "partitions": lambda report: len(report.partitions),
    "busiest": _busiest,
    "uncommitted": lambda report: report.uncommitted,
    "position": _position,
    "values": lambda report: tuple(record.value for record in sorted(report.recent)) or None,
}
_SETTINGS: Final = ("topic", *SETTINGS["producer"], *SETTINGS["consumer"])


@quantity("program-state", "NAME", words=[state.name.lower() for state in ProgramState])
def program_state(facts: Facts, name: str) -> Value:
    """The state of a built-in client's process."""
    return None if (found := facts.programs.get(name)) is None else found.state.name.lower()


def _check_metric(_name: str, figure: str) -> None:
    if figure not in _FIGURES:
        raise unknown_word(figure, _FIGURES)


@quantity("program", "NAME FIGURE", check=_check_metric)
def program(facts: Facts, name: str, figure: str) -> Value:
    """The value of a built-in client's metric since the client last started, or None while it is waiting to restart."""
    found = facts.programs.get(name)
    return None if found is None or found.state is ProgramState.STARTING else _FIGURES[figure](found.report)


def _check_setting(_name: str, key: str) -> None:
    if key not in _SETTINGS:
        raise unknown_word(key, _SETTINGS)


@quantity("program-setting", "NAME KEY", check=_check_setting)
def program_setting(facts: Facts, name: str, key: str) -> Value:
    """The value of a config on a built-in client. The client's topic name can also be read as if it were a config."""
    if (found := facts.programs.get(name)) is None:
        return None
    if key == "topic":
        return found.spec.topic
    setting = SETTINGS[found.spec.kind].get(key)
    if setting is None or not found.spec.applies(setting):
        return None
    return found.spec.number(key) if setting.bounds else found.spec.text(key) or None
