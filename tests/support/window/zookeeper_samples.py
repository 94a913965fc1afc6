"""Synthetic telemetry for a cluster in ZooKeeper mode. Broker N has session 0x100 + N on server 200 + N."""

from typing import Any, Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.engine.telemetry.keys import Level, LevelKey
from tests.support.window.telemetry_samples import SampleCluster

SERVERS: Final = (201, 202, 203)


class SampleZooKeeperCluster(SampleCluster):
    """Server 203 leads, and broker 1 is the controller."""

    def __init__(self, **options: Any) -> None:
        self.leader, self.epoch, self.zxid = 203, 1, 2**32
        self.servers = set(SERVERS)
        self.sessions = {1, 2, 3}
        self.znodes: dict[str, zk.ZnodeLevel] = {}
        super().__init__(controllers=1, session_timeout_ms=3_000, **options)

    def _boot(self, topics: Any) -> None:
        self.controllers, self.controller, self.controller_epoch = [], 1, 1
        for node_id in SERVERS:
            self._event(ev.NodeStarted, node_id, role="zookeeper", address=f"127.0.0.1:{1980 + node_id}", pid=4_000 + node_id)
        self._event(zk.EnsembleLeaderElected, 203, epoch=1, followers=(201, 202), last_zxid=0)
        self._step(1, "won")
        super()._boot(topics)
        for path in ("/", "/brokers", "/brokers/ids", "/brokers/topics", "/config"):
            self.write(path)
        for broker_id in self.brokers:
            self.write(f"/brokers/ids/{broker_id}", f'{{"host":"localhost","port":{9091 + broker_id}}}', 0x100 + broker_id)
        self.write("/controller", '{"version":2,"brokerid":1}', 0x101)
        for name, number in self.parts:
            for tail in ("", "/partitions", f"/partitions/{number}"):
                self.write(f"/brokers/topics/{name}{tail}")
            self.write(f"/brokers/topics/{name}/partitions/{number}/state", '{"version":1,"leader":1,"isr":[1,2,3]}')

    def write(self, path: str, value: str | None = None, owner: int = 0) -> None:
        self.zxid += 1
        self.znodes[path] = zk.ZnodeLevel(self.epoch, value, len(value or ""), 0, 0, self.zxid, self.zxid, int(self.now_ms), owner)
        self._level(zk.ZnodeKey(path), self.znodes[path])

    def delete(self, path: str) -> None:
        del self.znodes[path]
        self._level(zk.ZnodeKey(path), None)

    def kill_server(self, node_id: int) -> None:
        self.servers.remove(node_id)
        self._event(ev.NodeKilled, node_id, cause="you")

    def elect_server(self, node_id: int) -> None:
        self.leader, self.epoch = node_id, self.epoch + 1
        self._event(zk.EnsembleLeaderElected, node_id, epoch=self.epoch, followers=tuple(self.servers - {node_id}), last_zxid=self.zxid)
        for path in sorted(self.znodes, reverse=True):
            self._level(zk.ZnodeKey(path), self.znodes[path]._replace(epoch=self.epoch))

    def fall_silent(self, broker_id: int) -> None:
        """Isolate a broker from all ZooKeeper servers, so that the broker is not notified when its session expires."""
        for node_id in SERVERS:
            self.isolate(broker_id, node_id)
        self.brokers[broker_id].silent_since_ms = self.now_ms

    def elect(self, node_id: int) -> None:
        """A broker wins the race for the vacant /controller."""
        others = sorted(self.sessions - {node_id})
        for broker_id in (node_id, *others):
            self._step(broker_id, "vacant")
        self.controller, self.controller_epoch = node_id, self.controller_epoch + 1
        self.write("/controller", f'{{"version":2,"brokerid":{node_id}}}', 0x100 + node_id)
        self._step(node_id, "won", 4)
        for broker_id in others:
            self._step(broker_id, "lost", 1, winner_id=node_id)
        self._step(node_id, "read", 30, znodes=len(self.znodes), partitions=len(self.parts))
        self._step(node_id, "pushed", 12, brokers=len(self.sessions), partitions=len(self.parts))

    def _fence(self, broker_id: int, cause: str, silent_ms: float) -> None:
        owned = tuple(path for path, znode in self.znodes.items() if znode.owner == 0x100 + broker_id)
        facts = {"session_id": 0x100 + broker_id, "broker_id": broker_id, "is_expired": True, "timeout_ms": 3_000, "ephemerals": owned}
        self._event(zk.ZkSessionEnded, self.leader, **facts)
        self.sessions.remove(broker_id)
        for path in owned:
            self.delete(path)
        if broker_id == self.controller:
            self.elect(min(self.sessions))
        super()._fence(broker_id, "the broker's ZooKeeper session has ended", 0.0)

    def _step(self, broker_id: int, step: str, after_ms: float = 0, **facts: int) -> None:
        self.now_ms += after_ms
        self._event(zk.ControllerElectionStepped, broker_id, step=step, controller_epoch=self.controller_epoch, **facts)

    def _event(self, kind: Any, node_id: int, **facts: object) -> None:
        self._emit(kind(at_ms=self.now_ms, node_id=node_id, **facts))

    def _emit(self, event: ev.Event) -> None:
        if not isinstance(event, ev.QuorumLeaderElected):
            super()._emit(event)

    def _level(self, key: LevelKey, level: Level | None) -> None:
        if not isinstance(key, lv.QuorumKey):
            super()._level(key, level)

    def _tell(self) -> None:
        super()._tell()
        heard = [broker_id for broker_id in self.sessions if self.brokers[broker_id].silent_since_ms < 0]
        for node_id in self.servers:
            state = "looking" if self.leader not in self.servers else "leading" if node_id == self.leader else "following"
            self._level(zk.EnsembleKey(node_id), zk.EnsembleLevel(state, self.epoch, self.leader, self.zxid, SERVERS))
            ids = [0x100 + broker_id for broker_id in heard if 200 + broker_id == node_id]
            watches = tuple(zk.WatchFacts("/controller", session_id, on_children=False) for session_id in ids)
            self._level(zk.ZkClientsKey(node_id), zk.ZkClientsLevel(tuple((session_id, "127.0.0.1:50000") for session_id in ids), watches))
        silences = {
            broker_id: 400 if broker_id in heard else self.now_ms - self.brokers[broker_id].silent_since_ms for broker_id in self.sessions
        }
        sessions = tuple(
            zk.SessionFacts(0x100 + broker_id, broker_id, 3_000, 3_000 - silent_ms) for broker_id, silent_ms in silences.items()
        )
        self._level(zk.ZkSessionsKey(self.leader), zk.ZkSessionsLevel(sessions))
        for broker_id in heard:
            self._level(zk.ZkBrokerKey(broker_id), zk.ZkBrokerLevel(0x100 + broker_id, True, self.controller, self.controller_epoch))
