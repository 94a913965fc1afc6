"""Exposes the saved clusters to the UI, and forwards the UI's requests to switch clusters."""

import threading
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from enum import Enum, auto
from pathlib import Path
from typing import Final, NamedTuple

from PySide6.QtCore import QObject, Signal

from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.commands.cluster import CLIENT_COMMANDS, NEEDS_OWN_CLUSTER
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.ensemble import DEFAULT_ZOOKEEPER_PORT, ENSEMBLE_SIZES
from kafkalab.cluster.plan.layout import BROKER, NODES_MAX, remembered_plan
from kafkalab.cluster.plan.listeners import DEFAULT_PORT
from kafkalab.cluster.saved.entry import SavedCluster
from kafkalab.cluster.saved.folders import holds_cluster, is_of_kafka, size_of
from kafkalab.cluster.saved.library import DEFAULT_KEY, Library, bootstrap_address, free_name, why_not_name
from kafkalab.cluster.saved.presets import PRESETS
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.log.disk.dir_lock import LOCK_FILE, DirLock
from kafkalab.lab.control.discovery import RunningLab, lab_at, running_labs, why_incompatible
from kafkalab.ui.language import tr

__all__ = [
    "CLIENT_COMMANDS",
    "DEFAULT_KEY",
    "DEFAULT_PORT",
    "DEFAULT_ZOOKEEPER_PORT",
    "ENSEMBLE_SIZES",
    "NEEDS_OWN_CLUSTER",
    "NODES_MAX",
    "PRESETS",
    "ComposePreview",
    "Listed",
    "OtherServices",
    "SavedCluster",
    "Switch",
    "Switcher",
    "bootstrap_address",
    "free_name",
    "holds_cluster",
    "is_lab",
    "lab_entry",
    "tell_window",
    "why_not_name",
]

_LAB_PREFIX: Final = "lab:"


def lab_entry(lab: RunningLab) -> SavedCluster:
    """Create the cluster list entry for a running ``Lab``. Such an entry is never saved."""
    return SavedCluster(key=_LAB_PREFIX + lab.bootstrap_servers, name=lab.name, address=lab.bootstrap_servers, opened_ms=lab.started_ms)


def is_lab(entry: SavedCluster) -> bool:
    """Whether an entry was created by :func:`lab_entry`."""
    return entry.key.startswith(_LAB_PREFIX)


@dataclass(frozen=True, slots=True)
class Switch:
    """A request to switch to another cluster."""

    target: SavedCluster
    copy_name: str = ""
    """If set, the app copies the target cluster under this name and switches to the copy. The copy is made after the current cluster has
    stopped.
    """
    complaint: str = ""
    """An error message to display in the new window after switching clusters."""


@dataclass(frozen=True, slots=True)
class Listed:
    """A saved cluster, with details read from its data directory. Numeric fields are -1 if their value is unknown."""

    entry: SavedCluster
    is_open: bool
    is_used_elsewhere: bool = False
    is_of_kafka: bool = False
    is_missing: bool = False
    """Whether the cluster's data is missing from its directory, even though the cluster has been started before."""
    brokers: int = -1
    size_bytes: int = -1
    problem: str = ""


class OtherServices(Enum):
    """Who starts the services of a Compose project that KafkaLab does not replace."""

    NONE = auto()
    UP = auto()
    OVERRIDE = auto()


class ComposePreview(NamedTuple):
    """The cluster of a Compose project, with the sections of a report for the user."""

    entry: SavedCluster
    sections: dict[str, list[str]]
    deletes_data: bool


