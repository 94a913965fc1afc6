"""A disk that syncs when the test says so."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from kafkalab.engine.log.disk.storage import DataFile, Done, FileStorage


class SlowStorage(FileStorage):
    """Keeps what would be done beside a node's loop until it is told to do it."""

    def __init__(self) -> None:
        self.tasks: list[tuple[Callable[[], None], Done]] = []
        super().__init__(background=lambda work, done: self.tasks.append((work, done)))
        self.directories: list[str] = []
        """Whose names were asked to be synced."""

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        self.directories += [path.name for path in directories]
        super().sync_later(files, directories, done)

    def sync_one(self, error: OSError | None = None) -> None:
        """Do the first thing that waits; with ``error`` the disk refuses."""
        work, done = self.tasks.pop(0)
        work()
        done(error)

    def sync_all(self) -> None:
        """Do all, with what follows from it."""
        while self.tasks:
            self.sync_one()
