"""Names a program so that different programs never share a name.

A program is identified by its location as well as by its file name. It gets the shortest name that describes it, such as ``worker.py``.
If a program from another location has that name, it adds directories until the name is free, as in ``shipping/worker.py``.
"""

import hashlib
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX, NameParts, is_generic

DIRECTORIES_MAX: Final = 2
"""How many directories may be added to a name. If that is not enough, programs are numbered."""
NUMBER_MAX: Final = 30
_DIGEST_LENGTH: Final = 24


class Program(NamedTuple):
    """What a process runs. All instances of a service run the same program."""

    path: Sequence[str]
    """The directories that contain the program, followed by its own name."""
    runtime: str = ""
    tool: str = ""
    """The tool that runs the program, such as ``uvicorn``."""
    detail: str = ""
    """Anything else that distinguishes the program. It is never shown."""

    @property
    def name(self) -> str:
        """The program's name if no other program has taken it."""
        return next(self.names())

    def names(self) -> Iterator[str]:
        """Yield the possible names, best first. A generic name such as ``app.py`` always includes the project's directory."""
        first = max((index for index, part in enumerate(self.path) if not is_generic(part)), default=0)
        for start in range(first, max(-1, first - DIRECTORIES_MAX - 1), -1):
            yield self._spelled(start, "")
        for number in range(2, NUMBER_MAX + 1):
            yield self._spelled(first, f" #{number}")

    def _spelled(self, start: int, number: str) -> str:
        name = str(NameParts(self.runtime, tuple(self.path[start:]), self.tool))[: NAME_LENGTH_MAX - len(number)] + number
        # Replace any bytes in a file name that are not valid UTF-8, because telemetry recordings cannot store them.
        return name.encode(errors="replace").decode()


class ContainedProcess(NamedTuple):
    """A process in another network namespace. Its program's path may be in another file system."""

    pid: int
    program: Program


class NameClaims:
    """Records which program has which name in one cluster.

    The nodes may run in separate processes, so they share the claims through a directory. It has one file per name, and the first line of
    that file identifies the owner. The other lines may be aliases. Only hashes are stored.
    """

    def __init__(self, directory: Path) -> None:
        self._directory = directory

    def name_of(self, program: Program) -> str:
        """Return the name that a program has, or claim the best one that is free."""
        owner = _digest(repr(program))
        with suppress(OSError):
            if self._owner_of(program.name) == owner:
                return program.name
            self._directory.mkdir(exist_ok=True)
            owners = {name: self._owner_of(name) for name in program.names()}
            if own := next((name for name in owners if owners[name] == owner), ""):
                return own
            for name in (name for name in owners if not owners[name]):
                with self._file(name).open("ab") as file:
                    file.write(owner + b"\n")
                # Another node may have claimed the name at the same time.
                if self._owner_of(name) == owner:
                    return name
        return program.name

    def add_alias(self, name: str, alias: str) -> None:
        """Let another name select the program that has claimed ``name``."""
        if self._owner_of(name) and not self.has_alias(name, alias):
            with suppress(OSError), self._file(name).open("ab") as file:
                file.write(_digest(alias) + b"\n")

    def has_alias(self, name: str, alias: str) -> bool:
        return _digest(alias) in self._lines(name)

    def release(self, *, keep: Collection[str]) -> None:
        """Free all names except those in ``keep``."""
        with suppress(OSError):
            for file in set(self._directory.glob("?" * _DIGEST_LENGTH)) - set(map(self._file, keep)):
                file.unlink()

    def _owner_of(self, name: str) -> bytes:
        return next(iter(self._lines(name)), b"")

    def _lines(self, name: str) -> list[bytes]:
        try:
            return self._file(name).read_bytes().splitlines()
        except OSError:
            return []

    def _file(self, name: str) -> Path:
        return self._directory / _digest(name).decode()


def _digest(text: str) -> bytes:
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:_DIGEST_LENGTH].encode()
