"""Registers a broker in ZooKeeper by creating the ephemeral znode ``/brokers/ids/N``. The znode's czxid is the broker epoch.

In each new session, the broker checks the cluster id, reads the configs and creates the znode.

As in Kafka, a broker keeps its leader and follower roles when its session expires. The roles change only after it has registered again and
received new state from the controller.
"""

import logging
from collections.abc import Callable, Sequence
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.metadata_records import BrokerEndpoint
from kafkalab.engine.zookeeper.broker.watchers import SettingsWatcher
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import EPHEMERAL, WatchEvent, ZkCode, ZkReply
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.tree import prepare_tree
from kafkalab.engine.zookeeper.znodes.values import broker_value

log = logging.getLogger(__name__)

RETRY_BACKOFF_MS: Final = 1_000.0
NO_ZOOKEEPER: Final = translatable(
    "Timed out waiting for a connection to ZooKeeper at {address}. Start ZooKeeper, or check zookeeper.connect."
)


def connection_timeout_ms(config: BrokerConfig) -> int:
    """Return how long a broker waits for ZooKeeper at startup.

    The default is ``initial.broker.registration.timeout.ms``. Kafka defaults to the session timeout instead, but that can be too short in a
    test cluster.
    """
    given = config.get("zookeeper.connection.timeout.ms")
    return given if isinstance(given, int) else config.get_int("initial.broker.registration.timeout.ms")


class ZnodeRegistration:
    """Registers a broker in ZooKeeper, and re-registers it in each new session.

    :param has_logs: returns whether the broker has any replicas on disk.
    :param on_registered: called after each registration.
    :param on_failed: called with the reason when the broker cannot continue.
    """

    def __init__(
        self,
        *,
        node_id: int,
        cluster_id: str,
        endpoints: Sequence[BrokerEndpoint],
        config: BrokerConfig,
        clock: Clock,
        client: ZooKeeperClient,
        settings: SettingsWatcher,
        has_logs: Callable[[], bool],
        on_registered: Callable[[], None],
        on_failed: Callable[[str], None],
    ) -> None:
        self._node_id = node_id
        self._path = paths.broker(node_id)
        self._cluster_id = cluster_id
        self._endpoints = endpoints
        self._config = config
        self._clock = clock
        self._client = client
        self._settings = settings
        self._has_logs = has_logs
        self._on_registered = on_registered
        self._on_failed = on_failed
        self._deadline = Alarm(clock)
        self._retry = Alarm(clock)
        self._problem = ""
        self.broker_epoch = -1
        """The broker epoch of the most recent registration. It is kept after the session expires."""
        client.add_listener(self._session_changed)

    def start(self) -> None:
        """Connect to ZooKeeper and register the broker."""
        self._deadline.set(connection_timeout_ms(self._config), self._give_up)
        self._client.start()

    def close(self) -> None:
        self._deadline.cancel()
        self._retry.cancel()

    def _give_up(self) -> None:
        self._on_failed(self._problem or NO_ZOOKEEPER.format(address=self._config.get_string("zookeeper.connect")))

    def _session_changed(self, change: SessionChange) -> None:
        if change is SessionChange.EXPIRED:
            self._retry.cancel()
        elif change is SessionChange.OPENED:
            if self.broker_epoch < 0:
                self._deadline.set(self._config.get_int("initial.broker.registration.timeout.ms"), self._give_up)
            self._client.sync(paths.CLUSTER_ID)
            self._client.exists(paths.CLUSTER_ID, self._prepare)

    def _prepare(self, reply: ZkReply) -> None:
        if reply.error == ZkCode.NO_NODE and self._has_logs():
            # Stop the broker if it has logs on disk but ZooKeeper is empty. The controller would not know about any topics, so the broker
            # would treat all of its logs as stray replicas.
            text = translatable(
                "Broker {broker_id} has logs from cluster {cluster_id}, but ZooKeeper has no data for that cluster. Restore "
                "ZooKeeper's data directory, or check zookeeper.connect."
            )
            self._on_failed(text.format(broker_id=self._node_id, cluster_id=self._cluster_id))
        elif reply.error != ZkCode.SESSION_EXPIRED:
            acls, tokens = (bool(self._config.get(key)) for key in ("authorizer.class.name", "delegation.token.secret.key"))
            prepare_tree(self._client, self._cluster_id, self._prepared, acls=acls, tokens=tokens)

    def _prepared(self, cluster_id: str | None) -> None:
        # A broker that has registered before keeps running even if /cluster/id contains invalid data.
        if cluster_id == self._cluster_id or (cluster_id is None and self.broker_epoch >= 0):
            self._settings.load(self._look)
        else:
            text = translatable(
                "The broker belongs to cluster {cluster_id}, but the cluster ID in ZooKeeper (/cluster/id) is {other}. Check "
                "zookeeper.connect."
            )
            self._on_failed(text.format(cluster_id=self._cluster_id, other=cluster_id))

    def _look(self, _event: WatchEvent | None = None) -> None:
        self._client.exists(self._path, self._on_exists_reply, self._look)

    def _on_exists_reply(self, reply: ZkReply) -> None:
        if reply.error == ZkCode.NO_NODE:
            rack = self._config.get_string("broker.rack") or None
            self._client.create(self._path, broker_value(self._endpoints, rack, self._clock.wall_ms()), self._created, flags=EPHEMERAL)
        elif reply.stat is None:
            self._refused(reply)
        elif reply.stat.ephemeral_owner != self._client.session_id:
            # Kafka exits if another session owns the broker's znode. However, that also happens when a killed broker restarts while its
            # previous session is still alive. Wait for that session to expire instead of exiting, so that the user does not have to restart
            # the broker again.
            text = translatable(
                "{path} belongs to another session: either another broker has the same id, or this broker's previous session has not "
                "expired yet"
            )
            self._note(text.format(path=self._path))
        elif reply.stat.czxid != self.broker_epoch:
            self.broker_epoch, self._problem = reply.stat.czxid, ""
            self._deadline.cancel()
            self._on_registered()

    def _created(self, reply: ZkReply) -> None:
        if reply.error in (ZkCode.NODE_EXISTS, ZkCode.CONNECTION_LOSS):
            self._look()
        elif reply.stat is None:
            self._refused(reply)
        else:
            self._on_exists_reply(reply)

    def _refused(self, reply: ZkReply) -> None:
        if reply.error != ZkCode.SESSION_EXPIRED:
            self._note(
                translatable("ZooKeeper rejected the request to create {path} (error {code})").format(path=self._path, code=reply.error)
            )
            # Start over, because a parent znode may have been deleted.
            self._retry.set(RETRY_BACKOFF_MS, lambda: self._client.exists(paths.CLUSTER_ID, self._prepare))

    def _note(self, problem: str) -> None:
        if problem != self._problem:
            self._problem = problem
            log.warning("broker %d: %s; trying again", self._node_id, problem)
