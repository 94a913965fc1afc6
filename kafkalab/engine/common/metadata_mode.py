"""Where a node keeps the cluster's metadata: in the KRaft quorum, in ZooKeeper, or in both during a migration."""

from enum import StrEnum
from typing import Final

ZOOKEEPER: Final = "zookeeper"
"""The node role for a ZooKeeper server. It cannot be combined with other roles."""


class MetadataMode(StrEnum):
    """The metadata mode of a broker or controller: KRaft, ZooKeeper or migrating."""

    KRAFT = "kraft"
    ZOOKEEPER = "zookeeper"
    """The broker registers in ZooKeeper and can be elected controller through ZooKeeper."""
    MIGRATING = "migrating"
    """Corresponds to ``zookeeper.metadata.migration.enable``. The node is either a ZooKeeper-mode broker that also registers with the KRaft
    quorum, or a KRaft controller that also writes to ZooKeeper.
    """
