"""The paths where the desktop app stores its files."""

from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.saved import preferences
from kafkalab.cluster.saved.library import Library, default_data_dir, folder_for

NAME: Final = "kafkalab"


def with_folder(options: ClusterOptions) -> ClusterOptions:
    """If the options do not specify a data directory, set it to the default for the cluster's mode."""
    return replace(options, data_dir=folder_for(options, default_data_dir()))


def folder_of(options: ClusterOptions) -> Path:
    """The cluster's data directory."""
    folder = with_folder(options).data_dir
    assert folder is not None, "the window's cluster is kept"
    return folder


def settings_path() -> Path:
    """The path of the UI settings file."""
    return preferences.settings_path()


def library_beside(settings_file: Path) -> Library:
    """Return the collection of saved clusters that is stored next to the given settings file."""
    return Library(settings_file.parent / "saved-clusters", default_data_dir())
