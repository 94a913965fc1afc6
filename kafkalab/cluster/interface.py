"""The interface for running commands and queries on a KafkaLab cluster, and a base class for proxies that forward these calls."""

from collections.abc import Callable
from functools import wraps
from typing import Any, Final

from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import ClusterCommands, ForwardedCommands
from kafkalab.cluster.queries.joins import JoinQueries
from kafkalab.cluster.queries.logs import LogQueries
from kafkalab.cluster.queries.runs import RunQueries
from kafkalab.cluster.queries.schemas import SchemaQueries
from kafkalab.cluster.queries.state import StateQueries
from kafkalab.cluster.queries.stepping import SteppingQueries
from kafkalab.cluster.queries.traces import TraceQueries
from kafkalab.cluster.query import Query, queries_of


class ClusterInterface(StateQueries, LogQueries, RunQueries, SteppingQueries, ClusterCommands, JoinQueries, TraceQueries, SchemaQueries):
    """The interface of a KafkaLab cluster, which may run in another process. All methods block, and raise :class:`HostError` on failure."""


QUERIES: Final = queries_of(ClusterInterface)


class ClusterProxy(ForwardedCommands, ClusterInterface):
    """Passes every command and query to :meth:`forward`."""

    def forward(self, method: str, /, *args: Any, **named: Any) -> Any:
        """Call a method on the underlying cluster and return the result."""
        raise NotImplementedError

    def execute(self, call: Call) -> Any:
        """Forward a command to the underlying cluster."""
        return self.forward(call.name, *call.args, **call.named)


def _forwarded(query: Query) -> Callable[..., Any]:
    @wraps(query.method)
    def forward(self: ClusterProxy, *args: Any, **named: Any) -> Any:
        return self.forward(query.name, *args, **named)

    return forward


for _query in QUERIES.values():
    setattr(ClusterProxy, _query.name, _forwarded(_query))
