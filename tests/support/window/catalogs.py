"""Parses each translation catalog once per process. Parsing them takes far longer than most tests that switch the language."""

from functools import cache
from pathlib import Path
from typing import Final
from unittest.mock import patch

from kafkalab.common.resources import resources_dir
from kafkalab.ui import language

_SHIPPED: Final = resources_dir() / "translations"
_load: Final = language._load


@cache
def _translations(path: Path) -> dict[tuple[str, str], list[str]]:
    with patch.object(language, "_forms", {}) as forms:
        _load(path)
    return forms


def load_cached(path: Path) -> None:
    """Stand in for ``language._load``. A catalog that a test has written is parsed every time."""
    if path.parent == _SHIPPED:
        language._forms.update(_translations(path))
    else:
        _load(path)
