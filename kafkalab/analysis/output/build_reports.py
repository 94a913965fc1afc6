"""Recognizes what build tools print after a program has ended. Gradle's report is long enough to push its last lines out of view."""

import re
from itertools import pairwise
from typing import Final

_FAILURE: Final = "FAILURE: Build "
_REASON_HEADING: Final = "* What went wrong:"
_RESULT: Final = re.compile(r"BUILD (?:FAILED|SUCCESSFUL) in \d")
_NOTICE: Final = re.compile(
    r"> Task :\S+ FAILED$"
    r"|\[Incubating\] Problems report "
    r"|Deprecated Gradle features "
    r"|You can use '--warning-mode all' "
    r"|(?:For more on this, please refer to|See) https://docs\.gradle\.org/"
    r"|\d+ actionable tasks?: "
    r"|Configuration cache entry "
    r"|Consider enabling configuration cache "
)
_EXIT_NOTICE: Final = re.compile(
    r"\[ERROR\] Failed to execute goal .*(?:Process terminated with exit code|Application finished with exit code|Process exited with)"
    r"|> Process '.*' finished with non-zero exit value"
    r"|npm (?:error|ERR!) Lifecycle script|\s?ELIFECYCLE\s|error Command failed with exit code"
    r"|g?make(?:\[\d++\])?: \*\*\* |exit status \d++$"
)
_EPILOGUE: Final = re.compile(
    r"\[INFO\](?: -{8,}+| BUILD \w++| Total time: .*| Finished at: .*)?$"
    r"|\[ERROR\](?:$| Failed to execute goal | -> \[Help | \[Help | To see the full stack | Re-run Maven | For more information about )"
    r"|npm (?:error|ERR!)|\* (?:What went wrong|Try):$|Execution failed for task |> (?:Run with|Get more help) "
)


class BuildReport:
    """Consecutive lines of a report, from both streams."""

    def __init__(self, first_line: str) -> None:
        self.lines: Final[list[str]] = []
        self._is_inside_failure = False  # the explanation of a failure can have any text
        self.add(first_line)

    @property
    def headline(self) -> str:
        """The result and the reason for it, or else the first line."""
        lines = [line for line in self.lines if line.strip() and not _NOTICE.match(line)]
        result = next(filter(_RESULT.match, lines), "")
        reason = next((line for heading, line in pairwise(lines) if heading == _REASON_HEADING), "")
        return " · ".join(filter(None, (result, reason))) or self.lines[0]

    def is_continued_by(self, line: str) -> bool:
        return self._is_inside_failure or not line.strip() or is_report_line(line)

    def add(self, line: str) -> None:
        self.lines.append(line)
        if line.startswith(_FAILURE):
            self._is_inside_failure = True
        elif _RESULT.match(line):
            self._is_inside_failure = False


def is_exit_notice(line: str) -> bool:
    """Whether a tool says only that the program which it started has failed."""
    return _EXIT_NOTICE.match(line) is not None


def is_tool_line(line: str) -> bool:
    """Whether a line is among those with which a build tool ends."""
    return is_exit_notice(line) or is_report_line(line) or _EPILOGUE.match(line.rstrip()) is not None


def is_report_line(line: str) -> bool:
    """Whether a line belongs to a report, whatever comes before it."""
    return line.startswith(_FAILURE) or bool(_RESULT.match(line) or _NOTICE.match(line))
