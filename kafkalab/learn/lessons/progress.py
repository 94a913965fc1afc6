"""Tracks finished and unfinished lessons in a file shared by the desktop app and the CLI."""

import json
import logging
from pathlib import Path
from typing import Any, Final

import platformdirs

from kafkalab.common.text_files import encoding_of
from kafkalab.common.whole_file import whole_file

_log = logging.getLogger(__name__)

FORMAT: Final = 1
FILE_NAME: Final = "lesson-progress.json"


def default_path() -> Path:
    """The progress file, next to the app's settings."""
    return Path(platformdirs.user_config_dir("kafkalab", appauthor=False)) / FILE_NAME


class LessonProgress:
    """Tracks which lessons are finished and where the others were left, by lesson key. If the progress file is corrupt or uses a newer
    format, it is left untouched and progress is kept only in memory.
    """

    def __init__(self, path: Path | None = None) -> None:
        self._path = default_path() if path is None else path
        self._done: set[str] = set()
        self.steps: dict[str, str] = {}
        """The id of the step at which each unfinished lesson was left."""
        self._load()

    @property
    def done(self) -> frozenset[str]:
        return frozenset(self._done)

    def is_done(self, key: str) -> bool:
        return key in self._done

    def mark_done(self, key: str) -> None:
        """Mark a lesson as finished, merging in progress saved by other processes."""
        self._done.add(key)
        self.mark_step(key, "")

    def mark_step(self, key: str, step_id: str) -> None:
        """Remember the step at which a lesson can be resumed. An empty id forgets it."""
        stored = self._load()
        self.steps = {name: step for name, step in {**self.steps, key: step_id}.items() if step}
        if stored is None:
            return
        stored.pop("steps", None)
        try:
            self._path.parent.mkdir(parents=True, exist_ok=True)
            with whole_file(self._path, "utf-8") as file:
                json.dump({**stored, "done": sorted(self._done), **({"steps": self.steps} if self.steps else {})}, file, indent=2)
        except OSError as e:
            _log.warning("cannot save lesson progress to %s: %s", self._path, e.strerror)

    def _load(self) -> dict[str, Any] | None:
        """Load the progress file and return its content. Returns None if the file must not be overwritten."""
        try:
            content = self._path.read_bytes()
            stored = json.loads(content.decode(encoding_of(content))) if content else {"format": FORMAT, "done": []}
        except FileNotFoundError, NotADirectoryError:
            return {"format": FORMAT}
        except OSError, ValueError, RecursionError:
            stored = {}
        done = stored.get("done") if isinstance(stored, dict) and stored.get("format") == FORMAT else None
        if isinstance(done, list) and all(isinstance(key, str) for key in done):
            self._done.update(done)
            steps = stored.get("steps")
            self.steps = {key: step for key, step in steps.items() if isinstance(step, str)} if isinstance(steps, dict) else {}
            return dict(stored)
        _log.warning(
            "%s is damaged or was written by a newer version of KafkaLab. The file is left unchanged, and new progress is not saved.",
            self._path,
        )
        return None
