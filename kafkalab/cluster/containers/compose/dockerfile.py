"""Finds the project files that a Dockerfile copies into its image."""

import os
import posixpath
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from kafkalab.cluster.containers.compose.mounts import Mount, resolved_inside
from kafkalab.cluster.containers.env_file import read_text
from kafkalab.engine.common.config import ConfigError

_COPY: Final = re.compile(r"^(?:COPY|ADD)[ \t]+(?!.*--from=)(.+)", re.IGNORECASE | re.MULTILINE)


def copied_files(context: Path, dockerfile: str, root: Path) -> Iterator[Mount]:
    """Yield a mount for each source of a ``COPY`` or ``ADD`` instruction with an absolute destination."""
    if (path := resolved_inside(context / dockerfile, root)) is None or not os.path.isfile(path):
        return
    try:
        text = read_text(path).replace("\\\n", " ")
    except ConfigError:
        return
    for arguments in _COPY.findall(text):
        words = [word for word in re.findall(r'[^\s",[\]]+', arguments) if not word.startswith("--")]
        for name in words[:-1] if words and words[-1].startswith("/") else ():
            source = context / (posixpath.dirname(name) if "*" in name else name).lstrip("/")
            if (real := resolved_inside(source, root)) is not None:
                is_renamed = not words[-1].endswith("/") and posixpath.splitext(words[-1])[1]
                yield Mount(words[-1] if is_renamed or os.path.isdir(real) else posixpath.join(words[-1], source.name), source)
