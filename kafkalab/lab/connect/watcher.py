"""Monitors a Kafka Connect worker group. The state is read from the internal topics, so it is available even if no worker can be
contacted.
"""

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from math import inf
from typing import Final, NamedTuple

from kafkalab.analysis.connect_records import Store
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.login import Login
from kafkalab.cluster.java.rest import TIMEOUT_S, WorkerAbsent, WorkerError, WorkerRejected, parse_url
from kafkalab.common.texts import translatable
from kafkalab.lab.connect.connectors import Connector
from kafkalab.lab.connect.internal_topics import TopicFinder, TopicTail
from kafkalab.lab.connect.masking import PasswordMasker
from kafkalab.lab.connect.replay import ConnectChange, ConnectReplay
from kafkalab.lab.connect.rest import WorkerApi, is_on_this_machine

LOOK_TIMEOUT_S: Final = 5.0
RETRY_INTERVAL_S: Final = 3.0
"""How long to wait before contacting an unresponsive worker again, or before repeating the search for the internal topics."""
START_S: Final = 30.0
"""Startup grace period. A worker joins its group before its REST API is ready, and returns 404 until then."""
NO_WORKER: Final = translatable("No worker is reachable. See the Workers tab for details.")


class WorkerGroupInfo(NamedTuple):
    """The information that the app already has about a Connect worker group. This is the input for each refresh of the group's state."""

    urls: Sequence[str]
    topics: Collection[str]
    """All topics in the cluster."""
    read_topics: Mapping[Store, str] = {}
    """The internal topics that the workers are known to consume."""
    allowed: Collection[str] = ()
    """The remote addresses that the user has allowed the app to contact."""
    is_only_group: bool = True
    in_focus: str = ""
    """The connector currently displayed."""
    logins: Mapping[str, Login | None] = {}
    """The REST credentials of the workers that KafkaLab started, keyed by URL. The credentials are never sent to other URLs, because any
    client could pose as a worker and advertise its own URL.
    """


class ConnectWorker(NamedTuple):
    """A worker in a Kafka Connect group.

    ``version`` is filled in once the worker's REST API has responded. While the worker is starting, every field except ``url`` is empty.
    """

    url: str
    version: str = ""
    problem: str = ""
    needs_consent: bool = False
    login: Login | None = None

    @property
    def worker_id(self) -> str:
        """The worker id, as used in status records."""
        return self.url.partition("://")[2].removesuffix("/")


@dataclass(frozen=True, slots=True)
class ConnectState:
    """A snapshot of a Connect worker group's state. Contains no passwords."""

    group_id: str
    workers: Sequence[ConnectWorker] = ()
    connectors: Mapping[str, Connector] = field(default_factory=dict)
    history: Sequence[ConnectChange] = ()
    topics: Mapping[Store, str] = field(default_factory=dict)
    problem: str = ""
    """The reason why the connector list may be out of date, if any."""

    @property
    def can_be_called(self) -> bool:
        """Whether any worker has responded."""
        return any(worker.version for worker in self.workers)

    def call[T](self, work: Callable[[WorkerApi], T], timeout_s: float = TIMEOUT_S) -> T:
        """Call ``work`` with a REST client for the first Connect worker that accepts a connection."""
        failure = WorkerAbsent(NO_WORKER)
        for worker in self.workers:
            if worker.version:
                try:
                    return work(WorkerApi(worker.url, timeout_s, worker.login))
                except WorkerAbsent as error:
                    failure = error
        raise failure


