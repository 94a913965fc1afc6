"""Formats plain-text tables for the terminal."""

from collections.abc import Iterable, Sequence

from kafkalab.common.texts import one_line


def table(header: str | Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Align rows under the column names, which ``header`` lists or separates by spaces."""
    names = header.split() if isinstance(header, str) else list(map(one_line, header))
    lines = [names, *([one_line(str(cell)) for cell in row] for row in rows)]
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    return "\n".join("  ".join(map(str.ljust, line, widths, strict=False)).rstrip() for line in lines)
