"""Which lessons the learner has finished. The window and the terminal share the file."""

from __future__ import annotations

import json
import logging
from pathlib import Path
from typing import Any, Final

import platformdirs

from kafkalab.engine.common.whole_file import whole_file
from kafkalab.records.text_files import encoding_of

_log = logging.getLogger(__name__)

FORMAT: Final = 1
FILE_NAME: Final = "lesson-progress.json"


def default_path() -> Path:
    """The file beside the window's settings."""
    return Path(platformdirs.user_config_dir("kafkalab", appauthor=False)) / FILE_NAME


class LessonProgress:
    """The keys of the finished lessons. A file that is damaged or of a newer format is left as it is; progress then lasts until
    the program ends."""

    def __init__(self, path: Path | None = None) -> None:
        self._path = default_path() if path is None else path
        self._done: set[str] = set()
        self._load()

    @property
    def done(self) -> frozenset[str]:
        return frozenset(self._done)

    def is_done(self, key: str) -> bool:
        return key in self._done

    def mark_done(self, key: str) -> None:
        """Note a finished lesson, with those that another process has noted meanwhile."""
        self._done.add(key)
        stored = self._load()
        if stored is None:
            return
        try:
            self._path.parent.mkdir(parents=True, exist_ok=True)
            with whole_file(self._path, "utf-8") as file:
                json.dump({**stored, "done": sorted(self._done)}, file, indent=2)
        except OSError as e:
            _log.warning("the progress cannot be written to %s: %s", self._path, e.strerror)

    def _load(self) -> dict[str, Any] | None:
        """Take in the file, and return its content; None if it must not be replaced."""
        try:
            content = self._path.read_bytes()
            stored = json.loads(content.decode(encoding_of(content))) if content else {"format": FORMAT, "done": []}
        except (FileNotFoundError, NotADirectoryError):
            return {"format": FORMAT}
        except (OSError, ValueError, RecursionError):
            stored = {}
        done = stored.get("done") if isinstance(stored, dict) and stored.get("format") == FORMAT else None
        if isinstance(done, list) and all(isinstance(key, str) for key in done):
            self._done.update(done)
            return dict(stored)
        _log.warning("%s is damaged or of a newer KafkaLab. It stays as it is, and new progress is not kept.", self._path)
        return None