class ConnectWatcher:
    """Tracks the state of a worker group. Not thread-safe."""

    def __init__(self, client: KafkaClient, group_id: str) -> None:
        self.state = ConnectState(group_id)
        self._client = client
        self._masker = PasswordMasker()
        self._finder = TopicFinder(client, group_id)
        self._replay = ConnectReplay()
        self._tails: dict[Store, TopicTail] = {}
        self._worker_ids: set[str] = set()
        self._called: dict[str, tuple[ConnectWorker, float]] = {}
        self._joined_at: dict[str, float] = {}
        self._searched_at = -inf

    def look(self, sighting: WorkerGroupInfo) -> ConnectState:
        """Refresh and return the worker group's state. This call blocks. Broker and worker errors are included in the result instead of
        being raised.
        """
        known_plugins = len(self._masker.typed)
        state, has_news, problem = self.state, False, ""
        try:
            self._joined_at = {url: self._joined_at.get(url, time.monotonic()) for url in sighting.urls}
            self._called = {url: self._check_worker(url, sighting) for url in sorted(sighting.urls)}
            state = replace(state, workers=[worker for worker, _ in self._called.values()])
            self._worker_ids.update(worker.worker_id for worker in state.workers)
            self._find_topics(sighting)
            for store in filter(self._tails.__contains__, Store):
                for record in self._tails[store].new_records():
                    self._replay.replay(store, record)
                    has_news = True
        except Cancelled:
            raise
        except ClientError as error:
            problem = str(error)
        is_replayed = Store.CONFIGS in self._tails and Store.STATUSES in self._tails and not problem
        connectors = self._replay.connectors()
        if not is_replayed and state.can_be_called:
            try:
                connectors, problem = state.call(lambda api: _list_connectors(api, sighting.in_focus), LOOK_TIMEOUT_S), ""
            except WorkerError as error:
                connectors, problem = connectors or list(state.connectors.values()), problem or str(error)
        self._load_password_keys(state, {*self._replay.plugins(), *(known.plugin for known in connectors)})
        # Register the passwords from all current and previous configs for masking, so that they are also hidden in stack traces.
        for connector in connectors:
            self._masker.settings(connector.plugin, connector.settings)
        history = self._replay.history(self._masker) if has_news or len(self._masker.typed) != known_plugins else state.history
        masked = {known.name: known.masked(self._masker) for known in connectors}
        topics = {store: tail.topic for store, tail in self._tails.items()}
        self.state = replace(state, connectors=masked, history=history, topics=topics, problem=problem)
        return self.state

    def _check_worker(self, url: str, sighting: WorkerGroupInfo) -> tuple[ConnectWorker, float]:
        """Contact a worker and check that it belongs to this Kafka cluster.

        A remote worker may advertise ``localhost``. On this machine, that address could belong to an unrelated worker.
        """
        now = time.monotonic()
        if parse_url(url) is None:
            return ConnectWorker(url, problem=translatable("{url} is not a valid Connect worker URL.").format(url=url)), now
        if url not in sighting.allowed and not is_on_this_machine(url):
            return ConnectWorker(url, needs_consent=True), -inf
        worker, called_at = self._called.get(url, (ConnectWorker(url), -inf))
        login = sighting.logins.get(url.removesuffix("/"))
        if worker.version or now - called_at < RETRY_INTERVAL_S:
            return worker._replace(login=login), called_at
        try:
            identity = WorkerApi(url, LOOK_TIMEOUT_S, login).identity()
        except WorkerError as error:
            if str(error) == "Not Found" and now - self._joined_at[url] < START_S:
                return ConnectWorker(url), -inf
            return ConnectWorker(url, problem=str(error)), time.monotonic()
        if identity.kafka_cluster_id != self._client.metadata(()).cluster_id:
            return ConnectWorker(url, problem=translatable("The worker at {url} belongs to another Kafka cluster.").format(url=url)), now
        return ConnectWorker(url, identity.version or "?", login=login), now

    def _find_topics(self, sighting: WorkerGroupInfo) -> None:
        known = {store: tail.topic for store, tail in self._tails.items() if tail.topic in sighting.topics}
        found = {**known, **{store: topic for store, topic in sighting.read_topics.items() if topic in sighting.topics}}
        can_tell = self._worker_ids or sighting.is_only_group
        if len(found) < len(Store) and can_tell and time.monotonic() - self._searched_at >= RETRY_INTERVAL_S:
            self._searched_at = time.monotonic()
            found = self._finder.find(sighting.topics, self._worker_ids, found)
        if any(found.get(store) != tail.topic for store, tail in self._tails.items()):
            self._replay, self._tails = ConnectReplay(), {}
        self._tails = {store: self._tails.get(store) or TopicTail(self._client, topic) for store, topic in found.items()}

    def _load_password_keys(self, state: ConnectState, plugins: set[str]) -> None:
        with suppress(WorkerError):
            for plugin in plugins - self._masker.typed.keys():
                self._masker.typed[plugin] = state.call(partial(_passwords_of, plugin), LOOK_TIMEOUT_S)


def _passwords_of(plugin: str, api: WorkerApi) -> set[str]:
    try:
        return {definition.name for definition in api.definitions(plugin) if definition.type == "PASSWORD"}
    except WorkerRejected:
        # The plug-in is not installed, or the worker is older than Kafka 3.2.
        return set()


def _list_connectors(api: WorkerApi, in_focus: str) -> list[Connector]:
    """List connectors through the REST API, as a fallback when the internal topics are missing or unreadable.

    Offsets and topics require two extra calls per connector, so they are fetched only for the displayed connector.
    """
    connectors = api.connectors()
    for place, connector in enumerate(connectors):
        if connector.name == in_focus:
            with suppress(WorkerRejected):
                connectors[place] = connector = replace(connector, topics=api.topics(connector.name))
                connectors[place] = replace(connector, offsets=() if connector.is_sink else api.offsets(connector.name))
    return connectors
