"""Persists the demo traffic state in the cluster's data directory.

The state records whether the user enabled demo traffic, and which topic and groups were created for it.
"""

import json
import logging
import threading
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any, Final

from kafkalab.cluster.secure.folder import write_file

_log = logging.getLogger(__name__)

FILE_NAME: Final = "sample-traffic.json"
FILE_VERSION: Final = 1


@dataclass(frozen=True, slots=True)
class TrafficState:
    """The contents of the demo traffic state file."""

    enabled: bool | None = None  # None until the user has started or stopped the demo traffic
    topic_id: str = ""
    group_id: str = ""
    analytics_group_id: str = ""  # absent in files written by earlier releases, like the fields below
    expiring_topic_id: str = ""  # the demo topic that was created with a short retention time
    broker_ids: tuple[int, ...] = ()  # the brokers that the cluster had when the app first ran the demo
    requested_topic: str = ""  # the name of a demo topic whose creation has been requested, until its id is known


def read_traffic_state(folder: Path) -> TrafficState | None:
    """Read the demo traffic state. Return None if the file is missing, unreadable or in an unknown format."""
    try:
        data = json.loads((folder / FILE_NAME).read_bytes())
    except OSError, ValueError, RecursionError:
        return None
    match data:
        case {"version": version, "enabled": bool() | None as enabled, "topic_id": str(topic_id), "group_id": str(group_id)}:
            analytics_group_id = data.get("analytics_group_id", "")
            expiring_topic_id = data.get("expiring_topic_id", "")
            broker_ids = data.get("broker_ids", [])
            requested_topic = data.get("requested_topic", "")
            has_texts = all(isinstance(text, str) for text in (analytics_group_id, expiring_topic_id, requested_topic))
            has_ids = isinstance(broker_ids, list) and all(isinstance(broker_id, int) for broker_id in broker_ids)
            if version == FILE_VERSION and has_texts and has_ids:
                return TrafficState(enabled, topic_id, group_id, analytics_group_id, expiring_topic_id, tuple(broker_ids), requested_topic)
    return None


def copy_traffic_state(source: Path, target: Path) -> None:
    """Copy the demo traffic state to a clone of the cluster. The state remains valid because the clone has the same topic ids."""
    if (state := read_traffic_state(source)) is not None:
        _write(target, state)


def delete_traffic_state(folder: Path) -> None:
    """Delete the file that stores the demo workload's state, but only if KafkaLab wrote it."""
    if read_traffic_state(folder) is not None:
        (folder / FILE_NAME).unlink()


class TrafficStore:
    """Thread-safe storage for the demo traffic state of a running cluster.

    If there is no data directory or the file cannot be written, the state is kept in memory instead.
    """

    def __init__(self, folder: Path | None) -> None:
        self._folder = folder
        self._lock = threading.Lock()
        stored = None if folder is None else read_traffic_state(folder)
        self.state = stored or TrafficState()

    def update(self, **changes: Any) -> None:
        """Update the given fields and save the state."""
        with self._lock:
            self.state = replace(self.state, **changes)
            if self._folder is None:
                return
            try:
                _write(self._folder, self.state)
            except OSError as error:
                _log.warning("could not save the demo traffic state: %s", error)


def _write(folder: Path, state: TrafficState) -> None:
    path = folder / FILE_NAME
    if path.exists() and read_traffic_state(folder) is None:
        raise FileExistsError(f"{path} has an unknown format and was left unchanged. Move or delete it.")
    write_file(path, json.dumps({"version": FILE_VERSION, **asdict(state)}, indent=2).encode() + b"\n")
