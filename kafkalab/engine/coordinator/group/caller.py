"""The information that the group coordinator needs about a request, apart from the request body."""

from collections.abc import Callable
from typing import Any, NamedTuple

from kafkalab.engine.telemetry.identity import UNIDENTIFIED, ClientIdentity

type Respond[BodyT = Any] = Callable[[BodyT], None]
"""A callback that sends the response to a request. It is called once."""


class Caller(NamedTuple):
    """The client that sent a request, and the request's version."""

    client_id: str
    client_host: str
    """The client's address in Kafka's format: ``/127.0.0.1``."""
    version: int
    sees_topic: Callable[[str], bool] | None = None
    """A function that checks whether the client is authorized to describe a topic. This field is None if the client can describe all
    topics.
    """
    identity: ClientIdentity = UNIDENTIFIED
