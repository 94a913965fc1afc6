"""Sends requests to group and transaction coordinators. Requests are retried while a coordinator is moving or loading its state."""

from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any

from kafkalab.client.client import GROUP_KEY, KafkaClient
from kafkalab.client.partition_requests import HasErrorCode, checked
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor

type Results[DecodedT = Any] = Callable[[DecodedT], Iterable[HasErrorCode]]
"""A function that takes a response and returns the parts whose error codes should be checked."""


def itself(response: Any) -> list[HasErrorCode]:
    """Wrap the response in a list, so that only its top-level error code is checked. Use this for APIs that have no per-item error
    codes.
    """
    return [response]


def ask_coordinator(
    client: KafkaClient,
    key: str,
    api_key: Api[BodyT, DecodedT],
    body: BodyFor[BodyT],
    results: Results[DecodedT] = itself,
    key_type: int = GROUP_KEY,
) -> DecodedT:
    """Send a request to the coordinator of a group or transactional id, and return the response."""

    def attempt() -> DecodedT:
        response = client.send(client.coordinator(key, key_type), api_key, body)
        for result in results(response):
            checked(result)
        return response

    return client.retry(attempt)


def ask_all_coordinators[BodyT: Mapping[str, Any], ResultT: HasErrorCode](
    client: KafkaClient, api_key: Api[BodyT, ResultT], body: BodyFor[BodyT]
) -> dict[int, ResultT]:
    """Query all online brokers and return the responses, keyed by broker id.

    After a failure, all brokers are queried again, because coordinators may have moved.
    """
    return client.retry(lambda: {broker: checked(client.send(broker, api_key, body)) for broker in sorted(client.metadata(()).brokers)})
