"""How a core sends requests to other nodes; implemented with sockets and by the simulator."""

from __future__ import annotations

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

        It gets the decoded response, or None when the node was unreachable, did not answer in time, or closed the
        connection. Requests to one node are sent in the order of the calls, and answered in that order. ``version``
        None means the highest version served.
        """
