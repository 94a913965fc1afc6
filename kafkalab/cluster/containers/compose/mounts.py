"""Finds the local file behind a path in a container. Only files inside the project directory are read, and nothing is written."""

import os
import posixpath
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.containers.env_file import read_text
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError

UNKNOWN: Final = "$\0"
"""Stands for text that only a running container would know, such as the output of a command."""
MOUNTS_MAX: Final = 500
_MADE_BY_COMMAND: Final = translatable("{path} is created or changed by a command in the container.")


class Mount(NamedTuple):
    """A file or directory that appears at the path ``target`` in a container."""

    target: str
    source: Path | str
    """A path on this machine, or the text of a file that the Compose file or a command defines."""


class Unreadable(Exception):
    """A container's file is not available. The message gives the reason, and never quotes the file."""


class ContainerFiles:
    """The files of one container.

    :param root: the directory that all files must be in, with its links resolved.
    """

    def __init__(self, mounts: Iterable[Mount] = (), root: Path = Path(), directory: str = "") -> None:
        self.directory = directory or "/"
        """The container's working directory."""
        self.used: dict[str, None] = {}
        """The local files that were asked for, relative to the root."""
        self._root = root
        self._mounts = [Mount(self.absolute(target), source) for target, source in mounts][-MOUNTS_MAX:]

    def absolute(self, path: str) -> str:
        """Return the normalized absolute form of a path in the container."""
        return "/" + posixpath.normpath(posixpath.join(self.directory, path)).lstrip("/")

    def has(self, path: str) -> bool:
        """Whether a file is available."""
        with suppress(Unreadable):
            self._find(path)
            return True
        return False

    def is_mounted(self, path: str) -> bool:
        """Whether a mount covers a path. The file need not be available."""
        return any(self._sources(path))

    def files_in(self, directory: str) -> list[str]:
        """Return the paths of the available files in a directory."""
        names = {posixpath.basename(target) for target, _ in self._mounts if posixpath.dirname(target) == directory}
        for source in self._sources(directory):
            if isinstance(source, Path) and (real := resolved_inside(source, self._root)) is not None:
                with suppress(OSError):
                    names.update(os.listdir(real)[:MOUNTS_MAX])
        return list(filter(self.has, (f"{directory}/{name}" for name in sorted(names))))

    def mounted_paths(self) -> Iterator[str]:
        """Yield each mount's path, and then the files directly in the mounted directories."""
        yield from (mount.target for mount in self._mounts)
        for mount in self._mounts:
            yield from self.files_in(mount.target)

    def local_path(self, path: str) -> Path:
        """Return the path of a file on this machine.

        :raises Unreadable: if there is no such file in the project directory.
        """
        if isinstance(source := self._find(path), str):
            raise Unreadable(_MADE_BY_COMMAND.format(path=path))
        self.used[source.relative_to(self._root).as_posix()] = None
        return source

    def text(self, path: str, *, is_latin1: bool = False) -> str:
        """Return the contents of a text file.

        :param is_latin1: read UTF-8 as ISO-8859-1, as Java reads a properties file.
        :raises Unreadable: if the file is not available.
        """
        if isinstance(source := self._find(path), str):
            if UNKNOWN in source:
                raise Unreadable(_MADE_BY_COMMAND.format(path=path))
            return source.encode(errors="replace").decode("iso-8859-1") if is_latin1 else source
        try:
            return read_text(self.local_path(path), is_latin1=is_latin1)
        except ConfigError as e:
            raise Unreadable(*e.args) from None

    def note_written(self, path: str, text: str) -> None:
        """Remember the text that a command would write to a file."""
        target = self.absolute(path)
        self._mounts = [mount for mount in self._mounts if mount.target != target]
        self._add(Mount(target, text))

    def note_copied(self, source: str, destination: str) -> None:
        """Remember that a command would copy a file, a directory or the matches of a pattern such as ``/certs/*.jks``."""
        source, destination = self.absolute(source), self.absolute(destination)
        directory, name = posixpath.split(source)
        # Only the image determines whether the destination is a directory, so allow for both cases.
        source, targets = (directory, [destination]) if "*" in name else (source, [destination, f"{destination}/{name}"])
        copied = [Mount("", found) for found in self._sources(source)][::-1]
        copied += [Mount(target.removeprefix(source), found) for target, found in self._mounts if target.startswith(f"{source}/")]
        for target in targets:
            for rest, found in copied:
                self._add(Mount(self.absolute(target + rest), found))

    def _add(self, mount: Mount) -> None:
        if len(self._mounts) < 2 * MOUNTS_MAX:
            self._mounts.append(mount)

    def _sources(self, path: str) -> Iterator[Path | str]:
        """Yield the possible sources of a file, starting with the most specific and most recent mount."""
        path = self.absolute(path)
        covering = [mount for mount in reversed(self._mounts) if f"{path}/".startswith(f"{mount.target.rstrip('/')}/")]
        for target, source in sorted(covering, key=lambda mount: -len(mount.target)):
            if isinstance(source, Path):
                yield source / path.removeprefix(target).lstrip("/")
            elif target == path:
                yield source

    def _find(self, path: str) -> Path | str:
        reason = ""
        for source in self._sources(path):
            if isinstance(source, str):
                return source
            if (real := resolved_inside(source, self._root)) is None:
                text = translatable("{path} is mounted from outside the project directory {root}. To allow that, use --compose-root.")
                reason = reason or text.format(path=path, root=self._root)
            elif os.path.isfile(real):
                return real
            reason = reason or translatable("{path} does not exist. If the project generates it, do that first.").format(path=real)
        raise Unreadable(reason or translatable("{path} is not mounted from this machine.").format(path=path))


def resolved_inside(path: Path, root: Path) -> Path | None:
    """Resolve the links in a path. Return None if the result is not inside ``root``."""
    if is_on_other_share(path, root) or "\0" in str(path):
        return None
    real = Path(os.path.realpath(path))
    return real if real.is_relative_to(root) else None


def is_on_other_share(path: Path, directory: Path) -> bool:
    """Whether a Windows path is on a network share other than that of ``directory``. Checking such a path would connect to its host."""
    return path.drive.startswith("\\\\") and path.drive != directory.drive
