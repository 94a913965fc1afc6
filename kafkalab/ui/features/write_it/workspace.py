"""Remembers a learner's folder, starter and command for one exercise."""

import os
from pathlib import Path

from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.folders import PARENT_NAME, starter_in
from kafkalab.ui.bridge.command_text import join_command
from kafkalab.ui.bridge.saved_items import SavedItems


def default_parent() -> Path:
    return Path.home() / PARENT_NAME


class Workspace:
    def __init__(self, exercise: Exercise, saved: SavedItems) -> None:
        self._exercise = exercise
        self._saved = saved
        self._prefix = f"exercises/{exercise.reference}/"
        self.folder = Path(saved.text(self._prefix + "folder", "") or default_parent() / exercise.id)
        starters = exercise.spec.starters
        starter = saved.text(self._prefix + "starter", self._found_starter() or next(iter(starters), ""))
        self.starter = starter if starter in starters else ""
        """Empty for another language."""
        self.command = saved.text(self._prefix + "command", self._starter_command)
        self._stored = self._items()

    @property
    def is_ready(self) -> bool:
        """Whether the folder exists, and has the starter if the command is the starter's."""
        if not os.path.isdir(self.folder):
            return False
        if not self.starter or self.command != self._starter_command:
            return True
        return any(os.path.lexists(self.folder / path.name) for path in (self._exercise.directory / self.starter).glob("*"))

    def choose_starter(self, starter: str) -> None:
        if starter != self.starter:
            self.starter = starter
            self.command = self._starter_command
        self.save()

    def choose_folder(self, folder: Path) -> None:
        self.folder = folder
        self.save()

    def save(self) -> None:
        """Store the learner's choices, if there are new ones."""
        items = self._items()
        if items != self._stored:
            self._stored = items
            self._saved.change(items)

    @property
    def _starter_command(self) -> str:
        return join_command(self._exercise.spec.starters.get(self.starter, ()))

    def _found_starter(self) -> str | None:
        try:
            return starter_in(self._exercise, self.folder)
        except OSError:
            return None

    def _items(self) -> dict[str, str]:
        values = {"folder": str(self.folder), "starter": self.starter, "command": self.command}
        return {self._prefix + name: value for name, value in values.items()}
