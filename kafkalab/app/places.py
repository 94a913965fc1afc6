"""Where the desktop program keeps its files."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.engine.cluster.options import ClusterOptions
from kafkalab.engine.cluster.saved.library import Library, folder_for

NAME: Final = "kafkalab"


def default_data_dir() -> Path:
    """The data folder if none is given."""
    return Path(platformdirs.user_data_dir(NAME, appauthor=False)) / "cluster"


def with_folder(options: ClusterOptions) -> ClusterOptions:
    """The options with the default data folder of their mode if they have none."""
    return replace(options, data_dir=folder_for(options, default_data_dir()))


def folder_of(options: ClusterOptions) -> Path:
    """The data folder of the window's cluster."""
    folder = with_folder(options).data_dir
    assert folder is not None, "the window's cluster is kept"
    return folder


def settings_path() -> Path:
    """The file with the window's settings."""
    return Path(platformdirs.user_config_dir(NAME, appauthor=False)) / "window.ini"


def library_beside(settings_file: Path) -> Library:
    """The saved clusters that belong to the window's settings."""
    return Library(settings_file.parent / "saved-clusters", default_data_dir())