class Switcher(QObject):
    """Holds the saved clusters, and tracks which one is open."""

    switch_asked = Signal(object)  # emits a Switch object
    window_asked = Signal(object)  # emits a SavedCluster object
    renamed = Signal()

    def __init__(self, library: Library, current: SavedCluster) -> None:
        super().__init__()
        self.library = library
        self.current = current
        self.open_keys: Callable[[], Collection[str]] = tuple
        """Returns the keys of the clusters that are open in any of the app's windows."""
        self.own_addresses: Callable[[], Collection[str]] = tuple
        """A callback that returns the broker addresses of all clusters hosted by this app."""

    def request(self, switch: Switch) -> None:
        """Open a cluster. If the target is a running ``Lab`` or an external cluster, and this window is already hosting a cluster, the
        target opens in a new window. This keeps the hosted cluster running.
        """
        if self.current.options is not None and switch.target.options is None:
            self.window_asked.emit(switch.target)
        else:
            self.switch_asked.emit(switch)

    def listing(self) -> tuple[list[Listed], list[str]]:
        """Return two lists: the saved clusters and running ``Lab`` instances, and an error message for each entry that could not be read.
        Do not call this from the Qt thread.
        """
        entries, problems = self.library.read()
        own = set(self.own_addresses())
        entries += [lab_entry(lab) for lab in running_labs() if own.isdisjoint(lab.bootstrap_servers.split(","))]
        if all(entry.key != self.current.key for entry in entries):
            entries.append(self.current)
        return [self.look_at(entry) for entry in entries], problems

    def look_at(self, entry: SavedCluster) -> Listed:
        """Read the current state of a cluster's directory."""
        is_open, options, folder = entry.key == self.current.key, entry.options, entry.folder
        if is_lab(entry):
            lab = lab_at(entry.address)
            problem = tr("This cluster's process has exited.") if lab is None else why_incompatible(lab)
            # Compare the timestamps too. If a ``Lab`` was restarted on the same ports, it is not the instance that the app has open.
            return Listed(entry, is_open and entry.opened_ms == self.current.opened_ms, problem=problem)
        if options is None or folder is None:
            return Listed(entry, is_open)
        try:
            plan, of_kafka = remembered_plan(folder), is_of_kafka(folder)
            roles = options.node_roles(folder)
            return Listed(
                entry,
                is_open,
                is_used_elsewhere=not is_open and (folder / LOCK_FILE).exists() and DirLock.holder(folder) is not None,
                is_of_kafka=of_kafka,
                is_missing=bool(entry.opened_ms) and entry.key != DEFAULT_KEY and not holds_cluster(folder),
                brokers=1 if of_kafka else sum(BROKER in names for names in roles.values()),
                size_bytes=-1 if plan is None else size_of(folder, plan),
            )
        except (HostError, OSError) as error:
            return Listed(entry, is_open, problem=str(error))

    def read_compose(self, path: Path, *, kafka_defaults: bool = False, others: OtherServices = OtherServices.NONE) -> ComposePreview:
        """Parse a Compose file, and plan its cluster. Do not call this from the Qt thread.

        :raises HostError: if the file is invalid or does not define a cluster that KafkaLab can start, or Docker is needed but not usable.
        """
        from kafkalab.cluster.containers.compose.cluster import read_compose
        from kafkalab.cluster.containers.compose.project import override_file
        from kafkalab.cluster.containers.docker.choices import Prepared, prepare_override, prepare_up

        files = [path, *filter(None, [override_file(path)])]
        try:
            if others is OtherServices.NONE:
                options, report = read_compose(files, kafka_defaults=kafka_defaults)
                prepared = Prepared(options, report.sections())
            else:
                prepare = prepare_up if others is OtherServices.UP else prepare_override
                prepared = prepare(files, kafka_defaults=kafka_defaults)
        except ConfigError as e:
            raise HostError(str(e)) from e
        entry = replace(self.library.of_options(prepared.options), containers=prepared.containers)
        return ComposePreview(entry, prepared.sections, prepared.deletes_data)

    def check_address(self, address: str, cancel: threading.Event, properties_file: str = "") -> None:
        """Raise an error if no Kafka cluster responds at the address, or if the address belongs to the current cluster."""
        from kafkalab.cluster.attached.host import probe

        cluster_id, folder = probe(address, cancel, ClientSecurity.of_file(properties_file)).cluster_id, self.current.folder
        own = None if folder is None or self.look_at(self.current).problem else remembered_plan(folder)
        if own is not None and own.cluster_id == cluster_id:
            raise HostError(tr("That address belongs to the current cluster. Enter the address of a different cluster."))


def tell_window(folder: Path, *, show: bool) -> bool:
    """Return whether another app window has this data directory open and is reachable. If ``show`` is set, also bring that window to the
    front.
    """
    try:
        from kafkalab.ui.bridge.one_window import has_window, raise_window
    except ImportError:
        # QtNetwork can fail to load even if the rest of Qt works, because it needs additional system libraries.
        return False
    return raise_window(folder) if show else has_window(folder)
