"""The lessons that a window offers: KafkaLab's own and those of a teacher's folder, with the learner's progress."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.lessons.catalogue import LessonEntry, course, lessons_in
from kafkalab.lessons.progress import FILE_NAME, LessonProgress
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import current_language

_FOLDER_KEY: Final = "learn/folder"


class LessonCourse(QObject):
    """Lists lessons. The program starts them, because each needs a cluster and a window of its own."""

    changed = Signal()
    start_asked = Signal(object)  # LessonEntry
    start_likely = Signal()
    """The user is choosing a lesson, so a process for its cluster is worth starting."""

    def __init__(self, settings: WindowSettings, parent: QObject, *, is_offered: bool = True) -> None:
        super().__init__(parent)
        self._settings = settings
        self.own: Final = course(current_language()) if is_offered else []
        self.current: LessonEntry | None = None
        """The lesson of this window."""
        self.folder: Path | None = None
        self.of_folder: list[LessonEntry] = []
        self._done = self._progress().done

    def reload(self) -> None:
        """Read the progress and the teacher's folder, which another window or an editor may have changed."""
        text = self._settings.text(_FOLDER_KEY, "")
        self._done |= self._progress().done
        self.folder = Path(text) if text else None
        self.of_folder = [] if self.folder is None else lessons_in(self.folder, current_language())
        self.changed.emit()

    def choose_folder(self, folder: Path | None) -> None:
        """Offer the lessons of a folder from now on, also after the next start; or those of none."""
        self._settings.put(_FOLDER_KEY, "" if folder is None else str(folder))
        self.reload()

    def is_done(self, entry: LessonEntry) -> bool:
        """Whether the learner has finished it."""
        return entry.key in self._done

    def mark_done(self, entry: LessonEntry) -> None:
        """Keep that the learner has finished it."""
        self._progress().mark_done(entry.key)
        self._done |= {entry.key}
        self.reload()

    def series_of(self, entry: LessonEntry) -> list[LessonEntry]:
        """The lessons, the mysteries or the folder, whichever has the entry."""
        if any(one.key == entry.key for one in self.own):
            return [one for one in self.own if one.is_mystery == entry.is_mystery]
        return self.of_folder if any(one.key == entry.key for one in self.of_folder) else [entry]

    def number_of(self, entry: LessonEntry) -> int:
        """Its place in its series, from 1."""
        return [one.key for one in self.series_of(entry)].index(entry.key) + 1

    def after(self, entry: LessonEntry) -> LessonEntry | None:
        """The next of its series. The first mystery follows the last lesson."""
        keys = [one.key for one in self.own]
        if entry.key in keys[:-1]:
            return self.own[keys.index(entry.key) + 1]
        return next(iter(self.series_of(entry)[self.number_of(entry) :]), None)

    def title_of(self, lesson_id: str) -> str:
        """Empty if there is no such lesson."""
        return "" if (entry := self._named(lesson_id)) is None else entry.title

    def leads_to(self, lesson_id: str) -> bool:
        """Whether a link to a lesson is worth showing. In that lesson itself, it would throw away the learner's progress."""
        return self._named(lesson_id) not in (None, self.current)

    def open(self, lesson_id: str) -> None:
        """Start a lesson by its id, if there is one."""
        if (entry := self._named(lesson_id)) is not None:
            self.start_asked.emit(entry)

    def _progress(self) -> LessonProgress:
        return LessonProgress(Path(self._settings.path).with_name(FILE_NAME))

    def _named(self, lesson_id: str) -> LessonEntry | None:
        """A teacher's lessons link to each other first."""
        near = [] if self.current is None else self.series_of(self.current)
        return next((one for one in (*near, *self.own) if one.id == lesson_id), None)
