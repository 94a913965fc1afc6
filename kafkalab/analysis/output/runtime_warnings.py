"""Recognizes the warnings that a runtime prints by itself. They can come at any time, and say nothing about the program's state."""

import re
from typing import Final

_OF_JVM: Final = re.compile(
    r"WARNING: (?:A (?:terminally deprecated|restricted) method in |[\w.$]++::\w++ (?:has been called by|will be removed) "
    r"|Please consider reporting this to |Use --enable-native-access|Restricted methods will be blocked )"
)
"""From Java 24, Kafka's clients cause these when they first push metrics or load a codec, which can be while they close."""
_OF_EXITING_PYTHON: Final = re.compile(r"(?:<sys>:0|sys:1): \w*Warning: ")


def is_runtime_warning(text: str) -> bool:
    return bool(_OF_JVM.match(text) or _OF_EXITING_PYTHON.match(text))
