"""Requests for many partitions at their leaders, where each partition succeeds or fails by itself."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any, NamedTuple, Protocol, TypeVar

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.errors import BrokerError, ClientError, ConnectionFailed, NotKafka, TimedOut
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition


class HasErrorCode(Protocol):
    """A response, or a part of one, that can fail."""

    error_code: int


ResultT = TypeVar("ResultT", bound=HasErrorCode)
Ask = Callable[[int, Sequence[TopicPartition]], Iterable[Any]]
"""Sends a broker the request for some partitions, and returns the topics of the response."""


class Outcomes(NamedTuple):
    """Each partition's part of a response, or its last error."""

    results: dict[TopicPartition, Any]
    failures: dict[TopicPartition, ClientError]

    def all(self) -> dict[TopicPartition, Any]:
        """The results; raises the first failure if there is one."""
        for failure in self.failures.values():
            raise failure
        return self.results


def by_partition(topics: Iterable[Any], name: str = "name") -> dict[TopicPartition, Any]:
    """The entries that a response nests under topics; ``name`` is the field with the topic's name."""
    return {TopicPartition(getattr(topic, name), one.partition_index): one for topic in topics for one in topic.partitions}


def error_of(result: HasErrorCode) -> BrokerError | None:
    """The error in a response or in a part of one, with the broker's message where the API has one."""
    return BrokerError(Errors.of(result.error_code), getattr(result, "error_message", None)) if result.error_code else None


def checked(result: ResultT) -> ResultT:
    """A response or a part of one; raises its error if it has one."""
    if error := error_of(result):
        raise error
    return result


def ask_leaders(client: KafkaClient, partitions: Collection[TopicPartition], ask: Ask, final: Collection[Errors] = ()) -> Outcomes:
    """Ask until every partition has a result or an error that does not pass, or until the client's timeout.

    :param final: errors to accept although Kafka calls them retriable.
    """
    results: dict[TopicPartition, Any] = {}
    failures: dict[TopicPartition, ClientError] = {}

    def may_pass(failure: ClientError) -> bool:
        if isinstance(failure, BrokerError):
            return failure.error.retriable and failure.error not in final
        return not isinstance(failure, NotKafka)

    def is_pending(partition: TopicPartition) -> bool:
        return partition not in results and (partition not in failures or may_pass(failures[partition]))

    def attempt() -> None:
        pending = [one for one in partitions if is_pending(one)]
        by_leader = client.by_leader(pending, partial=True)
        for partition in set(pending).difference(*by_leader.values()):
            try:
                leader = client.leader(partition)
                by_leader.setdefault(leader, []).append(partition)
            except BrokerError as e:
                # The topic's name alone, as the message, adds nothing to a partition's result.
                failures[partition] = BrokerError(e.error) if e.message == partition.topic else e
        for leader, led in by_leader.items():
            try:
                record(by_partition(ask(leader, led)))
            except ConnectionFailed as e:
                failures.update(dict.fromkeys(led, e))
        # The client soon gives up on an unknown partition, which must not end the attempts for the others.
        for failure in sorted(filter(may_pass, failures.values()), key=_is_unknown):
            raise failure

    def record(answered: dict[TopicPartition, Any]) -> None:
        for partition, result in answered.items():
            if error := error_of(result):
                failures[partition] = error
            else:
                results[partition] = result
                failures.pop(partition, None)

    # A cluster that cannot be reached at all is an error of the call.
    client.retry(lambda: client.by_leader(partitions, partial=True))
    try:
        client.retry(attempt)
    except (BrokerError, TimedOut) as e:
        failures.update({one: e for one in partitions if is_pending(one) and not isinstance(failures.get(one), BrokerError)})
    return Outcomes(results, failures)


def _is_unknown(failure: ClientError) -> bool:
    return isinstance(failure, BrokerError) and failure.error is Errors.UNKNOWN_TOPIC_OR_PARTITION
