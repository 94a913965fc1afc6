"""The feature levels that KafkaLab supports (KIP-584, KIP-1022)."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.metadata_versions import METADATA_VERSIONS, metadata_version

KRAFT_VERSION_FEATURE: Final = "kraft.version"
METADATA_VERSION_FEATURE: Final = "metadata.version"
METADATA_VERSION: Final = METADATA_VERSIONS[-1].level
"""The latest supported metadata.version level (4.4-IV2)."""
DIRECTORIES_SINCE: Final = 17
"""The first metadata.version that records each replica's log directory (KIP-858)."""
SUPPORTED_FEATURES: Final[Mapping[str, tuple[int, int]]] = MappingProxyType(
    {
        "eligible.leader.replicas.version": (0, 1),
        "group.version": (0, 1),
        KRAFT_VERSION_FEATURE: (0, 1),
        METADATA_VERSION_FEATURE: (METADATA_VERSIONS[0].level, METADATA_VERSION),
        "share.version": (0, 2),
        "streams.version": (0, 1),
        "transaction.version": (0, 2),
    }
)
"""The minimum and maximum supported level of each feature."""
INITIAL_FEATURE_LEVELS: Final[Mapping[str, int]] = MappingProxyType(
    {
        "eligible.leader.replicas.version": 1,
        "group.version": 1,
        METADATA_VERSION_FEATURE: METADATA_VERSION,
        "share.version": 2,
        "streams.version": 1,
        "transaction.version": 2,
    }
)
"""The finalized feature levels that a new cluster starts with."""

_DEFAULT_SINCE: Final[Mapping[str, tuple[tuple[int, int], ...]]] = MappingProxyType(
    {
        KRAFT_VERSION_FEATURE: ((1, 21),),
        "transaction.version": ((1, 24), (2, 24)),
        "group.version": ((1, 22),),
        "eligible.leader.replicas.version": ((1, 26),),
        "share.version": ((1, 28), (2, 31)),
        "streams.version": ((1, 29),),
    }
)
"""The feature levels used by default when storage is formatted. The features are listed in the same order as in Kafka.

Each feature maps to (level, metadata.version) pairs. A pair gives the first metadata.version in which that level is the default.
"""
FEATURE_ORDER: Final = tuple(_DEFAULT_SINCE)
_NEEDED_METADATA_VERSION: Final[Mapping[tuple[str, int], int]] = MappingProxyType({("eligible.leader.replicas.version", 1): 23})


def default_level(feature: str, metadata_version: int) -> int:
    """A feature's default level when storage is formatted with the given metadata.version."""
    return max((level for level, since in _DEFAULT_SINCE[feature] if since <= metadata_version), default=0)


def unmet_dependency(feature: str, level: int, levels: Mapping[str, int]) -> str | None:
    """Check that a feature level's dependencies on other features are satisfied.

    Return a description of the unmet dependency, or None. This check does not apply to metadata.version.
    """
    present = levels.get(METADATA_VERSION_FEATURE)
    lowest = METADATA_VERSIONS[0]
    if level >= 1 and (present is None or present < lowest.level):
        return f"{feature} could not be set to {level} because it depends on {METADATA_VERSION_FEATURE}={lowest.level} ({lowest.name})"
    needed = _NEEDED_METADATA_VERSION.get((feature, level))
    if needed is not None and (present is None or present < needed):
        return f"{feature} could not be set to {level} because it depends on {METADATA_VERSION_FEATURE} level {needed}"
    return None


def levels_to_raise(levels: Mapping[str, int]) -> dict[str, int]:
    """Return the upgrades that would bring the given feature levels up to the defaults for a new cluster.

    metadata.version comes first, because other features depend on it.
    """
    names = sorted(INITIAL_FEATURE_LEVELS, key=lambda name: name != METADATA_VERSION_FEATURE)
    return {name: INITIAL_FEATURE_LEVELS[name] for name in names if levels.get(name, 0) < INITIAL_FEATURE_LEVELS[name]}


def level_text(feature: str, level: int) -> str:
    """Format a feature level as Kafka does. metadata.version levels are shown as release names."""
    if feature != METADATA_VERSION_FEATURE:
        return str(level)
    return version.name if (version := metadata_version(level)) else f"UNKNOWN {level}"


def upgrade_command(levels: Mapping[str, int], address: str | None = None) -> str:
    """Return the CLI command that upgrades features to the given levels."""
    features = " ".join(f"--feature {name}={level}" for name, level in levels.items())
    return f"kafka-features.sh --bootstrap-server {address or 'HOST:PORT'} upgrade {features}"
