"""Computes the line diff of two schemas."""

from difflib import SequenceMatcher
from typing import Final

ADDED: Final = "+ "
REMOVED: Final = "- "
UNCHANGED: Final = "  "
OMITTED: Final = "⋯"
LINES_MAX: Final = 3_000
LINE_CHARACTERS_MAX: Final = 2_000
CONTEXT_LINES: Final = 10


def diff_lines(old: str, new: str) -> list[str]:
    """Return the lines of both texts, each with a prefix that indicates how it changed.

    If there are more than LINES_MAX lines, unchanged lines are omitted first. If the result is still too long, it is truncated.
    """
    before, after = old.rstrip().split("\n"), new.rstrip().split("\n")
    # Ignore trailing commas. Appending a JSON member adds a comma to the previous line, and that line should not be reported as changed.
    changes = SequenceMatcher(None, [line.rstrip(",") for line in before], [line.rstrip(",") for line in after]).get_opcodes()
    removed = sum(end - start for kind, start, end, _, _ in changes if kind != "equal")
    folds = len(changes) > 1 and len(after) + removed > LINES_MAX
    lines: list[str] = []
    for kind, old_start, old_end, start, end in changes:
        if kind == "equal":
            same = [UNCHANGED + line for line in after[start:end]]
            lines += [*same[:CONTEXT_LINES], OMITTED, *same[-CONTEXT_LINES:]] if folds and len(same) > 2 * CONTEXT_LINES else same
        else:
            lines += [REMOVED + line for line in before[old_start:old_end]] + [ADDED + line for line in after[start:end]]
    if len(lines) > LINES_MAX:
        lines[LINES_MAX:] = [OMITTED]
    return [line if len(line) <= LINE_CHARACTERS_MAX else line[:LINE_CHARACTERS_MAX] + OMITTED for line in lines]
