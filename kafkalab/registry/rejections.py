"""Remembers the latest schema that was rejected for each subject, so that the app can open it."""

import threading
from typing import Final

from kafkalab.analysis.findings.recent import Recent
from kafkalab.registry.config import Config
from kafkalab.registry.entries import Content
from kafkalab.registry.errors import RegistryError
from kafkalab.registry.state import State
from kafkalab.registry.subjects import check_registrable

SUBJECTS_MAX: Final = 50


class Rejections:
    """Thread-safe. Nothing is stored on disk."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._latest: Recent[str, Content] = Recent(SUBJECTS_MAX)

    def add(self, subject: str, content: Content) -> None:
        with self._lock:
            self._latest[subject] = content

    def get(self, subject: str) -> Content | None:
        with self._lock:
            return self._latest.get(subject)

    def take_acceptable(self, state: State) -> list[str]:
        """Remove the schemas that the registry would now accept, and return their subjects."""
        with self._lock:
            rejected = list(self._latest.items())
        subjects = [subject for subject, content in rejected if _is_acceptable(state, subject, content)]
        with self._lock:
            for subject in subjects:
                self._latest.pop(subject, None)
        return subjects


def _is_acceptable(state: State, subject: str, content: Content) -> bool:
    try:
        check_registrable(state, subject, content, normalize=Config.of(state.config(subject)).normalize)
    except RegistryError:
        return False
    return True
