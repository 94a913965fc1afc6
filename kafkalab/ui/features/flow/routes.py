"""Defines identifiers for the arrows in the topic diagram."""

from __future__ import annotations

from typing import Literal, NamedTuple


class Route(NamedTuple):
    """An arrow in the topic diagram that starts or ends at a partition leader."""

    kind: Literal["write", "replicate", "read"]
    partition: int
    leader_id: int
    peer: str | int | tuple[str, str]  # a producer's name, a follower's node id, or a consumer's key
