"""Finds the folder ``resources``: beside the package in a checkout, inside it in an installation."""

from __future__ import annotations

from pathlib import Path


def resources_dir() -> Path | None:
    """The folder of fonts, icons, translations, lessons and the manual; None if this copy was installed without it."""
    package = Path(__file__).resolve().parents[2]
    for candidate in (package / "resources", package.parent / "resources"):
        if (candidate / "fonts").is_dir():
            return candidate
    return None
