"""Tracks the throttle times that brokers return to a client (KIP-219).

When a client exceeds its quota, the broker responds immediately and then stops reading from that connection for the throttle time. A
request sent during that time would time out, and a request on a new connection would bypass the quota.
"""

import math
import time
from collections.abc import Callable

from kafkalab.client.errors import Cancelled, Throttled
from kafkalab.client.transport import CANCEL_POLL_S, CANCELLED
from kafkalab.common.endpoints import Address, address_text
from kafkalab.common.texts import translatable

OnThrottle = Callable[[Throttled], object]


class Throttles:
    """Throttle state shared by all connections of a client. Thread-safe.

    :param wait_max_s: the maximum time that :meth:`wait` may block.
    :param on_throttle: called before each wait.
    """

    def __init__(self, wait_max_s: float, on_throttle: OnThrottle | None = None) -> None:
        self._wait_max_s = wait_max_s
        self._on_throttle = on_throttle
        self._ends_at: dict[Address, float] = {}

    def note(self, address: Address, throttle_ms: int) -> None:
        """Record the throttle time from a response that has just arrived."""
        if throttle_ms / 1000 > self.left_s(address):
            self._ends_at[address] = time.monotonic() + throttle_ms / 1000

    def left_s(self, address: Address) -> float:
        """Return the remaining throttle time for a broker, in seconds."""
        return max(0.0, self._ends_at.get(address, -math.inf) - time.monotonic())

    def wait(self, address: Address, is_cancelled: Callable[[], bool]) -> None:
        """Wait until a broker is ready to accept another request.

        :raises Throttled: if the remaining throttle time exceeds the maximum wait. The error is raised immediately.
        """
        if (left_s := self.left_s(address)) > max(0.0, self._wait_max_s):
            text = translatable("This client is throttled by a quota. {address} will accept the next request in {seconds} s.")
            raise Throttled(text.format(address=address_text(*address), seconds=math.ceil(left_s)))
        self._wait(address, is_cancelled, self._on_throttle)

    def wait_for_all(self, is_cancelled: Callable[[], bool], on_throttle: OnThrottle) -> None:
        """Wait, without a time limit, until no broker is throttling the client."""
        for address in sorted(self._ends_at, key=self.left_s, reverse=True):
            self._wait(address, is_cancelled, on_throttle)

    def _wait(self, address: Address, is_cancelled: Callable[[], bool], on_throttle: OnThrottle | None) -> None:
        if on_throttle is not None and (left_s := self.left_s(address)):
            text = translatable("This client is throttled by a quota. Waiting {seconds} s for {address}.")
            on_throttle(Throttled(text.format(address=address_text(*address), seconds=math.ceil(left_s))))
        while left_s := self.left_s(address):
            if is_cancelled():
                raise Cancelled(CANCELLED)
            time.sleep(min(left_s, CANCEL_POLL_S))
