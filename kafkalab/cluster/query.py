"""Defines cluster queries. These definitions are used to generate the JSON schemas and the methods of the cluster proxy classes.

A query is a method of :class:`~kafkalab.cluster.interface.ClusterInterface` decorated with :func:`query`. A query observes the cluster,
whereas a command (:mod:`kafkalab.cluster.command`) changes it. Queries have no menu entry or text command, and do not appear in recordings.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Any


@dataclass(frozen=True, slots=True)
class Query:
    """A query definition. The argument and result types come from the method's annotations."""

    name: str
    is_read_only: bool
    method: Callable[..., Any] = field(repr=False)
    is_local_only: bool = False


def query[F: Callable[..., Any]](*, read_only: bool = True, local_only: bool = False) -> Callable[[F], F]:
    """Mark a method as a query. Its arguments and result must be JSON-serializable; see :mod:`kafkalab.cluster.queries.serialization`.

    :param read_only: False if the method changes state that other queries depend on, as ``clear_ledger`` does.
    :param local_only: see :func:`~kafkalab.cluster.command.command`.
    """

    def mark(method: F) -> F:
        method.__dict__["query"] = Query(method.__name__, read_only, method, local_only)
        return method

    return mark


def queries_of(holder: type) -> Mapping[str, Query]:
    """Return all queries that a class defines or inherits, keyed by name."""
    members = (member for base in reversed(holder.__mro__) for member in vars(base).values())
    return MappingProxyType({member.query.name: member.query for member in members if hasattr(member, "query")})
