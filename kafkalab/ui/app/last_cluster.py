"""Remembers which cluster the user had open last, and decides whether the app can start with it."""

from dataclasses import replace
from typing import Final, NamedTuple

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.saved.entry import SavedCluster
from kafkalab.cluster.saved.library import DEFAULT_KEY, Library
from kafkalab.ui.bridge.saved_clusters import Switcher, tell_window
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import tr, tr_message

KEY_SETTING: Final = "last_cluster/key"
READ_ONLY_SETTING: Final = "last_cluster/read_only"
"""``--read-only`` does not change a saved cluster, but must still apply when the cluster is reopened."""


class LastCluster(NamedTuple):
    entry: SavedCluster | None = None
    """None if the app should start as it does the first time."""
    complaint: str = ""
    """Why the last cluster is not reopened, if the user needs to know."""


def note_last_cluster(settings: WindowSettings, entry: SavedCluster) -> None:
    """Make this the cluster to reopen. The settings are written at once, so that a second start finds it."""
    settings.put(KEY_SETTING, entry.key)
    settings.put(READ_ONLY_SETTING, entry.is_read_only)
    settings.save()


def find_last_cluster(settings: WindowSettings, library: Library) -> LastCluster:
    """Look up the cluster to reopen.

    The default cluster always starts with the default options, so it needs no entry. A cluster that another window has open is returned,
    so that the user is offered that window.
    """
    key = settings.text(KEY_SETTING, DEFAULT_KEY)
    entry = next((entry for entry in library.entries() if entry.key == key), None) if key != DEFAULT_KEY else None
    if entry is None:
        return LastCluster()
    if entry.folder is None:
        return LastCluster(replace(entry, is_read_only=entry.is_read_only or settings.flag(READ_ONLY_SETTING, False)))
    if reason := _why_not_open(library, entry):
        return LastCluster(complaint=tr("Could not reopen {name}. {reason}").format(name=entry.name, reason=reason))
    return LastCluster(entry)


def _why_not_open(library: Library, entry: SavedCluster) -> str:
    assert entry.folder is not None
    listed = Switcher(library, library.of_options(ClusterOptions())).look_at(entry)
    if listed.is_missing:
        return tr("No cluster was found in {folder}.").format(folder=entry.folder)
    if listed.is_used_elsewhere and not tell_window(entry.folder, show=False):
        return tr("Another process is using it.")
    return tr_message(listed.problem)
