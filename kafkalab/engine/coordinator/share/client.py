"""The client that partition leaders and group coordinators use to call share coordinators.

A call is retried for up to ``request.timeout.ms`` while its coordinator is unavailable, moving or loading. Calls to the same broker are
batched while earlier requests are in flight. Callbacks never run synchronously.
"""

import uuid
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import SHARE_GROUP_STATE_TOPIC
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.share.service import ShareCoordinator, coordinator_key
from kafkalab.engine.coordinator.share.shard import Answer
from kafkalab.engine.coordinator.share.state import REQUEST_FIELDS, RESPONSE_FIELDS, ShareState, StateAnswer, from_fields, to_fields
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey

BACKOFF_MS_MIN: Final = 25
BACKOFF_MS_MAX: Final = 1_000
_TRANSIENT: Final = frozenset({Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS})
_NO_ANSWER: Final = StateAnswer(Errors.COORDINATOR_NOT_AVAILABLE)


@dataclass(slots=True)
class _StateCall:
    api: ApiKey
    key: SharePartitionKey
    state: ShareState
    answer: Answer
    is_wanted: Callable[[], bool]
    gives_up_ms: float
    backoff_ms: int = BACKOFF_MS_MIN


class ShareStateClient:
    def __init__(
        self,
        local: ShareCoordinator,
        network: Network,
        create_topics: Callable[[Iterable[str]], None],
        *,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        image: MetadataImage,
    ) -> None:
        self._local = local
        self.network: Final = network
        self._create_topics = create_topics
        self._node_id = node_id
        self._config = config
        self._clock = clock
        self._image = image
        self._unsent: list[_StateCall] = []
        self._under_way: dict[int, int] = {}
        """The number of in-flight requests, keyed by broker id."""
        self._next_turn = Alarm(clock)
        self._is_closed = False

    def read(self, key: SharePartitionKey, leader_epoch: int, on_done: Callable[[Errors, ShareState | None], None]) -> None:
        """Read the share state of a partition that this broker leads. The read also fences the partition's previous leaders."""
        asked = ShareState(leader_epoch=leader_epoch)
        self.call(ApiKey.READ_SHARE_GROUP_STATE, key, asked, lambda result: on_done(result.error, None if result.error else result.state))

    def write(self, key: SharePartitionKey, state: ShareState, leader_epoch: int, on_done: Callable[[Errors], None]) -> None:
        """Persist a share partition's start offset and any state batches that have changed. The write may have succeeded even if an error
        is returned.
        """
        self.call(ApiKey.WRITE_SHARE_GROUP_STATE, key, state._replace(leader_epoch=leader_epoch), lambda result: on_done(result.error))

    def call(
        self, api: ApiKey, key: SharePartitionKey, state: ShareState, answer: Answer, is_wanted: Callable[[], bool] = lambda: True
    ) -> None:
        """Send a request for one partition. Once ``is_wanted`` returns False, retries stop and the request fails with NOT_COORDINATOR."""
        self._queue(_StateCall(api, key, state, answer, is_wanted, self._clock.now_ms() + self._config.get_int("request.timeout.ms")))

    def close(self) -> None:
        """Stop sending requests."""
        self._is_closed = True
        self._next_turn.cancel()

    def _queue(self, *calls: _StateCall) -> None:
        self._unsent += calls
        if self._unsent and not self._next_turn.is_set and not self._is_closed:
            self._next_turn.set(0, self._send)

    def _send(self) -> None:
        calls, self._unsent = self._unsent, []
        requests: dict[tuple[int, ApiKey, str], dict[SharePartitionKey, _StateCall]] = {}
        for call in calls:
            broker_id = self._coordinator_of(call.key)
            if not call.is_wanted():
                call.answer(StateAnswer(Errors.NOT_COORDINATOR))
            elif broker_id < 0:
                self._on_call_result(call, _NO_ANSWER)
            elif broker_id == self._node_id:
                self._local.handle(call.api, call.key, call.state, partial(self._on_call_result, call))
            elif (
                self._under_way.get(broker_id)
                # A response has only one entry per share partition, so a second call for the same share partition must go in the next
                # request.
                or requests.setdefault((broker_id, call.api, call.key.group_id), {}).setdefault(call.key, call) is not call
            ):
                self._unsent.append(call)
        for (broker_id, api, group_id), sent in requests.items():
            topics: dict[uuid.UUID, list[dict[str, Any]]] = {}
            for key, call in sent.items():
                topics.setdefault(key.topic_id, []).append({"partition": key.partition, **to_fields(call.state, REQUEST_FIELDS[api])})
            self._under_way[broker_id] = self._under_way.get(broker_id, 0) + 1
            body = {"group_id": group_id, "topics": [{"topic_id": topic_id, "partitions": rows} for topic_id, rows in topics.items()]}
            # A live coordinator always responds, even if its write times out. If no response arrives within twice the write timeout, assume
            # that the coordinator is unavailable.
            timeout_ms = 2 * self._config.get_int("share.coordinator.write.timeout.ms")
            any_api: Any = api
            self.network.send(broker_id, any_api, body, partial(self._on_response, broker_id, sent.values()), timeout_ms=timeout_ms)

    def _coordinator_of(self, key: SharePartitionKey) -> int:
        partition = self._image.partition(SHARE_GROUP_STATE_TOPIC, self._local.partition_for(coordinator_key(key)))
        if partition is None:
            self._create_topics([SHARE_GROUP_STATE_TOPIC])
        return -1 if partition is None else partition.leader

    def _on_response(self, broker_id: int, calls: Iterable[_StateCall], response: Any) -> None:
        self._under_way[broker_id] -= 1
        self._queue()
        rows = {(topic.topic_id, row.partition): row for topic in getattr(response, "results", ()) for row in topic.partitions}
        for call in calls:
            if (row := rows.get((call.key.topic_id, call.key.partition))) is None:
                self._on_call_result(call, _NO_ANSWER)
            else:
                self._on_call_result(
                    call, StateAnswer(Errors.of(row.error_code), from_fields(row, RESPONSE_FIELDS[call.api]), row.error_message)
                )

    def _on_call_result(self, call: _StateCall, answer: StateAnswer) -> None:
        is_transient = answer.error in _TRANSIENT
        if answer.error is Errors.UNKNOWN_TOPIC_OR_PARTITION:
            # The coordinator reported an unknown partition. Its metadata may be out of date, so retry if the partition exists in this
            # broker's metadata.
            topic = self._image.topic_by_id(call.key.topic_id)
            is_transient = topic is not None and call.key.partition in topic.partitions
        if is_transient and self._clock.now_ms() < call.gives_up_ms and not self._is_closed:
            self._clock.call_later(call.backoff_ms, partial(self._queue, call))
            call.backoff_ms = min(2 * call.backoff_ms, BACKOFF_MS_MAX)
        else:
            call.answer(answer)
