"""Per-node options for clusters that do not use the default node ids and consecutive ports."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import count
from typing import Final, Literal

NODE_ID_MAX: Final = 2**31 - 1
Role = Literal["broker", "controller", "zookeeper"]


@dataclass(frozen=True, slots=True)
class NodeOptions:
    """The id, roles, ports and configs of one node."""

    node_id: int
    roles: tuple[Role, ...]
    ports: Mapping[str, int] = field(default_factory=dict)
    """The ports of the node's client listeners, keyed by listener name. Use 0 to pick a free port. Listeners that are not listed get their
    ports from the cluster options.
    """
    config: Mapping[str, str] = field(default_factory=dict)
    """The broker configs that override the cluster's configs on this node."""
    # Omitted from repr(), which is part of the digest of a saved cluster.
    advertised_hosts: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The hosts that override the cluster's advertised hosts on this node, keyed by listener name."""


def unused_ids(first: int, used: Collection[int]) -> Iterator[int]:
    """Yield the node ids that are not in ``used``, starting at ``first``."""
    return (node_id for node_id in count(first) if node_id not in used)
