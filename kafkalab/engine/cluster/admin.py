"""The host's own requests about topics, leaders and the quorum.

The host connects to brokers as any client does, so its requests test the whole cluster.
"""

from __future__ import annotations

import itertools
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.configs import TOPIC_RESOURCE, alter_request
from kafkalab.engine.client.connection import ClientConnection, preferred_version
from kafkalab.engine.client.errors import BrokerError, ClientError, ConnectionFailed
from kafkalab.engine.client.security import PLAINTEXT, ClientSecurity
from kafkalab.engine.client.throttles import Throttles
from kafkalab.engine.cluster.errors import HostError, RequestRefused
from kafkalab.engine.cluster.moves import ReplicaMoves
from kafkalab.engine.common.config.definition import ConfigSource
from kafkalab.engine.common.endpoints import Address
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import make_ready
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AlterPartitionReassignmentsRequest,
        Api,
        BodyFor,
        CreateTopicsRequest,
        DeleteTopicsRequest,
        DescribeConfigsRequest,
        ElectLeadersRequest,
        MetadataRequest,
        ProduceRequest,
    )

CLIENT_ID: Final = "kafkalab-host"
RETRY_WAIT_S: Final = 0.02
# A paused broker accepts connections and does not respond: after this time another one is tried.
ANSWER_TIMEOUT_S: Final = 5.0

_PREFERRED: Final = 0
_UNCLEAN: Final = 1
_NO_ERROR: Final = (0, None)
_NO_CANDIDATE: Final = (Errors.PREFERRED_LEADER_NOT_AVAILABLE, Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE)
"""Retriable for Kafka, but not here: a node has to come back first, and the user should know."""
_NO_SUCH_TOPIC: Final = (Errors.UNKNOWN_TOPIC_OR_PARTITION,)
"""Retriable where a broker answers, which may not know a new topic yet; final where the active controller does."""


def _same(told: str | None, given: str) -> bool:
    """Whether a value in a response is the one that was set: brokers drop blanks and format numbers differently."""
    told, given = (told or "").replace(" ", "").lower(), given.replace(" ", "").lower()
    try:
        return told == given or float(told) == float(given)
    except ValueError:
        return False


def _has_configs(connection: ClientConnection, topic: str, configs: Mapping[str, str | None]) -> bool:
    """Whether a topic has these settings of its own, according to a broker; None means that it must not have the setting."""
    resource: DescribeConfigsRequest.Resource.Body = {
        "resource_type": TOPIC_RESOURCE,
        "resource_name": topic,
        "configuration_keys": list(configs),
    }
    result = connection.call(ApiKey.DESCRIBE_CONFIGS, {"resources": [resource], "include_synonyms": True}).results[0]
    # The source shows whether a change has arrived: the value alone may be the default.
    own = {config.name: config.value for config in result.configs if config.config_source == ConfigSource.TOPIC_CONFIG}
    return all((key in own) == (value is not None) and (value is None or _same(own[key], value)) for key, value in configs.items())


