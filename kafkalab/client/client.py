"""A blocking client for any Kafka cluster: connection pooling, metadata, routing and retries.

``send`` and related methods make a single attempt and return the raw response. ``retry`` repeats an operation after retriable errors,
looking up leaders and coordinators again each time::

    def attempt() -> None:
        response = client.send(client.coordinator("billing"), ApiKey.DELETE_GROUPS, {"groups_names": ["billing"]})
        check(response.results[0].error_code)


    client.retry(attempt)
"""

import math
import threading
import time
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Final, Self

from kafkalab.client.connection import ClientConnection
from kafkalab.client.errors import BrokerError, Cancelled, ClientError, ConnectionFailed, NotKafka, TimedOut, Unreachable, check
from kafkalab.client.metadata import ClusterMetadata, PartitionMetadata, TopicMetadata, parse_bootstrap_servers, read_metadata
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.client.throttles import OnThrottle, Throttles
from kafkalab.client.transport import CANCELLED, SlowToAccept
from kafkalab.common.endpoints import Address
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor, MetadataRequest


RETRY_BACKOFF_S: Final = 0.02
RETRY_BACKOFF_MAX_S: Final = 0.25
UNKNOWN_TOPIC_GRACE_S: Final = 2.0
"""How long to keep retrying after an unknown topic error before treating the topic as missing. Brokers learn about a new topic at different
times.
"""
REQUEST_TIMEOUT_MIN_S: Final = 0.1
GROUP_KEY: Final = 0
TRANSACTION_KEY: Final = 1


