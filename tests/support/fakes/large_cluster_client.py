"""A poller for a synthetic cluster of any size, with a fake clock and without sockets or threads."""

import time
from collections.abc import Callable, Iterable
from concurrent.futures import Executor, Future
from types import SimpleNamespace as Entry
from typing import Any, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ConnectionFailed
from kafkalab.client.metadata import BrokerMetadata, ClusterMetadata, PartitionMetadata, TopicMetadata
from kafkalab.cluster.attached.poller import Clocks, Poller
from kafkalab.cluster.attached.rounds import Round
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.changes import ChangeSet

BROKERS = (1, 2, 3)
PARTITIONS = 4
RECORDS_PER_S = 10


class Sent(NamedTuple):
    at_s: float
    api_key: ApiKey


class Update(NamedTuple):
    gauges: int
    cpu_s: float
    change: ChangeSet


class SyntheticClient(KafkaClient):
    """Three brokers. Every partition grows at the same rate, and ``group-N`` has read ``topic-N`` to its end."""

    def __init__(self, topics: int, groups: int) -> None:
        super().__init__("synthetic:1", "test")
        self.now_s = 1_000.0
        self.on_pause: Callable[[], object] = lambda: None
        self.sent: list[Sent] = []
        self.denied: set[ApiKey] = set()
        self.silent: set[int] = set()
        self.coordinators = {f"group-{number}": BROKERS[number % 3] for number in range(groups)}
        self.states: dict[str, str] = {}
        partitions = tuple(PartitionMetadata(number, BROKERS[number % 3], 0, BROKERS, BROKERS, ()) for number in range(PARTITIONS))
        self.topics = {
            f"topic-{number}": TopicMetadata(f"topic-{number}", None, False, partitions, Errors.NONE) for number in range(topics)
        }

    def pause(self, seconds: float) -> None:
        self.now_s += seconds
        self.on_pause()

    def version(self, node_id: int | None, api_key: ApiKey, version_max: int | None = None) -> int | None:
        return None if api_key is ApiKey.LEADER_AND_ISR else version_max or 0

    def metadata(self, topics: Iterable[str] | None = None) -> ClusterMetadata:
        self._note(ApiKey.METADATA)
        brokers = {node_id: BrokerMetadata(node_id, ("synthetic", node_id), None) for node_id in BROKERS}
        return ClusterMetadata(
            "synthetic", 1, brokers, {name: self.topics[name] for name in self.topics.keys() & (self.topics if topics is None else topics)}
        )

    def send(self, node_id: int | None, api_key: Any, body: Any, **_: Any) -> Any:
        self._note(api_key)
        if node_id in self.silent:
            raise ConnectionFailed("no response")
        if api_key in self.denied:
            return Entry(error_code=Errors.CLUSTER_AUTHORIZATION_FAILED)
        end = int(self.now_s * RECORDS_PER_S)
        own = [name for name, coordinator in self.coordinators.items() if coordinator == node_id]
        match api_key:
            case ApiKey.LIST_GROUPS:
                return Entry(
                    groups=[Entry(group_id=name, group_type="classic", group_state=self.states.get(name, "Stable")) for name in own]
                )
            case ApiKey.DESCRIBE_GROUPS:
                return Entry(groups=[self._described(name) for name in set(own).intersection(body["groups"])])
            case ApiKey.OFFSET_FETCH:
                return Entry(
                    groups=[_committed(name, end) for name in set(own).intersection(group["group_id"] for group in body["groups"])]
                )
            case ApiKey.LIST_OFFSETS:
                return Entry(topics=[_listed(topic, end) for topic in body["topics"]])
        return Entry(topics=[], results=[], transaction_states=[])

    def _described(self, name: str) -> Entry:
        return Entry(
            group_id=name, group_state=self.states.get(name, "Stable"), protocol_type="consumer", protocol_data="range", members=[]
        )

    def _note(self, api_key: ApiKey) -> None:
        self.requests_sent += 1
        self.sent.append(Sent(self.now_s, api_key))


def _committed(group: str, end: int) -> Entry:
    partitions = [Entry(partition_index=number, committed_offset=end, metadata="") for number in range(PARTITIONS)]
    return Entry(group_id=group, topics=[Entry(name=group.replace("group", "topic"), partitions=partitions)])


def _listed(topic: Any, end: int) -> Entry:
    partitions = [
        Entry(partition_index=asked["partition_index"], offset=end if asked["timestamp"] == -1 else 0) for asked in topic["partitions"]
    ]
    return Entry(name=topic["name"], partitions=partitions)


class _Inline(Executor):
    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        future: Future[Any] = Future()
        future.set_result(fn(*args, **kwargs))
        return future


class SyntheticAttachment:
    """A poller and the app's model for a :class:`SyntheticClient`."""

    def __init__(self, topics: int = 12, groups: int = 6, thread_cpu: Callable[[], float] = lambda: 0.0) -> None:
        self.client = client = SyntheticClient(topics, groups)
        self.rounds: list[Round] = []
        self.updates: list[Update] = []
        self.oldest_ms = 0.0
        """The highest age of the shown data during the last :meth:`run`."""
        hub = TelemetryHub()
        self.reader = hub.open_reader()
        self.model = AttachedModel(Attachment("synthetic:1"))
        client.on_pause = self.update_model
        clocks = Clocks(lambda: client.now_s, lambda: client.now_s, thread_cpu)
        self.wanted_members: list[str] = []
        self.poller = Poller(
            "", hub, on_round=self.rounds.append, wanted_members=self.wanted_members.copy, clocks=clocks, client=client, executor=_Inline()
        )

    def update_model(self) -> None:
        events, levels, dropped = self.reader.drain()
        began_s = time.thread_time()
        change = self.model.apply(events, levels, dropped, self.client.now_s * 1000)
        self.updates.append(Update(len(levels), time.thread_time() - began_s, change))

    def run(self, seconds: float) -> float:
        """Let time pass, and return the requests per second."""
        client = self.client
        end_s = client.now_s + seconds
        before = client.requests_sent
        self.oldest_ms = 0.0
        while client.now_s < end_s:
            wait_s = self.poller.step()
            client.now_s = min(client.now_s + wait_s, end_s)
            self.update_model()
            self.oldest_ms = max(self.oldest_ms, self.model.data_age_ms)
        return (client.requests_sent - before) / seconds
