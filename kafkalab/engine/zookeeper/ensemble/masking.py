"""Finds secret config values in a znode's JSON data. The data may be truncated or malformed, so it is scanned rather than parsed."""

import re
from typing import Final

from kafkalab.engine.common.config.secrets import is_secret_config

_STRING_MEMBER: Final = re.compile(rb'(?<!\\)"((?:[^"\\]|\\.)*+)"\s*+:\s*+"((?:[^"\\]|\\.?)*+)"?', re.DOTALL)


def secret_ranges(path: str, data: bytes) -> list[tuple[int, int]]:
    """Return the start and end position of each secret value in ``data``.

    :param path: the znode path, which may include a chroot. If the path is unknown, pass an empty string to use the strictest masking.
    """
    of_broker = not path or "/config/brokers/" in path
    members = _STRING_MEMBER.finditer(data)
    return [member.span(2) for member in members if is_secret_config(member[1].decode(errors="replace"), of_broker=of_broker)]


def masked_text(path: str, data: bytes) -> str:
    """Return the data as text, with each secret value replaced by an ellipsis."""
    for start, end in reversed(secret_ranges(path, data)):
        data = data[:start] + "…".encode() + data[end:]
    return data.decode(errors="backslashreplace")
