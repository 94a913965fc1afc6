"""The keys, users and ACLs that a Compose project gives its cluster."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kafkalab.engine.common.acls import Acl
    from kafkalab.engine.metadata.scram_arguments import SaltedPassword


@dataclass(frozen=True, slots=True, repr=False)
class AccessSetup:
    """Settings that contain secrets. They exist only in memory, and are never saved or shown."""

    config: Mapping[str, str] = field(default_factory=dict)
    """The key store, trust store and JAAS configs for all nodes. Config provider variables in them are not expanded."""
    node_configs: Mapping[int, Mapping[str, str]] = field(default_factory=dict)
    """The configs that override ``config``, keyed by node id."""
    passwords: tuple[SaltedPassword, ...] = ()
    acls: tuple[Acl, ...] = ()


@dataclass(frozen=True, slots=True)
class ComposeSource:
    """How a Compose project was read. A saved cluster uses this to read its :class:`AccessSetup` again. All paths are absolute."""

    paths: tuple[str, ...]
    service: str | None = None
    env_files: tuple[str, ...] = ()
    root: str | None = None
    directory: str | None = None
