"""Lists the metadata.version levels, their names, and whether each level changed the metadata record format.

The names match Kafka's ``MetadataVersion``. A name without an ``-IV`` suffix means the highest metadata version in that release.
"""

from typing import Final, NamedTuple


class MetadataVersion(NamedTuple):
    """One level of metadata.version."""

    level: int
    release: str
    step: str
    changed_metadata: bool
    """Whether this level introduced metadata records that older levels do not support. Downgrading below this level loses those records."""

    @property
    def name(self) -> str:
        return f"{self.release}-{self.step}"


METADATA_VERSIONS: Final = (
    MetadataVersion(7, "3.3", "IV3", True),
    MetadataVersion(8, "3.4", "IV0", True),
    MetadataVersion(9, "3.5", "IV0", False),
    MetadataVersion(10, "3.5", "IV1", False),
    MetadataVersion(11, "3.5", "IV2", True),
    MetadataVersion(12, "3.6", "IV0", False),
    MetadataVersion(13, "3.6", "IV1", True),
    MetadataVersion(14, "3.6", "IV2", True),
    MetadataVersion(15, "3.7", "IV0", True),
    MetadataVersion(16, "3.7", "IV1", False),
    MetadataVersion(17, "3.7", "IV2", True),
    MetadataVersion(18, "3.7", "IV3", False),
    MetadataVersion(19, "3.7", "IV4", False),
    MetadataVersion(20, "3.8", "IV0", False),
    MetadataVersion(21, "3.9", "IV0", False),
    MetadataVersion(22, "4.0", "IV0", False),
    MetadataVersion(23, "4.0", "IV1", True),
    MetadataVersion(24, "4.0", "IV2", False),
    MetadataVersion(25, "4.0", "IV3", False),
    MetadataVersion(26, "4.1", "IV0", False),
    MetadataVersion(27, "4.1", "IV1", False),
    MetadataVersion(28, "4.2", "IV0", False),
    MetadataVersion(29, "4.2", "IV1", False),
    MetadataVersion(30, "4.3", "IV0", True),
    MetadataVersion(31, "4.4", "IV0", False),
    MetadataVersion(32, "4.4", "IV1", True),
    MetadataVersion(33, "4.4", "IV2", True),
)
"""All levels that Kafka 4.4 supports, from the oldest to the latest stable level."""
_BY_LEVEL: Final = {version.level: version for version in METADATA_VERSIONS}
_BY_NAME: Final = {version.release: version for version in METADATA_VERSIONS} | {version.name: version for version in METADATA_VERSIONS}


def metadata_version(level: int) -> MetadataVersion | None:
    """Return the metadata version with this level, or None if it is unknown."""
    return _BY_LEVEL.get(level)


def metadata_version_named(text: str) -> MetadataVersion | None:
    """Look up a metadata version by release name (``4.3`` or ``4.3.1``) or level name (``4.3-IV0``). Return None if the name is unknown."""
    parts = text.split(".")
    return _BY_NAME.get(".".join(parts[:2]) if len(parts) > 2 else text)


def names_of_metadata_versions() -> str:
    """Return all metadata.version names, formatted for use in a message."""
    return ", ".join(version.name for version in METADATA_VERSIONS)


def changes_metadata(low: int, high: int) -> bool:
    """Whether any ``metadata.version`` between ``low`` (exclusive) and ``high`` (inclusive) introduced new metadata records."""
    return any(version.changed_metadata for version in METADATA_VERSIONS if low < version.level <= high)
