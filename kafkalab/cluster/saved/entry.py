"""Defines a saved cluster entry and the format of the file that stores it."""

import hashlib
import json
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from types import NoneType
from typing import TYPE_CHECKING, Any, Final

import msgspec

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.access import ComposeSource
from kafkalab.cluster.plan.nodes import NodeOptions

if TYPE_CHECKING:
    from kafkalab.cluster.containers.docker.up import UpPlan
    from kafkalab.cluster.project.procfile import ProjectStart

FILE_VERSION: Final = 1
_ENTRY_TYPES: Final = {
    "name": str,
    "preset": str,
    "address": str,
    "properties_file": str,
    "is_read_only": bool,
    "opened_ms": int,
    "noted_digest": str,
}
_UNSAVED_OPTIONS: Final = (
    "access",
    "cluster_id",
    "topics",
    "connect",
    "control",
    "fast",
    "relay",
    "schema_registry",
    "schema_registry_port",
    "schema_registry_host",
    "wait_at_breakpoints",
)
"""Options that are never saved, because they would have unwanted effects on later runs.

If saved, ``cluster_id`` would give a copy of the cluster the same id as the original. ``topics`` would re-create deleted topics,
``connect`` would require Java on every start, and ``control`` would keep the control API exposed to the network. The schema registry
options are stored in the data directory instead, ``access`` contains secrets, and ``relay`` is useful only while containers run.
``fast`` and ``wait_at_breakpoints`` would make a later run differ from Kafka without being asked to.
"""
_OPTION_TYPES: Final = {
    **{option.name: type(option.default) for option in fields(ClusterOptions) if option.name not in _UNSAVED_OPTIONS},
    "port": (int, NoneType),
    "host": (str, NoneType),
    "advertised_host": (str, NoneType),
    "data_dir": str,
    "config": dict,
    "racks": list,
    "nodes": list,
    "compose_source": (dict, NoneType),
    "secure": (bool, NoneType),
    "kafka_version": (str, NoneType),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedCluster:
    """A saved cluster entry. It stores the options for a local cluster, or the address of an external cluster."""

    key: str
    """A permanent identifier, also used as the name of the entry's file."""
    name: str
    options: ClusterOptions | None = None
    preset: str = ""
    """The key of the preset that the cluster was created from, if any."""
    address: str = ""
    properties_file: str = ""
    """The client properties file for connecting to an external cluster. Passwords are stored only in that file."""
    is_read_only: bool = False
    opened_ms: int = 0
    """When the cluster was last opened, or 0 if it has never been opened."""
    noted_digest: str = field(default="", compare=False)
    """A digest of the options that were saved when the cluster was opened. If the options in the file no longer match this digest, the user
    has edited the file.
    """
    containers: UpPlan | None = field(default=None, compare=False)
    """The containers to run with the cluster. They are never saved, so Docker runs only when the user asks for it."""
    project: ProjectStart | None = field(default=None, compare=False)
    """The Procfile to open with the cluster. It is never saved, so services start only when the user asks for it."""

    @property
    def folder(self) -> Path | None:
        """The data directory, or None for an external cluster."""
        return None if self.options is None else self.options.data_dir


def to_json(entry: SavedCluster) -> str:
    """Serialize an entry to the JSON text stored in its file."""
    data: dict[str, Any] = {"version": FILE_VERSION, **{name: getattr(entry, name) for name in _ENTRY_TYPES}}
    if entry.options is not None:
        options = {name: getattr(entry.options, name) for name in _OPTION_TYPES}
        # Do not save --no-secure, because it applies only until the cluster stops. If it were saved, it would keep disabling security even
        # after the user had secured the cluster.
        options["secure"] = entry.options.secure or None
        options["nodes"] = msgspec.to_builtins(entry.options.nodes)
        options["compose_source"] = msgspec.to_builtins(entry.options.compose_source)
        data["options"] = {**options, "data_dir": str(entry.folder), "config": dict(entry.options.config)}
    return json.dumps(data, indent=2) + "\n"


def digest_of(entry: SavedCluster) -> str:
    """Return a hash of the saved cluster's options. The options are serialized and parsed again first, so that they match what would be
    loaded from disk.

    Options with default values are excluded, so introducing a new option does not change existing hashes.
    """
    options, defaults = from_json(entry.key, to_json(entry).encode()).options, ClusterOptions()
    own = {name: value for name in _OPTION_TYPES if (value := getattr(options, name, None)) != getattr(defaults, name)}
    return hashlib.sha256(json.dumps(own, sort_keys=True, default=str).encode()).hexdigest()[:16]


def from_json(key: str, content: bytes) -> SavedCluster:
    """Parse an entry from the content of its file, which may use any Unicode encoding.

    :raises ValueError: if the content does not describe a saved cluster.
    """
    data = json.loads(content)
    entry = SavedCluster(key=key, **{"name": key, **_checked(data, _ENTRY_TYPES)})
    if data.get("version") != FILE_VERSION:
        raise ValueError(f"the file version is {data.get('version')!r}, but this version of KafkaLab supports {FILE_VERSION}")
    if entry.address:
        return entry
    given = _checked(data.get("options", {}), _OPTION_TYPES)
    given["data_dir"] = Path(given.get("data_dir", ""))
    if not given["data_dir"].is_absolute():
        raise ValueError("the file contains neither an address nor an absolute path to a data directory")
    given["racks"] = tuple(map(str, given.get("racks", ())))
    try:
        given["nodes"] = msgspec.convert(given.get("nodes", ()), tuple[NodeOptions, ...])
        given["compose_source"] = msgspec.convert(given.get("compose_source"), ComposeSource | None)
    except msgspec.ValidationError as e:  # Not a ValueError in msgspec 0.19.
        raise ValueError(str(e)) from e
    given["config"] = {name: str(value) for name, value in given.get("config", {}).items()}
    return replace(entry, options=ClusterOptions(**given))


def _checked(data: object, types: dict[str, Any]) -> dict[str, Any]:
    """Check the types of a JSON object's fields, and return the object without any unknown fields."""
    if not isinstance(data, dict):
        raise ValueError("a JSON object was expected")
    for name in data.keys() & types.keys():
        if not isinstance(data[name], types[name]):
            raise ValueError(f"{name} has the invalid value {data[name]!r}")
    return {name: value for name, value in data.items() if name in types}
