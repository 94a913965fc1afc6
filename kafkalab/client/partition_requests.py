"""Sends multi-partition requests to the leaders. Each partition succeeds or fails independently."""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any, NamedTuple, Protocol

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, ConnectionFailed, NotKafka, TimedOut
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition


class HasErrorCode(Protocol):
    """A response or response entry with an error code."""

    error_code: int


Ask = Callable[[int, Sequence[TopicPartition]], Iterable[Any]]
"""A function that sends a request for the given partitions to a broker, and returns the topic entries from the response."""


class Outcomes(NamedTuple):
    """The per-partition outcomes of a request: either the response entry or the last error."""

    results: dict[TopicPartition, Any]
    failures: dict[TopicPartition, ClientError]

    def all(self) -> dict[TopicPartition, Any]:
        """Return all results, or raise the first error if any partition failed."""
        for failure in self.failures.values():
            raise failure
        return self.results


def by_partition(topics: Iterable[Any], name: str = "name") -> dict[TopicPartition, Any]:
    """Flatten a response's topic entries into a dict keyed by partition. ``name`` is the field that holds the topic name."""
    return {TopicPartition(getattr(topic, name), entry.partition_index): entry for topic in topics for entry in topic.partitions}


def error_of(result: HasErrorCode) -> BrokerError | None:
    """Return the error reported by a response or by one of its entries. The broker's error message is included if the API provides one."""
    return BrokerError(Errors.of(result.error_code), getattr(result, "error_message", None)) if result.error_code else None


def checked[ResultT: HasErrorCode](result: ResultT) -> ResultT:
    """Raise an exception if a response or response entry contains an error. Otherwise, return it unchanged."""
    if error := error_of(result):
        raise error
    return result


def ask_leaders(client: KafkaClient, partitions: Collection[TopicPartition], ask: Ask, final: Collection[Errors] = ()) -> Outcomes:
    """Send requests to the partition leaders.

    Retry until every partition has a result or a non-retriable error, or until the client's timeout expires.

    :param final: errors that are not retried even though Kafka classifies them as retriable.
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
        pending = [partition for partition in partitions if is_pending(partition)]
        by_leader = client.by_leader(pending, partial=True)
        for partition in set(pending).difference(*by_leader.values()):
            try:
                leader = client.leader(partition)
                by_leader.setdefault(leader, []).append(partition)
            except BrokerError as e:
                # Drop the error message if it is just the topic name, because the name is redundant in a per-partition result.
                failures[partition] = BrokerError(e.error) if e.message == partition.topic else e
        for leader, led in by_leader.items():
            try:
                record(by_partition(ask(leader, led)))
            except ConnectionFailed as e:
                failures.update(dict.fromkeys(led, e))
        # Raise an unknown partition error only if there is no other error. The client retries that error only briefly, so raising it would
        # also end the retries for the other partitions.
        for failure in sorted(filter(may_pass, failures.values()), key=_is_unknown):
            raise failure

    def record(answered: dict[TopicPartition, Any]) -> None:
        for partition, result in answered.items():
            if error := error_of(result):
                failures[partition] = error
            else:
                results[partition] = result
                failures.pop(partition, None)

    # If the cluster is unreachable, fail the whole call.
    client.retry(lambda: client.by_leader(partitions, partial=True))
    try:
        client.retry(attempt)
    except (BrokerError, TimedOut) as e:
        failures.update(
            {partition: e for partition in partitions if is_pending(partition) and not isinstance(failures.get(partition), BrokerError)}
        )
    return Outcomes(results, failures)


def _is_unknown(failure: ClientError) -> bool:
    return isinstance(failure, BrokerError) and failure.error is Errors.UNKNOWN_TOPIC_OR_PARTITION
