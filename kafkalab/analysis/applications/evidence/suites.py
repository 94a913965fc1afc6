"""Recognizes a command that runs tests. Its exit status says whether they passed, and not whether a program crashed."""

import re
from collections.abc import Sequence
from pathlib import PureWindowsPath
from typing import Final

_RUNNERS: Final = frozenset({"pytest", "py.test", "unittest", "tox", "nox", "jest", "vitest", "mocha", "gotestsum"})
_TOOLS: Final = frozenset({"mvn", "mvnw", "gradle", "gradlew", "sbt", "npm", "pnpm", "yarn", "bun", "node", "go", "dotnet", "make"})
_GOAL: Final = re.compile(r"(?:--|[\w:-]*:)?(?:test|verify|check|integration-test|integrationTest)(?::[\w:-]+)?")
_STARTS_PROGRAM: Final = re.compile(r"spring-boot:run|quarkus:dev|exec:\w+|bootRun|.+\.(?:go|[cm]?js)")
_EXTENSION: Final = re.compile(r"\.(?:exe|cmd|bat)$")


def is_test_command(command: Sequence[str]) -> bool:
    """Return True for ``mvn -q test``, ``python -m pytest`` or ``sh -c 'npm test'``."""
    words = [word for argument in command for word in argument.split()]
    has_tool = False
    for index, word in enumerate(words):
        name = _EXTENSION.sub("", PureWindowsPath(word).name)
        if name in _RUNNERS:
            return True
        if has_tool and _STARTS_PROGRAM.fullmatch(word):
            return False
        if has_tool and _GOAL.fullmatch(word):
            return word == "--test" or not any(map(_STARTS_PROGRAM.fullmatch, words[index:]))
        has_tool |= name in _TOOLS
    return False
