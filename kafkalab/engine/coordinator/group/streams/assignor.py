"""The sticky task assignor."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import NamedTuple

Task = tuple[str, int]
"""Subtopology id and partition."""


class TaskRoles(NamedTuple):
    """The tasks of one member."""

    active: frozenset[Task] = frozenset()
    standby: frozenset[Task] = frozenset()
    warmup: frozenset[Task] = frozenset()


class TaskCandidate(NamedTuple):
    """A member, which is one stream thread, as the assignor sees it."""

    process_id: str
    previous: TaskRoles
    """Its part of the previous target assignment."""


def assign(
    members: Mapping[str, TaskCandidate], task_counts: Mapping[str, int], stateful: Collection[str], *, standby_replicas: int
) -> dict[str, TaskRoles]:
    """The target assignment, with an entry for each member id.

    :param task_counts: by subtopology id.
    :param stateful: the ids of the subtopologies that have changelog topics. Only their tasks get standbys.
    """
    raise NotImplementedError
