"""Topic name validation, with the same rules and messages as Kafka's ``Topic`` class.

Some file systems do not accept every valid topic name as a directory name. :class:`FileNames` adds the restrictions for those file systems.
"""

import re
from dataclasses import dataclass
from typing import Final

from kafkalab.common.texts import translatable

LENGTH_MAX: Final = 249
_LEGAL: Final = re.compile(r"[a-zA-Z0-9._-]+")
_DEVICE: Final = re.compile(r"(con|prn|aux|nul|com[0-9]|lpt[0-9])\.", re.IGNORECASE)
"""Matches names that Windows reserves for devices, such as ``aux.events``.

Windows checks the part of a file name before the first dot. A topic named just ``aux`` is fine, because its partition directory is
``aux-0``.

https://learn.microsoft.com/windows/win32/fileio/naming-a-file
"""


@dataclass(frozen=True, slots=True)
class FileNames:
    """The naming restrictions of the file system that holds the log directories."""

    reserves_devices: bool = False
    """Whether names such as ``aux.events-0`` are reserved for devices, as on Windows."""
    ignores_case: bool = False
    """Whether ``orders-0`` and ``Orders-0`` refer to the same directory, as on Windows and most macOS systems."""
    topic_length_max: int = LENGTH_MAX
    """The maximum topic name length. It can be lower on Windows, which limits the total path length unless long paths are enabled."""

    def reserved(self, topic_name: str) -> str | None:
        """Return the reason why this file system cannot store a topic with this name, or None if the name is usable."""
        if len(topic_name) > self.topic_length_max:
            return translatable(
                "Topic name is invalid: it has {length} characters, but the Windows path length limit allows only {limit} in "
                "this data directory. Enable long paths in Windows, or choose a directory with a shorter path"
            ).format(length=len(topic_name), limit=self.topic_length_max)
        found = _DEVICE.match(topic_name) if self.reserves_devices else None
        return found and translatable("Topic name is invalid: '{name}' is a reserved device name on Windows").format(name=found[0])


ANY_FILE_NAME: Final = FileNames()
"""The naming rules for a file system that accepts every topic name, as Linux file systems do."""


def invalid_topic_name(name: str) -> str | None:
    """Return the reason why a topic name is invalid, or None if it is valid."""
    if not name:
        return translatable("Topic name is invalid: the empty string is not allowed")
    if name in (".", ".."):
        return translatable("Topic name is invalid: '{name}' is not allowed").format(name=name)
    if len(name) > LENGTH_MAX:
        return translatable("Topic name is invalid: the length of '{name}' is longer than the max allowed length {limit}").format(
            name=name, limit=LENGTH_MAX
        )
    if not _LEGAL.fullmatch(name):
        return translatable(
            "Topic name is invalid: '{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"
        ).format(name=name)
    return None


def collision_key(name: str) -> str | None:
    """Return a key for detecting name collisions. Topic names that differ only in ``.`` versus ``_`` have the same key. Return None if the
    name contains neither character.

    Kafka does not allow two such topics, because their metric names would collide.
    """
    key = name.replace(".", "_")
    return key if "_" in key else None