class KafkaClient:
    """A client for one cluster. It can be shared between threads, because each request has exclusive use of a connection.

    :param bootstrap: ``host:port,host:port``, or a function that returns the current addresses.
    :param timeout_s: how long :meth:`retry` keeps trying. This also limits how long a throttled request waits before it is sent.
    :param request_timeout_s: how long to wait for each response. This is needed because a paused broker accepts connections but never
        responds.
    :param cancel: once this event is set, all calls raise :class:`Cancelled`, as they do after :meth:`close`.
    :param on_throttle: called when a request has to wait because of a quota.
    """

    def __init__(
        self,
        bootstrap: str | Callable[[], Sequence[Address]],
        client_id: str,
        *,
        timeout_s: float = 15.0,
        request_timeout_s: float = 5.0,
        cancel: threading.Event | None = None,
        security: ClientSecurity = PLAINTEXT,
        on_throttle: OnThrottle | None = None,
    ) -> None:
        self.security = security
        self._bootstrap = parse_bootstrap_servers(bootstrap).copy if isinstance(bootstrap, str) else bootstrap
        self._client_id = client_id
        self.timeout_s = timeout_s
        self.request_timeout_s = request_timeout_s
        self.ends_at = math.inf
        """An overall deadline for all requests and retries, as a :func:`time.monotonic` value. Used when a client is created for a single
        task.
        """
        self.requests_sent = 0
        """The number of requests so far, without those that set up a connection."""
        self._cancel = cancel or threading.Event()
        self._throttles = Throttles(timeout_s, on_throttle)
        self._is_closed = False
        self._lock = threading.Lock()
        self._idle: dict[Address, list[ClientConnection]] = {}
        self._failed_at: dict[Address, float] = {}
        self._last_of_any: Address | None = None
        self._refused_at: dict[Address, float] = {}
        self._addresses: dict[int, Address] = {}
        self._topics: dict[str, TopicMetadata] = {}
        self._coordinators: dict[tuple[int, str], int] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the connections and cancel any calls in progress on other threads. Does not block."""
        with self._lock:
            self._is_closed = True
            idle, self._idle = self._idle, {}
        for connections in idle.values():
            for connection in connections:
                connection.close()

    @property
    def broker_timeout_ms(self) -> int:
        """The value for a request's ``timeout`` field. It is shorter than the client's own timeout, so that the broker can return an error
        first.
        """
        return int(self.request_timeout_s * 800)

    @property
    def _wait_s(self) -> float:
        return min(self.request_timeout_s, max(REQUEST_TIMEOUT_MIN_S, self.ends_at - time.monotonic()))

    @property
    def cancel(self) -> threading.Event:
        """The event that cancels this client's calls."""
        return self._cancel

    def is_cancelled(self) -> bool:
        """Whether the client was cancelled or closed."""
        return self._is_closed or self._cancel.is_set()

    # --- one attempt -----------------------------------------------------------------------------

    def send(
        self,
        node_id: int | None,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        *,
        timeout_s: float | None = None,
        version_max: int | None = None,
    ) -> DecodedT:
        """Send a request and return the response. If ``node_id`` is None, any reachable broker is used."""
        with self._connection(node_id) as connection:
            self._count_request()
            return connection.call(api_key, body, timeout_s=self._wait_s if timeout_s is None else timeout_s, version_max=version_max)

    def version(self, node_id: int | None, api_key: ApiKey, version_max: int | None = None) -> int | None:
        """Return the API version that :meth:`send` uses with a broker, or None if the broker does not support the API."""
        with self._connection(node_id) as connection:
            return connection.version(api_key, version_max)

    def metadata(self, topics: Iterable[str] | None = None) -> ClusterMetadata:
        """Fetch metadata for the brokers and the given topics (None for all topics). Never auto-creates a topic."""
        with self._connection(None) as connection:
            # Before version 4, requesting a topic by name may auto-create it, so request all topics instead.
            can_name = (connection.version(ApiKey.METADATA) or 0) >= 4
            named: list[MetadataRequest.Topic.Body] | None = (
                [{"name": name} for name in topics] if topics is not None and can_name else None
            )
            self._count_request()
            metadata = read_metadata(connection.call(ApiKey.METADATA, {"topics": named, "allow_auto_topic_creation": False}))
        with self._lock:
            self._addresses = {node_id: broker.address for node_id, broker in metadata.brokers.items()}
            self._topics = {**({} if named is None else self._topics), **metadata.topics}
        return metadata

    def topic(self, name: str, *, fresh: bool = False) -> TopicMetadata:
        """A topic's metadata, from the cache unless ``fresh`` is set."""
        topic = self._topics.get(name)
        if fresh or topic is None or topic.error:
            topic = self.metadata([name]).topics.get(name)
        if topic is None or topic.error is Errors.UNKNOWN_TOPIC_OR_PARTITION:
            raise BrokerError(Errors.UNKNOWN_TOPIC_OR_PARTITION, translatable("Topic {topic!r} does not exist.").format(topic=name))
        check(topic.error, name)
        return topic

    def partition(self, partition: TopicPartition) -> PartitionMetadata:
        """Return a partition's last known metadata."""
        partitions = self.topic(partition.topic).partitions
        if not 0 <= partition.partition < len(partitions):
            raise BrokerError(
                Errors.UNKNOWN_TOPIC_OR_PARTITION, translatable("Partition {partition} does not exist.").format(partition=partition)
            )
        return partitions[partition.partition]

    def leader(self, partition: TopicPartition) -> int:
        """Return the id of a partition's last known leader."""
        leader = self.partition(partition).leader
        if leader < 0:
            raise BrokerError(Errors.LEADER_NOT_AVAILABLE, translatable("{partition} has no leader.").format(partition=partition))
        return leader

    def by_leader(self, partitions: Collection[TopicPartition], *, partial: bool = False) -> dict[int, list[TopicPartition]]:
        """Group partitions by leader id. A leaderless partition raises an error, or is omitted if ``partial`` is set."""
        if unknown := {partition.topic for partition in partitions} - self._topics.keys():
            self.metadata(unknown)
        led: dict[int, list[TopicPartition]] = {}
        for partition in partitions:
            try:
                led.setdefault(self.leader(partition), []).append(partition)
            except BrokerError:
                if not partial:
                    raise
        return led

    def coordinator(self, key: str, key_type: int = GROUP_KEY) -> int:
        """Return the id of the last known coordinator for a group or transactional id."""
        node_id = self._coordinators.get((key_type, key))
        if node_id is None:
            response = self.send(None, ApiKey.FIND_COORDINATOR, {"key": key, "key_type": key_type})
            check(response.error_code, response.error_message)
            node_id = self._coordinators[key_type, key] = response.node_id
        return node_id

    def controller(self) -> int | None:
        """The broker to send metadata changes to. In ZooKeeper mode, only the controller accepts them."""
        if self.version(None, ApiKey.DESCRIBE_QUORUM) is not None:
            return None
        controller_id = self.metadata(()).controller_id
        return controller_id if controller_id >= 0 else None

    def forget_routes(self) -> None:
        """Clear the cached leaders and coordinators."""
        with self._lock:
            self._topics, self._coordinators = {}, {}

    # --- retries ---------------------------------------------------------------------------------

    def retry[T](self, attempt: Callable[[], T], *, timeout_s: float | None = None, final: Collection[Errors] = ()) -> T:
        """Call a function, retrying if it raises :class:`ConnectionFailed` or a retriable :class:`BrokerError`.

        :param final: errors to raise immediately even though Kafka classifies them as retriable.
        :raises TimedOut: if an attempt fails after the timeout has elapsed.
        """
        timeout_s = self.timeout_s if timeout_s is None else timeout_s
        began, backoff_s = time.monotonic(), RETRY_BACKOFF_S
        while True:
            try:
                return attempt()
            except (ConnectionFailed, BrokerError) as e:
                self.forget_routes()
                spent_s = time.monotonic() - began
                if _is_final(e, final, spent_s):
                    raise
                if spent_s >= min(timeout_s, self.ends_at - began):
                    text = translatable("The request did not succeed within {seconds} s: {reason}")
                    raise TimedOut(text.format(seconds=f"{timeout_s:g}", reason=e)) from e
                if isinstance(e, BrokerError) and self._last_of_any is not None:
                    # Prefer another broker for the next attempt. If this broker is isolated from the controllers, it will keep returning
                    # the same error.
                    self._refused_at[self._last_of_any] = time.monotonic()
            self.pause(min(backoff_s, timeout_s - spent_s))
            backoff_s = min(2 * backoff_s, RETRY_BACKOFF_MAX_S)

    def retry_change(self, attempt: Callable[[], object], is_done: Callable[[Errors], bool], *, final: Collection[Errors] = ()) -> None:
        """Like :meth:`retry`, but for an operation that fails if it is applied twice, such as creating a topic.

        :param is_done: takes an error, and returns True if the error means that an earlier attempt succeeded. It is called only if an
            attempt may have reached the cluster.
        """
        is_in_doubt = False

        def once() -> None:
            nonlocal is_in_doubt
            was_in_doubt, is_in_doubt = is_in_doubt, True
            try:
                attempt()
            except Unreachable:
                is_in_doubt = was_in_doubt
                raise
            except BrokerError as e:
                if not (was_in_doubt and is_done(e.error)):
                    raise

        self.retry(once, final=final)

    def pause(self, seconds: float) -> None:
        """Wait between two attempts. Raise :class:`Cancelled` if the client has been cancelled."""
        if self._cancel.wait(seconds) or self._is_closed:
            raise Cancelled(CANCELLED)

    def wait_for_quotas(self, on_throttle: OnThrottle) -> None:
        """Wait until no broker is throttling the client. There is no timeout, so use this method only for work that the user can cancel."""
        self._throttles.wait_for_all(self.is_cancelled, on_throttle)

    # --- connections -----------------------------------------------------------------------------

    def _count_request(self) -> None:
        with self._lock:
            self.requests_sent += 1

    def _candidates(self, node_id: int | None) -> list[Address]:
        if node_id is None:
            known = dict.fromkeys([*self._bootstrap(), *self._addresses.values()])
            return sorted(
                known,
                key=lambda address: (
                    self._failed_at.get(address, 0.0),
                    self._throttles.left_s(address),
                    self._refused_at.get(address, 0.0),
                ),
            )
        address = self._addresses.get(node_id)
        if address is None or address in self._failed_at:
            broker = self.metadata(()).brokers.get(node_id)
            if broker is None:
                raise Unreachable(translatable("Broker {broker} is not online.").format(broker=node_id))
            address = broker.address
        return [address]

    def _acquire(self, candidates: Sequence[Address]) -> tuple[Address, ClientConnection]:
        failures = []
        # A dead broker must not hold up the others. Each address that is slow to accept gets the whole timeout only after them.
        attempts = deque((address, True) for address in candidates)
        while attempts:
            address, is_hurried = attempts.popleft()
            with self._lock:
                idle = self._idle.get(address, [])
                while idle:
                    if (connection := idle.pop()).is_usable:
                        return address, connection
                    connection.close()
            try:
                return address, ClientConnection(
                    address,
                    self._client_id,
                    self._wait_s,
                    self.is_cancelled,
                    security=self.security,
                    throttles=self._throttles,
                    is_hurried=is_hurried,
                )
            except Unreachable as e:
                self._failed_at[address] = time.monotonic()
                if isinstance(e.__cause__, SlowToAccept):
                    attempts.append((address, False))
                else:
                    failures.append(e)
        raise failures[0] if failures else Unreachable(translatable("No broker is running."))

    @contextmanager
    def _connection(self, node_id: int | None) -> Iterator[ClientConnection]:
        if self.is_cancelled():
            raise Cancelled(CANCELLED)
        address, connection = self._acquire(self._candidates(node_id))
        if node_id is None:
            self._last_of_any = address
        try:
            yield connection
            self._failed_at.pop(address, None)
        except ConnectionFailed:
            self._failed_at[address] = time.monotonic()
            raise
        finally:
            with self._lock:
                if self._is_closed:
                    connection.close()
                else:
                    self._idle.setdefault(address, []).append(connection)


def _is_final(failure: ClientError, final: Collection[Errors], spent_s: float) -> bool:
    if not isinstance(failure, BrokerError):
        return isinstance(failure, NotKafka)
    is_missing = failure.error is Errors.UNKNOWN_TOPIC_OR_PARTITION and spent_s >= UNKNOWN_TOPIC_GRACE_S
    return is_missing or failure.error in final or not failure.error.retriable
