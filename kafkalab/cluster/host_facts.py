"""Cluster properties that are available once the cluster has started."""

from dataclasses import dataclass, fields
from pathlib import Path
from typing import Self

from kafkalab.client.security import ClusterAccess
from kafkalab.common.endpoints import ListenerReach


@dataclass(frozen=True, slots=True, kw_only=True)
class HostFacts:
    """A snapshot of selected :class:`~kafkalab.lab.cluster.ClusterHost` properties. Each field has the same name as the corresponding
    property.
    """

    bootstrap_servers: str
    access: ClusterAccess
    reach: tuple[ListenerReach, ...]
    cluster_id: str
    data_dir: Path
    node_ids: tuple[int, ...]
    broker_ids: tuple[int, ...]
    controller_ids: tuple[int, ...]
    zookeeper_connect: str = ""

    @classmethod
    def of(cls, cluster: object, access: ClusterAccess, reach: tuple[ListenerReach, ...]) -> Self:
        """Copy a started cluster's properties. ``access`` and ``reach`` are passed in because ``Lab`` does not expose them."""
        names = {field.name for field in fields(cls)} - {"access", "reach"}
        return cls(access=access, reach=reach, **{name: getattr(cluster, name) for name in names})
