"""The environment of the simulated nodes: time, the network, random numbers and client machines.

The environment also records why a simulation failed. Any node, invariant check or client can report a failure.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import partial
from random import Random
from typing import Any, Final

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.protocol.codec import check_keys
from kafkalab.engine.protocol.releases import KafkaRelease
from kafkalab.simulator.world.loop import Address, SimLoop
from kafkalab.simulator.world.network import SimNetwork
from kafkalab.simulator.world.scheduler import Scheduler
from kafkalab.simulator.world.telemetry import SimSink

READY_WITHIN_MS: Final = 60_000.0


class SimulationFailed(AssertionError):
    """An invariant was violated, or an expected state was not reached in time.

    :ivar kind: a short name for the invariant.
    """

    def __init__(self, kind: str, detail: str, *, seed: int, at_ms: float) -> None:
        super().__init__(f"{kind}: {detail} (seed {seed}, at {at_ms:.3f} ms)")
        self.kind = kind
        self.detail = detail
        self.seed = seed
        self.at_ms = at_ms

    def __reduce__(self) -> tuple[Any, ...]:
        # By default, pickle re-creates an exception by passing only the message to its constructor. This class's constructor needs more
        # arguments.
        return partial(SimulationFailed, seed=self.seed, at_ms=self.at_ms), (self.kind, self.detail)


class SimEnvironment(ABC):
    """The environment in which simulated nodes run.

    :param seed: the random seed, which fully determines what happens in the simulation.
    :param checks_keys: whether message encoders reject unknown field names. This affects the whole process.
    """

    def __init__(self, seed: int, *, checks_keys: bool = True) -> None:
        self.seed = seed
        self.scheduler = Scheduler(self.rng("ties"))
        self.network = SimNetwork(self.scheduler, self.rng("network"))
        self.sink = SimSink(self.scheduler)
        self.read_checks: list[Callable[[str, str, int, int], None]] = []
        """Callbacks invoked after a consumer reads records. They receive the consumer name, topic, partition, and the offset after the last
        record.
        """
        self.failure: SimulationFailed | None = None
        self.release: KafkaRelease | None = None
        """The Kafka release that determines which API versions the clients use. None means the latest release."""
        self._loop = self.client_loop("10.1.255.254")
        self._client_machines = 0
        self.closers: list[Callable[[], None]] = [check_keys()] if checks_keys else []
        """Cleanup callbacks that run at the end of the simulation. They stop the clients and turn off the message encoders' field name
        validation (``check_keys``).
        """

    @property
    @abstractmethod
    def bootstrap(self) -> list[Address]:
        """The brokers' addresses."""

    def rng(self, purpose: str) -> Random:
        """Return a random generator for the given purpose. Separate generators keep unrelated random choices independent."""
        return Random(f"{self.seed}/{purpose}")

    # --- time ------------------------------------------------------------------------------------------

    @property
    def now_ms(self) -> float:
        """The virtual time since the simulation started."""
        return self.scheduler.now_ms

    def step(self, until_ms: float) -> bool:
        """Run the next event that is due by ``until_ms``, then check the invariants. If no event is due, advance the clock to ``until_ms``
        and return False.

        :raises SimulationFailed: if a check fails.
        """
        scheduler = self.scheduler
        if not scheduler.step(until_ms):
            return False
        touched = scheduler.touched
        if touched is not None and touched.on_step is not None:
            touched.on_step()
        if self.failure is not None:
            raise self.failure
        return True

    def run(self, for_ms: float) -> None:
        """Advance virtual time.

        :raises SimulationFailed: if a check fails.
        """
        until_ms = self.scheduler.now_ms + for_ms
        while self.step(until_ms):
            pass

    def run_until(self, condition: Callable[[], bool], within_ms: float = READY_WITHIN_MS, what: str = "") -> float:
        """Advance virtual time until a condition holds, and return the elapsed time.

        :raises SimulationFailed: on timeout, or if a check fails first.
        """
        started_ms = self.scheduler.now_ms
        while not condition():
            if not self.step(started_ms + within_ms):
                if condition():
                    break
                self.fail("not in time", f"{what or getattr(condition, '__name__', 'it')} was not reached within {within_ms:g} ms")
                assert self.failure is not None
                raise self.failure
        return self.scheduler.now_ms - started_ms

    def at(self, when_ms: float, action: Callable[[], object]) -> None:
        """Schedule a callback at a given time, independent of any node."""
        self.scheduler.at(when_ms, self._loop, action)

    def fail(self, kind: str, detail: str) -> None:
        """Report a failure, which ends the run after the current step. Only the first failure is recorded."""
        if self.failure is None:
            self.failure = SimulationFailed(kind, detail, seed=self.seed, at_ms=self.now_ms)

    def raise_failure(self) -> None:
        """Raise the recorded failure, if any.

        :raises SimulationFailed: if a failure has been reported.
        """
        if self.failure is not None:
            raise self.failure

    # --- clients ---------------------------------------------------------------------------------------

    def client_loop(self, ip: str | None = None) -> SimLoop:
        """Create an event loop for a client that runs on its own machine."""
        if ip is None:
            self._client_machines += 1
            ip = f"10.1.{self._client_machines >> 8}.{self._client_machines & 255}"
        return SimLoop(self.scheduler, self.network, CLIENTS, ip, self._on_client_exception)

    def _on_client_exception(self, context: dict[str, Any]) -> None:
        error = context.get("exception")
        if isinstance(error, SimulationFailed):
            self.failure = self.failure or error
            return
        self.fail("client error", f"{type(error).__name__}: {error} {context.get('message')}")
        if self.failure is not None and self.failure.__cause__ is None:
            self.failure.__cause__ = error
