"""Detects Apache Kafka log directories, and opens those that contain a single-node cluster.

The node must be both a broker and the only controller (``process.roles=broker,controller``), as in Kafka's quick start. Any other Kafka log
directory is rejected. The error message explains what the directory contains and how to read the data.
"""

import logging
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.cluster.data_dir.stored_metadata import metadata_directory, read_stored_metadata
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER, ClusterPlan, NodePlan, listed, remembered_plan
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.config import ConfigError, read_properties
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE
from kafkalab.engine.log.reader import LogDirReader

_log = logging.getLogger(__name__)

COMBINED: Final = frozenset({BROKER, CONTROLLER})
_UNLIMITED_RETENTION: Final = (
    ("log.retention.ms", "-1", ("log.retention.ms", "log.retention.minutes", "log.retention.hours")),
    ("offsets.retention.minutes", str(2**31 - 1), ("offsets.retention.minutes",)),
)
"""The configs that disable retention limits, as (key, value, related keys) entries. An entry is skipped if the user has set any of its
related keys.
"""


def keeping_records(config: Mapping[str, str]) -> dict[str, str]:
    """Return configs that disable retention limits for a log directory written by Apache Kafka. Limits that are set in ``config`` are not
    overridden.

    The original retention settings are unknown, because ``server.properties`` is not in the log directory. If Kafka's defaults were used,
    all records and offsets older than a week would be deleted a minute after startup.
    """
    kept = {name: value for name, value, instead in _UNLIMITED_RETENTION if not config.keys() & set(instead)}
    return {**kept, **config}


def find_kafka_node(data_dir: Path) -> ClusterPlan | None:
    """Return the single-node Apache Kafka cluster in this directory, or None.

    :raises HostError: if the directory belongs to an Apache Kafka node that cannot run standalone.
    """
    known = remembered_plan(data_dir)
    has_node = (data_dir / META_PROPERTIES_FILE).exists()
    if known is not None and not known.is_left_by_kafka:
        return None  # The directory already holds a KafkaLab cluster, which takes precedence.
    if not has_node:
        if _partitions(data_dir):
            raise _refusal(data_dir, translatable("contains Apache Kafka logs, but no meta.properties file with a cluster id"))
        return None
    identity = _identity(data_dir)
    if "node.id" not in identity:
        text = translatable("belongs to broker {node_id} of a ZooKeeper-based Apache Kafka cluster, which KafkaLab cannot start")
        raise _refusal(data_dir, text.format(node_id=identity.get("broker.id", "?")))
    node_id, cluster_id = int(identity["node.id"]), identity["cluster.id"]
    rack = _check_single_node(data_dir, node_id, identity.get("directory.id"))
    if known is not None and (known.cluster_id, known.nodes[0].node_id) == (cluster_id, node_id):
        return known
    return ClusterPlan(cluster_id, (NodePlan(node_id, COMBINED, (), is_folder_itself=True, rack=rack),))


def log_kafka_node(data_dir: Path, found: ClusterPlan | None) -> None:
    """If the directory contains data from an Apache Kafka node, log whether that node will be started."""
    if found is not None:
        _log.info("starting %s as node %d of Apache Kafka cluster %s", data_dir, found.nodes[0].node_id, found.cluster_id)
    elif (data_dir / META_PROPERTIES_FILE).exists():
        _log.warning("%s contains both a KafkaLab cluster and an Apache Kafka node; starting only the KafkaLab cluster", data_dir)


def _identity(data_dir: Path) -> Mapping[str, str]:
    """Read ``meta.properties``. All versions of the file format are supported."""
    path = data_dir / META_PROPERTIES_FILE
    try:
        found = {entry.key: entry.value for entry in read_properties(path)}
    except ConfigError as error:
        raise HostError(joined((error, "."), "")) from error
    if "node.id" in found and not (found["node.id"].isdecimal() and found.get("cluster.id")):
        raise HostError(
            translatable("{path} does not contain a valid node id and cluster id. Fix the file or choose another directory.").format(
                path=path
            )
        )
    return found


def _check_single_node(data_dir: Path, node_id: int, directory_id: str | None) -> str | None:
    """Check that the node is both a broker and the only quorum voter, and that it has a single log directory. Return the node's rack.

    :raises HostError: if any of these checks fails.
    """
    if not metadata_directory(data_dir).is_dir():
        if _partitions(data_dir):
            text = translatable("does not contain the metadata log (Apache Kafka node {node_id} stores it in another log directory)")
            raise _refusal(data_dir, text.format(node_id=node_id))
        return None  # The directory was formatted, but the node was never started.
    try:
        stored = read_stored_metadata(data_dir)
    except StorageError as error:
        raise HostError(translatable("{error}. Repair it or choose another directory.").format(error=error)) from error
    others = stored.voter_ids - {node_id}
    if others:
        text = translatable("belongs to {role} {node_id} of an Apache Kafka cluster, which cannot start without {others}")
        role = translatable("node") if node_id in stored.voter_ids else translatable("broker")
        noun = translatable("controller") if len(others) == 1 else translatable("controllers")
        raise _refusal(data_dir, text.format(role=role, node_id=node_id, others=joined((noun, listed(others)), " ")))
    brokers = stored.image.brokers
    if not brokers:
        return None
    if node_id not in brokers:
        text = translatable("belongs to controller {node_id} of an Apache Kafka cluster; the records are on {brokers}")
        noun = translatable("broker") if len(brokers) == 1 else translatable("brokers")
        raise _refusal(data_dir, text.format(node_id=node_id, brokers=joined((noun, listed(brokers)), " ")))
    directories = {uuid_to_text(log_dir_id) for log_dir_id in brokers[node_id].log_dirs}
    if directories - {directory_id}:
        text = translatable("is incomplete: Apache Kafka node {node_id} needs {count} log directories, and this is only one of them")
        raise _refusal(data_dir, text.format(count=len(directories), node_id=node_id))
    return brokers[node_id].rack


def _partitions(data_dir: Path) -> list[Path]:
    """Return the partition directories, sorted so that internal topics come last."""
    try:
        found = [(tp.topic.startswith("__"), reader.directory) for tp, reader in LogDirReader(data_dir).partitions().items()]
    except OSError:
        return []
    return [path for _, path in sorted(found) if any(path.glob("*.log"))]


def _refusal(data_dir: Path, what: str) -> HostError:
    around = remembered_plan(data_dir.parent)
    if around is not None and data_dir.name in [node.directory_name for node in around.nodes]:
        text = translatable("The data directory {path} {reason}. Start the whole cluster from {parent} instead.")
        return HostError(text.format(path=data_dir, reason=what, parent=data_dir.parent))
    example = next(iter(_partitions(data_dir)), data_dir)
    quoted = f'"{example}"' if " " in str(example) else str(example)
    text = translatable("The data directory {path} {reason}. Choose another directory, or inspect this one with: {command}")
    return HostError(text.format(path=data_dir, reason=what, command=f"kafkalab dump-log --files {quoted} --print-data-log"))
