"""Recognizes command-line clients by their names."""

import re
from typing import Final

_TOOL_NAME: Final = re.compile(
    r"(?:kcat|kafkacat|kafkactl|kaf|kcl|rpk|kafkalab-import|console-(?:share-)?(?:consumer|producer)|perf-(?:consumer|producer)-client"
    r"|Console(?:Share)?(?:Consumer|Producer)|(?:Consumer|Producer)Performance)(?:-\d+)?"
)


def is_tool_name(name: str) -> bool:
    """Whether this is the name of a well-known command-line client, or of the consumer group that it generates."""
    return _TOOL_NAME.fullmatch(name) is not None
