"""Functions for copying and deleting a cluster's data directory, and for measuring its size."""

import os
import shutil
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from random import SystemRandom
from typing import Final, get_args

from kafkalab.cluster import overrides_file
from kafkalab.cluster.data_dir import incidents_file, output_files
from kafkalab.cluster.data_dir.own_files import delete_node_files, paths_of_node
from kafkalab.cluster.data_dir.project_file import copy_project, delete_project
from kafkalab.cluster.data_dir.registry_state import copy_registry_state, delete_registry_state
from kafkalab.cluster.data_dir.traffic_state import copy_traffic_state, delete_traffic_state
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.ensemble import DEFAULT_ZOOKEEPER_PORT
from kafkalab.cluster.plan.layout import FILE_NAME, ClusterPlan, log_dirs_of, remember_plan, remembered_plan
from kafkalab.cluster.plan.nodes import NodeOptions, Role
from kafkalab.cluster.secure.folder import copy_security, delete_security
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.log.disk.dir_lock import LOCK_FILE, DirLock, DirLocked
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE

CHUNK_BYTES: Final = 1 << 16
_NODE_OPTIONS: Final = frozenset({"brokers", "controllers", "combined", "zookeeper"})

Progress = Callable[[int, int], None]
"""Progress callback that receives the processed and total byte counts. It may raise an exception to cancel the operation."""


def is_of_kafka(folder: Path) -> bool:
    """Whether this is a log directory written by Apache Kafka. The files in such a directory belong to the user, not to KafkaLab."""
    return (folder / META_PROPERTIES_FILE).exists()


def holds_cluster(folder: Path) -> bool:
    """Whether the directory contains data from a KafkaLab cluster or an Apache Kafka node."""
    return (folder / FILE_NAME).exists() or is_of_kafka(folder)


def fitted(options: ClusterOptions, folder: Path) -> ClusterOptions:
    """Return the options with ``folder`` as the data directory. If the directory already holds a cluster, the node options are changed to
    match that cluster.

    :raises HostError: if ``cluster.json`` is invalid.
    """
    known = remembered_plan(folder)
    if known is None or known.is_left_by_kafka:
        return replace(options, data_dir=folder)
    servers = sum(not node.has_left for node in known.zookeepers)
    options = replace(
        options,
        data_dir=folder,
        brokers=sum(not node.has_joined for node in known.brokers) or 1,
        controllers=sum(not node.has_joined for node in known.controllers) or options.controllers,
        zookeeper=servers,
        zookeeper_port=DEFAULT_ZOOKEEPER_PORT if servers and options.port else 0,
        combined=any(len(node.roles) > 1 for node in known.nodes),
        log_dirs=max([1, *(log_dirs_of(folder / node.directory_name) for node in known.nodes)]),
    )
    initial = [node for node in known.nodes if not node.has_joined and (servers or ZOOKEEPER not in node.roles)]
    standard = options.node_roles(folder)
    if all(node.has_left or standard.get(node.node_id) == node.roles for node in initial):
        return options
    return replace(
        options, nodes=tuple(NodeOptions(node.node_id, tuple(role for role in get_args(Role) if role in node.roles)) for node in initial)
    )


def with_stored_layout(options: ClusterOptions, folder: Path, given: Collection[str]) -> ClusterOptions:
    """Take each layout option that is not named in ``given`` from the cluster in ``folder``, if there is one.

    A given option is kept even if it conflicts with the cluster, so that the start reports the conflict and changes nothing.
    """
    try:
        stored = fitted(options, folder) if (folder / FILE_NAME).is_file() else None
    except HostError, OSError:
        stored = None  # The start reports this error.
    if stored is None or ("zookeeper" in given and options.zookeeper and stored.combined):
        return options
    names = {*_NODE_OPTIONS, "log_dirs"}.difference(given)
    if names >= _NODE_OPTIONS:
        # A list of nodes would override the given counts.
        names.add("nodes")
    return replace(options, **{name: getattr(stored, name) for name in names})


def size_of(folder: Path, cluster: ClusterPlan) -> int:
    """Return the total size of a cluster's log segments in bytes. The cluster may be running."""
    total = 0
    for node in cluster.nodes:
        for directory, _, names in os.walk(folder / node.directory_name):
            for name in names:
                with suppress(OSError):  # Skip the file if retention has just deleted it.
                    total += Path(directory, name).stat().st_size if name.endswith(".log") else 0
    return total


