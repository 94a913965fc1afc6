"""Requests to the coordinators of groups and transactions, repeated while a coordinator moves or loads its state."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from kafkalab.engine.client.client import GROUP_KEY, KafkaClient
from kafkalab.engine.client.partition_requests import checked
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import Body

Results = Callable[[Any], Iterable[Any]]
"""Picks the parts of a response whose error codes fail the request."""


def ask_coordinator(
    client: KafkaClient, key: str, api_key: ApiKey, body: Body, results: Results = lambda one: [one], key_type: int = GROUP_KEY
) -> Any:
    """The response of the coordinator of a group or a transactional id."""

    def attempt() -> Any:
        response = client.send(client.coordinator(key, key_type), api_key, body)
        for result in results(response):
            checked(result)
        return response

    return client.retry(attempt)


def ask_all_coordinators(client: KafkaClient, api_key: ApiKey, body: Body) -> dict[int, Any]:
    """The responses of all brokers in service, by id. After a failure all are asked again, since they take over each other's keys."""
    return client.retry(lambda: {broker: checked(client.send(broker, api_key, body)) for broker in sorted(client.metadata(()).brokers)})
