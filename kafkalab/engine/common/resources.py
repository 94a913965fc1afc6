"""Locates the ``resources`` directory. It is next to the package in a source checkout, and inside the package after installation."""

from __future__ import annotations

from pathlib import Path


def resources_dir() -> Path | None:
    """Return the resources directory, or None if it is missing. In ``kafkalab-headless``, the directory contains only the lists of JAR
    files.
    """
    package = Path(__file__).resolve().parents[2]
    for candidate in (package / "resources", package.parent / "resources"):
        if (candidate / "java").is_dir():
            return candidate
    return None
