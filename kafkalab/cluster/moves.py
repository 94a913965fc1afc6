"""Starts replica reassignments, and restores the original throttle configs when the reassignments finish.

Kafka never removes a replication throttle automatically. A leftover throttle would slow down the replicas whenever they have to catch up
later.
"""

import threading
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes, alter_broker, alter_topics, own_values, topic_values
from kafkalab.client.errors import Cancelled, ClientError, ConnectionFailed
from kafkalab.client.placement import Plan
from kafkalab.client.reassignments import (
    THROTTLED_RATES,
    THROTTLED_REPLICAS,
    Move,
    list_moves,
    moves_with,
    reassign,
    throttled_replicas,
)
from kafkalab.cluster.overrides_file import Owner
from kafkalab.cluster.temporary_configs import TemporaryConfigs
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

WAIT_INTERVAL_S: Final = 0.1
WATCH_INTERVAL_S: Final = 0.5
STALE_S: Final = 5.0
"""How long a broker may keep reporting the old value after a config change."""
_THROTTLES: Final = (*THROTTLED_REPLICAS, *THROTTLED_RATES)


class ReplicaMoves:
    """Manages a cluster's partition reassignments. A background thread monitors the reassignments so that it can remove their throttles.
    The thread runs only while throttles remain.
    """

    def __init__(self, connect: Callable[[], KafkaClient], configs: TemporaryConfigs | None = None) -> None:
        self._connect = connect
        self._configs = configs or TemporaryConfigs()
        self._lock = threading.Lock()
        """Held while setting a throttle and starting the corresponding reassignment. Without this lock, the monitoring thread could run
        between the two steps and remove the throttle as unused.
        """
        self._topics: dict[str, Changes] = {}
        self._brokers: dict[int, Changes] = {}
        """For each throttled topic or broker, the config changes needed to remove the throttle."""
        self._restored: dict[Owner, tuple[float, Changes]] = {}
        """The time and values of the most recent config restore, keyed by topic or broker."""
        self._is_watched = False

    def resume(self) -> None:
        """Remove the throttles that an earlier run has left, as soon as their reassignments have finished."""
        if self._configs.originals(_THROTTLES):
            with self._lock:
                self._start_watching()

    def start(self, client: KafkaClient, plan: Plan, bytes_per_second: int | None) -> None:
        """Start the reassignments in ``plan``."""
        with self._lock:
            moves = moves_with(client, plan)
            if bytes_per_second is not None:
                topics = {partition.topic for partition in plan}
                self._throttle(
                    client, {partition: move for partition, move in moves.items() if partition.topic in topics}, bytes_per_second
                )
            reassign(client, plan)

    def wait(self, client: KafkaClient, plan: Plan) -> None:
        """Wait until the plan's reassignments have finished."""
        deadline = time.monotonic() + client.timeout_s
        while plan.keys() & list_moves(client).keys():
            if time.monotonic() >= deadline:
                text = translatable(
                    "The reassignment did not complete within {seconds} s and is still running. Use cancel-moves to cancel it."
                )
                raise ClientError(text.format(seconds=f"{client.timeout_s:g}"))
            client.pause(WAIT_INTERVAL_S)
        self._remove_finished_throttles(client)

    def cancel(self, client: KafkaClient, topic: str | None) -> None:
        """Cancel ongoing reassignments for one topic, or for all topics if ``topic`` is None."""
        reassign(client, {partition: None for partition in list_moves(client) if topic in (None, partition.topic)})
        self._remove_finished_throttles(client)

    def set_throttle(self, client: KafkaClient, bytes_per_second: int | None) -> None:
        """Throttle the ongoing reassignments. Pass None to remove all replication throttles from the cluster."""
        with self._lock:
            if bytes_per_second is None:
                metadata = client.retry(client.metadata)
                throttled = [topic for topic, own in topic_values(client, metadata.topics, THROTTLED_REPLICAS).items() if any(own.values())]
                self._topics = {topic: dict.fromkeys(THROTTLED_REPLICAS) for topic in (*self._topics, *throttled)}
                self._brokers = {broker: dict.fromkeys(THROTTLED_RATES) for broker in (*self._brokers, *metadata.brokers)}
                client.retry(lambda: self._remove_throttles(client, moving=set()))
            elif moves := list_moves(client):
                self._throttle(client, moves, bytes_per_second)
            else:
                raise ClientError(translatable("No reassignment is in progress."))

    def _throttle(self, client: KafkaClient, moves: Mapping[TopicPartition, Move], bytes_per_second: int) -> None:
        if bytes_per_second < 1:
            raise ClientError(translatable("A throttle must be at least 1 byte per second."))
        in_service = client.retry(lambda: client.metadata(())).brokers.keys()
        brokers = in_service & {broker for move in moves.values() for broker in (*move.sources, *move.adding)}
        settings = throttled_replicas(moves)
        self._adopt_leftovers(client)
        rates = {broker: self._originals(client, broker, THROTTLED_RATES, self._brokers.get(broker, {})) for broker in brokers}
        self._topics |= {topic: self._originals(client, topic, THROTTLED_REPLICAS, self._topics.get(topic, {})) for topic in settings}
        self._brokers |= rates
        self._start_watching()
        changes: dict[Owner, Changes] = {broker: dict.fromkeys(THROTTLED_RATES, str(bytes_per_second)) for broker in brokers}
        changes.update(settings.items())
        self._configs.change(client, changes, dict([*self._topics.items(), *self._brokers.items()]))

    def _adopt_leftovers(self, client: KafkaClient) -> None:
        """Take over the throttles of an earlier run. The throttle of a broker that is offline stays saved for later."""
        leftovers = self._configs.originals(_THROTTLES).keys() - {*self._topics, *self._brokers}
        if not leftovers:
            return
        online = client.retry(lambda: client.metadata(())).brokers
        reachable = {owner for owner in leftovers if isinstance(owner, str) or owner in online}
        self._configs.forget_outdated(client, reachable, _THROTTLES)
        for owner, originals in self._configs.originals(_THROTTLES).items():
            if owner not in reachable:
                continue
            if isinstance(owner, str):
                self._topics[owner] = originals
            else:
                self._brokers[owner] = originals

    def _originals(self, client: KafkaClient, owner: Owner, names: Sequence[str], known: Changes) -> Changes:
        """Add the current values of the configs whose original values are not known yet."""
        return known if known.keys() >= set(names) else {**self._current_configs(client, owner, names), **known}

    def _current_configs(self, client: KafkaClient, owner: Owner, names: Sequence[str]) -> Changes:
        """Read the current values of these topic or broker configs. Return them as config changes that can be applied later to restore the
        values.
        """
        restored_at, restored = self._restored.pop(owner, (0.0, None))
        while True:
            own = own_values(client, owner, names)
            present = {name: own.get(name) for name in names}
            is_hidden = None in own.values()
            # Wait until the broker reports the configs that were restored after the previous reassignment. Otherwise, that reassignment's
            # throttle could be saved as the original config, and would then never be removed.
            if restored is None or (present == restored and not is_hidden) or time.monotonic() >= restored_at + STALE_S:
                break
            client.pause(WAIT_INTERVAL_S)
        if is_hidden:
            text = translatable(
                "Cannot apply a throttle because broker {broker} does not report its current throttle rate. KafkaLab needs that rate "
                "to restore it after the move. Move the replicas without a throttle."
            )
            raise ClientError(text.format(broker=owner))
        return present

    def _remove_finished_throttles(self, client: KafkaClient) -> None:
        with self._lock:
            self._adopt_leftovers(client)
            if self._topics or self._brokers:
                client.retry(partial(self._remove_throttles, client, moving={partition.topic for partition in list_moves(client)}))

    def _remove_throttles(self, client: KafkaClient, *, moving: set[str]) -> None:
        if ended := self._topics.keys() - moving:
            existing = topic_values(client, ended, THROTTLED_REPLICAS)
            alter_topics(client, {topic: self._topics[topic] for topic in existing})
            self._configs.forget(ended, THROTTLED_REPLICAS)
            for topic in ended:
                self._restored[topic] = time.monotonic(), self._topics.pop(topic)
        # Restore the broker configs only after all reassignments have finished. A broker's throttle rate is shared by all reassignments,
        # including any that other clients started.
        for broker in () if moving else sorted(self._brokers):
            # This config change must be sent to the broker itself. If the broker is down, the monitoring thread retries later.
            with suppress(ConnectionFailed):
                alter_broker(client, broker, self._brokers[broker])
                self._configs.forget([broker], THROTTLED_RATES)
                self._restored[broker] = time.monotonic(), self._brokers.pop(broker)

    def _start_watching(self) -> None:
        if not self._is_watched:
            self._is_watched = True
            threading.Thread(target=self._watch, name="kafkalab-throttles", daemon=True).start()

    def _watch(self) -> None:
        with self._connect() as client, suppress(Cancelled):
            while True:
                client.pause(WATCH_INTERVAL_S)
                with suppress(ClientError):
                    self._remove_finished_throttles(client)
                    with self._lock:
                        if not self._topics and not self._brokers:
                            self._is_watched = False
                            return
