"""The interface for sending requests to other nodes. It has a socket implementation and a simulated one."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor


class Network(Protocol):
    """Sends requests to other nodes of the cluster, by node id."""

    def send(
        self,
        node_id: int,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_response: Callable[[DecodedT | None], None],
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        """Send a request. ``on_response`` is called exactly once, and never from within this call.

        The callback receives the decoded response, or None if the node was unreachable, the request timed out or the connection was closed.
        Requests to the same node are sent and completed in the order in which they were submitted. If ``version`` is None, the highest
        supported version is used.
        """
