"""The ``make bench`` results table for KafkaLab, Apache Kafka and kfake. It uses the same names as the manual."""

import statistics
import sys
from dataclasses import dataclass, field
from typing import Final, Literal

Side = Literal["ours", "Kafka", "kfake"]

HEADER: Final = "| figure | KafkaLab | runs | Apache Kafka | ratio | kfake | ratio |\n|---|---|---|---|---|---|---|"


@dataclass
class Figure:
    """One row."""

    name: str
    unit: str
    runs: dict[str, list[float]] = field(default_factory=dict)
    """The results of each run, keyed by implementation."""

    def median(self, side: str) -> float | None:
        return statistics.median(self.runs[side]) if self.runs.get(side) else None

    def ratio(self, side: str) -> float | None:
        """Return the ratio of KafkaLab's result to the given side's."""
        ours, theirs = self.median("ours"), self.median(side)
        return ours / theirs if ours is not None and theirs else None


class Table:
    """All rows, in order of appearance."""

    def __init__(self) -> None:
        self.figures: dict[str, Figure] = {}

    def add(self, name: str, unit: str, value: float, side: Side = "ours") -> None:
        """Record the result of one run."""
        figure = self.figures.setdefault(name, Figure(name, unit))
        figure.runs.setdefault(side, []).append(value)
        print(f"  {side:5}  {name}: {value:,.3f} {unit}", file=sys.stderr, flush=True)

    def markdown(self) -> str:
        lines = [HEADER]
        for figure in self.figures.values():
            cells = [figure.name, _cell(figure.median("ours"), figure.unit), str(len(figure.runs.get("ours", ())))]
            for side in ("Kafka", "kfake"):
                ratio = figure.ratio(side)
                cells += [_cell(figure.median(side), figure.unit), "" if ratio is None else f"{ratio:.2f}"]
            lines.append(f"| {' | '.join(cells)} |")
        return "\n".join(lines)

    def pair_markdown(self, ours: str, other: str) -> str:
        """Render only the first two sides, with the given names."""
        lines = [f"| figure | {ours} | {other} | ratio |", "|---|---|---|---|"]
        for figure in self.figures.values():
            cells = [_cell(figure.median(side), figure.unit) for side in ("ours", "Kafka")]
            ratio = figure.ratio("Kafka")
            lines.append(f"| {figure.name} | {' | '.join(cells)} | {'' if ratio is None else f'{ratio:.2f}'} |")
        return "\n".join(lines)


def _cell(value: float | None, unit: str) -> str:
    if value is None:
        return ""
    number = f"{value:,.0f}" if value >= 100 else f"{value:.2f}"
    return f"{number}{unit}" if unit.startswith("/") else f"{number} {unit}"
