"""Defines identifiers for the arrows in the topic diagram."""

from typing import Literal, NamedTuple

RouteKind = Literal["write", "replicate", "copy", "read"]
"""``replicate`` is the arc beside the brokers. ``copy`` is not drawn, and leads from the leader's newest cell to the follower's."""
Peer = str | int | tuple[str, str]
"""A producer's name, a follower's node id, or a consumer's key."""


class Route(NamedTuple):
    """An arrow in the topic diagram that starts or ends at a partition leader."""

    kind: RouteKind
    partition: int
    leader_id: int
    peer: Peer
    topic: str = ""  # empty for the view's main topic