def copy_cluster(source: Path, target: Path, progress: Progress) -> None:
    """Copy a cluster to a new directory. The copy gets a new cluster id, so that its nodes can never join the original.

    A copy of a ZooKeeper-mode cluster keeps the original cluster id, because the id is stored in ZooKeeper's transaction logs and
    snapshots.

    :raises HostError: if the cluster is in use or was not created by KafkaLab.
    :raises OSError: if a file cannot be copied. The new directory is then removed.
    """
    if (cluster := _own_cluster(source)) is None:
        return
    is_on_zookeeper = any(not node.has_left for node in cluster.zookeepers)
    cluster_id = cluster.cluster_id if is_on_zookeeper else uuid_to_text(random_uuid(SystemRandom()))
    with _locked(source):
        paths = [path for node in cluster.nodes for path in paths_of_node(source / node.directory_name)]
        _reject_links([*(source / node.directory_name for node in cluster.nodes), *(child for path in paths for child in path.glob("*"))])
        files = [path for path in paths if path.is_file() and path.name != LOCK_FILE]
        done, total = 0, sum(path.stat().st_size for path in files)
        target.mkdir(parents=True)
        try:
            for path in filter(Path.is_dir, paths):
                (target / path.relative_to(source)).mkdir(parents=True, exist_ok=True)
            for path in files:
                copy = target / path.relative_to(source)
                for size in _copy_file(path, copy):
                    done += size
                    progress(done, total)
                if path.name == META_PROPERTIES_FILE:
                    old, new = (f"cluster.id={identifier}".encode() for identifier in (cluster.cluster_id, cluster_id))
                    copy.write_bytes(copy.read_bytes().replace(old, new))
            copy_security(source, target)
            copy_traffic_state(source, target)
            copy_registry_state(source, target)
            copy_project(source, target)
            incidents_file.copy_incidents(source, target)
            overrides_file.copy_overrides(source, target)
            remember_plan(target, replace(cluster, cluster_id=cluster_id))
        except BaseException:
            shutil.rmtree(target, ignore_errors=True)
            raise


def _reject_links(paths: list[Path]) -> None:
    """Reject symbolic links. The data that they point to would be either missing from the copy or shared with the original cluster."""
    for path in filter(Path.is_symlink, paths):
        raise HostError(
            translatable("{path} is a link to another location. Move the linked files into the cluster's data directory first.").format(
                path=path
            )
        )


def _copy_file(source: Path, target: Path) -> Iterator[int]:
    """Copy a file, yielding the size of each chunk.

    Sparse files stay sparse. This matters because index files keep their preallocated size when a broker is killed.
    """
    hole = bytes(CHUNK_BYTES)
    with source.open("rb") as reader, target.open("wb") as writer:
        while chunk := reader.read(CHUNK_BYTES):
            if chunk == hole:
                writer.seek(CHUNK_BYTES, os.SEEK_CUR)
            else:
                writer.write(chunk)
            yield len(chunk)
        writer.truncate()
    # Preserve the modification time. Retention relies on it if a segment's records have no timestamps.
    shutil.copystat(source, target)


def delete_cluster(folder: Path) -> bool:
    """Delete a cluster's files, and remove its directory if that leaves the directory empty. Return whether any other files remain.

    :raises HostError: if the cluster is in use or was not created by KafkaLab.
    :raises OSError: if a file cannot be deleted.
    """
    if not folder.is_dir():
        return False
    if (cluster := _own_cluster(folder)) is not None:
        with _locked(folder):
            for node in cluster.nodes:
                delete_node_files(folder / node.directory_name)
            delete_security(folder)
            delete_traffic_state(folder)
            delete_registry_state(folder)
            delete_project(folder)
            output_files.delete_output(output_files.folder_in(folder))
            incidents_file.delete_incidents(folder / incidents_file.FILE_NAME)
            overrides_file.delete_overrides(folder / overrides_file.FILE_NAME)
            # Delete this file last, so that an interrupted deletion can be retried.
            (folder / FILE_NAME).unlink()
        (folder / LOCK_FILE).unlink(missing_ok=True)
    is_left = any(path.name != LOCK_FILE for path in folder.iterdir())
    with suppress(OSError):  # Removal fails if the directory is not empty, or if it is a link or a mount point.
        folder.rmdir()
    return is_left


def _own_cluster(folder: Path) -> ClusterPlan | None:
    cluster = remembered_plan(folder)
    if is_of_kafka(folder) or (cluster is not None and cluster.is_left_by_kafka):
        raise HostError(translatable("{folder} was created by Apache Kafka, so KafkaLab will not copy or delete it.").format(folder=folder))
    return cluster


@contextmanager
def _locked(folder: Path) -> Iterator[None]:
    try:
        lock = DirLock(folder)
    except DirLocked as e:
        text = translatable("The cluster in {folder} is in use by process {pid}. Stop it first.")
        raise HostError(text.format(folder=folder, pid=e.pid or "?")) from e
    try:
        yield
    finally:
        lock.release()
