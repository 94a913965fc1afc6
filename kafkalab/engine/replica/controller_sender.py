"""The interface for sending requests to the active controller."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor


class ControllerSender(Protocol):
    """The connection to the active controller."""

    def send(
        self,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_response: Callable[[DecodedT | None], None],
        *,
        timeout_ms: float = ...,
    ) -> None:
        """Send a request. ``on_response`` receives None if no controller responds in time."""