class AdminClient:
    """Sends requests to any broker that responds, and retries until the timeout where that can help."""

    def __init__(self, addresses: Callable[[], Sequence[Address]], gone: threading.Event, security: ClientSecurity = PLAINTEXT) -> None:
        self.security = security
        self._addresses = addresses
        self._gone = gone
        """Set when the cluster is being closed, which ends all waiting."""
        self.moves = ReplicaMoves(lambda: self._client(ANSWER_TIMEOUT_S))

    def _client(self, timeout_s: float) -> KafkaClient:
        return KafkaClient(
            self._addresses, CLIENT_ID, timeout_s=timeout_s, request_timeout_s=ANSWER_TIMEOUT_S, cancel=self._gone, security=self.security
        )

    @contextmanager
    def session(self, what: str, timeout_s: float) -> Iterator[KafkaClient]:
        """A client for one command. Its errors leave the block as :class:`HostError`."""
        try:
            with self._client(timeout_s) as client:
                yield client
        except BrokerError as e:
            raise RequestRefused(what, e.error, e.message) from e
        except ClientError as e:
            raise HostError(str(e)) from e

    def make_ready(self, *apis: ApiKey) -> None:
        """Compile the codecs of these APIs now, so that the first requests are fast."""
        for api_key in apis:
            make_ready(api_key, preferred_version(api_key))

    def _connect(self, address: Address, timeout_s: float, throttles: Throttles | None = None) -> ClientConnection:
        answer_timeout_s = min(ANSWER_TIMEOUT_S, timeout_s)
        return ClientConnection(address, CLIENT_ID, answer_timeout_s, self._gone.is_set, security=self.security, throttles=throttles)

    def create_topic(self, name: str, partitions: int, replication_factor: int, configs: Mapping[str, str], *, timeout_s: float) -> None:
        """Create a topic; -1 takes the broker's default for partitions or replication factor.

        :raises RequestRefused: when the controller refuses.
        """
        what = translatable("Creating topic {topic!r}").format(topic=name)
        deadline = time.monotonic() + timeout_s
        entries: list[CreateTopicsRequest.Config.Body] = [{"name": key, "value": value} for key, value in configs.items()]
        topic: CreateTopicsRequest.Topic.Body = {
            "name": name,
            "num_partitions": partitions,
            "replication_factor": replication_factor,
            "configs": entries,
            "assignments": [],
        }
        body: CreateTopicsRequest.Body = {"topics": [topic], "timeout": int(timeout_s * 1000), "validate_only": False}

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            result = connection.call(ApiKey.CREATE_TOPICS, body).topics[0]
            return result.error_code, result.error_message

        def is_there(error: Errors) -> bool:
            if error is not Errors.TOPIC_ALREADY_EXISTS:
                return False
            return self._is_topic(name, partitions, replication_factor, configs, max(0.1, deadline - time.monotonic()))

        self._retry(what, ask, timeout_s, is_done=is_there)

    def _is_topic(self, name: str, partitions: int, replication_factor: int, configs: Mapping[str, str], timeout_s: float) -> bool:
        """Whether an existing topic is the one that was to be created."""
        found: list[bool] = []

        def look(connection: ClientConnection) -> tuple[int, str | None]:
            topic = connection.call(ApiKey.METADATA, {"topics": [{"name": name}], "allow_auto_topic_creation": False}).topics[0]
            if not topic.error_code:
                replicas = {len(partition.replica_nodes) for partition in topic.partitions}
                is_so = partitions in (-1, len(topic.partitions)) and (replication_factor == -1 or replicas == {replication_factor})
                found[:] = [is_so and _has_configs(connection, name, configs)]
            return topic.error_code, None

        self._retry(translatable("Describing topic {topic!r}").format(topic=name), look, timeout_s)
        return found[0]

    def delete_topic(self, name: str, *, timeout_s: float) -> None:
        """Delete a topic by name.

        :raises RequestRefused: when the controller refuses, or there is no such topic.
        """
        body: DeleteTopicsRequest.Body = {
            "topics": [{"name": name, "topic_id": None}],
            "topic_names": [name],
            "timeout": int(timeout_s * 1000),
        }

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            result = connection.call(ApiKey.DELETE_TOPICS, body).responses[0]
            # Kafka's message speaks of a partition that the server does not host.
            message = (
                translatable("There is no topic {topic!r}.").format(topic=name)
                if result.error_code in _NO_SUCH_TOPIC
                else result.error_message
            )
            return result.error_code, message

        def is_gone(error: Errors) -> bool:
            return error in _NO_SUCH_TOPIC

        self._retry(translatable("Deleting topic {topic!r}").format(topic=name), ask, timeout_s, final=_NO_SUCH_TOPIC, is_done=is_gone)

    def alter_topic(self, name: str, configs: Mapping[str, str | None], *, timeout_s: float) -> None:
        """Change settings of a topic (None removes one), and wait until every broker that responds has applied them.

        :raises RequestRefused: when the controller refuses.
        """
        what = translatable("Changing topic {topic!r}").format(topic=name)
        deadline = time.monotonic() + timeout_s
        body = alter_request(TOPIC_RESOURCE, {name: configs})

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            result = connection.call(ApiKey.INCREMENTAL_ALTER_CONFIGS, body).responses[0]
            return result.error_code, result.error_message

        self._retry(what, ask, timeout_s, final=_NO_SUCH_TOPIC)
        self.wait_until_applied(
            what, lambda connection: _has_configs(connection, name, configs), timeout_s=round(max(0.1, deadline - time.monotonic()), 1)
        )

    def wait_until_applied(self, what: str, is_applied: Callable[[ClientConnection], bool], *, timeout_s: float) -> None:
        """Wait until every broker that responds has applied a change of the metadata."""
        deadline = time.monotonic() + timeout_s
        for address in self._addresses():
            while not self._has_applied(address, is_applied, max(0.1, deadline - time.monotonic())):
                if time.monotonic() >= deadline or self._gone.is_set():
                    raise HostError(
                        translatable("{what} was accepted, but some brokers had not applied it after {seconds:g} s.").format(
                            what=what, seconds=timeout_s
                        )
                    )
                self._gone.wait(RETRY_WAIT_S)

    def _has_applied(self, address: Address, is_applied: Callable[[ClientConnection], bool], timeout_s: float) -> bool:
        """Whether a broker has applied a change. One that does not respond counts as if it had."""
        try:
            with self._connect(address, timeout_s) as connection:
                return is_applied(connection)
        except ClientError:
            return True

    def elect_leaders(self, partitions: Sequence[tuple[str, int]] | None, *, unclean: bool, timeout_s: float) -> None:
        """Elect the preferred leaders, or with ``unclean`` any live replicas, of some partitions or, with None, of all.

        :raises RequestRefused: when a partition that needs an election gets no leader.
        """
        by_topic: dict[str, list[int]] = {}
        for topic, partition in partitions or ():
            by_topic.setdefault(topic, []).append(partition)
        asked: list[ElectLeadersRequest.TopicPartition.Body] = [
            {"topic": topic, "partitions": numbers} for topic, numbers in by_topic.items()
        ]
        body: ElectLeadersRequest.Body = {
            "election_type": _UNCLEAN if unclean else _PREFERRED,
            "topic_partitions": None if partitions is None else asked,
            "timeout": int(timeout_s * 1000),
        }

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            answer = connection.call(ApiKey.ELECT_LEADERS, body)
            if answer.error_code:
                return answer.error_code, None
            results = [result for topic in answer.replica_election_results for result in topic.partition_result]
            failed = (result for result in results if result.error_code not in (0, Errors.ELECTION_NOT_NEEDED))
            return next(((result.error_code, result.error_message) for result in failed), _NO_ERROR)

        self._retry(translatable("Electing leaders"), ask, timeout_s, final=_NO_CANDIDATE)

    def reassign(self, topic: str, partition: int, replicas: Sequence[int] | None, *, timeout_s: float) -> None:
        """Move a partition's replicas to these brokers, the preferred leader first; None cancels a move.

        :raises RequestRefused: when the controller refuses.
        """
        moved: AlterPartitionReassignmentsRequest.Partition.Body = {
            "partition_index": partition,
            "replicas": None if replicas is None else list(replicas),
        }
        body: AlterPartitionReassignmentsRequest.Body = {
            "timeout": int(timeout_s * 1000),
            "topics": [{"name": topic, "partitions": [moved]}],
        }

        def is_taken_back(error: Errors) -> bool:
            return replicas is None and error is Errors.NO_REASSIGNMENT_IN_PROGRESS

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            answer = connection.call(ApiKey.ALTER_PARTITION_REASSIGNMENTS, body)
            if answer.error_code:
                return answer.error_code, answer.error_message
            result = answer.responses[0].partitions[0]
            return result.error_code, result.error_message

        self._retry(
            translatable("Moving {topic}-{partition}").format(topic=topic, partition=partition),
            ask,
            timeout_s,
            final=_NO_SUCH_TOPIC,
            is_done=is_taken_back,
        )

    def produce(self, topic: str, batch: bytes, *, timeout_s: float) -> None:
        """Write one batch to partition 0 with acks=all, and wait until every replica in sync has it.

        :raises RequestRefused: when the leader refuses.
        """

        def ask(connection: ClientConnection) -> tuple[int, str | None]:
            body: MetadataRequest.Body = {"topics": [{"name": topic}], "allow_auto_topic_creation": False}
            metadata = connection.call(ApiKey.METADATA, body)
            found = metadata.topics[0]
            if found.error_code:
                return found.error_code, None
            leader_id = found.partitions[0].leader_id
            leader = next((broker for broker in metadata.brokers if broker.node_id == leader_id), None)
            if leader is None:
                return Errors.LEADER_NOT_AVAILABLE, None
            with self._connect((leader.host, leader.port), timeout_s) as to_leader:
                topics: list[ProduceRequest.TopicData.Body] = [{"name": topic, "partition_data": [{"index": 0, "records": batch}]}]
                answer = to_leader.call(
                    ApiKey.PRODUCE,
                    {"transactional_id": None, "acks": -1, "timeout": int(timeout_s * 1000), "topic_data": topics},
                )
            result = answer.responses[0].partition_responses[0]
            return result.error_code, result.error_message

        self._retry(translatable("Writing to topic {topic!r}").format(topic=topic), ask, timeout_s)

    def ask(
        self, what: str, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], take: Callable[[DecodedT], Any], *, timeout_s: float
    ) -> Any:
        """Send any request. ``take`` picks the part of the response that has the error code; that part is returned.

        :raises RequestRefused: when the error is not retriable.
        """
        found: list[Any] = []

        def once(connection: ClientConnection) -> tuple[int, str | None]:
            answer = take(connection.call(api_key, body))
            found[:] = [answer]
            return answer.error_code, getattr(answer, "error_message", None)

        self._retry(what, once, timeout_s)
        return found[0]

    def _retry(
        self,
        what: str,
        ask: Callable[[ClientConnection], tuple[int, str | None]],
        timeout_s: float,
        *,
        final: Collection[Errors] = (),
        is_done: Callable[[Errors], bool] = lambda error: False,
    ) -> None:
        """Send a request to one broker after another until it succeeds.

        :param final: errors to raise although Kafka calls them retriable.
        :param is_done: whether an error means that an earlier attempt has succeeded. Only called if there was one whose
            response got lost or was a retriable error.
        """
        deadline = time.monotonic() + timeout_s
        throttles = Throttles(timeout_s)
        in_doubt = False
        trouble = translatable("no broker is running")
        for turn in itertools.count():
            addresses = self._addresses()
            remaining_s = deadline - time.monotonic()
            if remaining_s <= 0 or self._gone.is_set():
                text = translatable("{what} did not succeed within {seconds:g} s: {reason}.")
                raise HostError(text.format(what=what, seconds=timeout_s, reason=trouble.removesuffix(".")))
            if addresses:
                host, port = addresses[turn % len(addresses)]
                try:
                    with self._connect((host, port), remaining_s, throttles) as connection:
                        was_in_doubt, in_doubt = in_doubt, True
                        code, message = ask(connection)
                except ConnectionFailed as e:
                    trouble = str(e)
                except ClientError as e:
                    raise HostError(joined((what, e), ": ")) from e
                else:
                    if not code:
                        return
                    error = Errors.of(code)
                    if was_in_doubt and is_done(error):
                        return
                    # Brokers know a new topic only some time after the controller has committed it.
                    if not error.retriable or error in final:
                        raise RequestRefused(what, error, message)
                    trouble = f"{error.name} ({code})" + (f": {message}" if message else "")
            self._gone.wait(min(RETRY_WAIT_S, max(0.0, deadline - time.monotonic())))
