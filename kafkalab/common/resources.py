"""Locates the ``resources`` directory. It is next to the package in a source checkout, and inside the package after installation."""

from pathlib import Path


def resources_dir() -> Path | None:
    """Return the resources directory, or None if it is missing. In ``kafkalab-headless``, the directory contains only the lists of JAR
    files.
    """
    package = Path(__file__).resolve().parents[1]
    for candidate in (package / "resources", package.parent / "resources"):
        if (candidate / "java").is_dir():
            return candidate
    return None


def manual_dir() -> Path | None:
    """Return the directory that contains the manual pages, or None if they are not installed."""
    folder = resources_dir()
    return folder / "manual" if folder is not None and (folder / "manual" / "index.md").exists() else None
