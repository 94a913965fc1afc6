"""Fakes of the cluster and of the sample traffic."""

from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import ForwardedCommands
from kafkalab.cluster.errors import HostError
from kafkalab.common.endpoints import ListenerReach
from kafkalab.engine.telemetry.ring import Cursor, RequestRing, RingUpdate


class NotingHost(ForwardedCommands):
    """A fake cluster that records each command with its arguments, except timeouts."""

    # Views connect to this address. It is empty so that they cannot reach a Kafka broker that happens to be running on this machine.
    bootstrap_servers = ""
    reach = (ListenerReach("PLAINTEXT", "localhost", "127.0.0.1:9092", is_wide=False, serves_this_machine=True),)

    def __init__(self) -> None:
        self.asked: list[tuple[object, ...]] = []
        self.refuses = ""
        self.ring = RequestRing()

    @property
    def access(self) -> ClusterAccess:
        return ClusterAccess(self.bootstrap_servers)

    def _note(self, *what: object) -> None:
        self.asked.append(what)
        if self.refuses:
            raise HostError(self.refuses)

    def start(self) -> None:
        self._note("start")

    def wait_until_ready(self, timeout: float) -> None:
        self._note("wait_until_ready")

    def read_requests(self, cursor: Cursor) -> RingUpdate:
        return self.ring.read(cursor)

    def execute(self, call: Call) -> None:
        self._note(call.name, *(value for name, value in call.values.items() if name != "timeout"))


class NotingTraffic:
    """A fake of the sample traffic."""

    def __init__(self, bootstrap_servers: str) -> None:
        self.bootstrap_servers = bootstrap_servers
        self.is_running = False
        self.client_id = "order-producer"
        self.rate_per_s = 200.0
        self.acks = "all"
        self.acknowledged = 1_234
        self.failed = 0
        self.consumed = 1_200
        self.last_error = ""
        self.stop_reason = ""
        self.topic_id = ""
        self.can_reset = False
        self.is_paused = False

    @property
    def running(self) -> bool:
        return self.is_running

    def start(self) -> None:
        self.is_running = True

    def stop(self) -> None:
        self.is_running = False

    def close(self) -> object:
        self.stop()
        return True

    def set_rate(self, rate_per_s: float) -> None:
        self.rate_per_s = rate_per_s

    def set_acks(self, acks: str) -> None:
        self.acks = acks

    def set_client_state(self, client_id: str, state: str) -> None:
        pass

    def status(self) -> object:
        return self
