"""A disk that syncs when the test says so."""

from collections.abc import Callable, Sequence
from pathlib import Path

from kafkalab.engine.log.disk.storage import DataFile, Done, FileStorage


class SlowStorage(FileStorage):
    """Queues background disk operations until the test runs them."""

    def __init__(self) -> None:
        self.tasks: list[tuple[Callable[[], None], Done]] = []
        super().__init__(background=lambda work, done: self.tasks.append((work, done)))
        self.directories: list[str] = []
        """The directories for which a sync was requested."""

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        self.directories += [path.name for path in directories]
        super().sync_later(files, directories, done)

    def sync_one(self, error: OSError | None = None) -> None:
        """Run the first queued operation, or fail it with ``error``."""
        work, done = self.tasks.pop(0)
        work()
        done(error)

    def sync_all(self) -> None:
        """Run all queued operations, including any that they trigger."""
        while self.tasks:
            self.sync_one()
