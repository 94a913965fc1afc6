"""Allocates producer ids from blocks that the controller assigns to this broker."""

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AllocateProducerIdsRequest, AllocateProducerIdsResponse

PREFETCH_AT: Final = 0.9
"""The fraction of the current producer id block that must be used before the next block is requested."""
ALLOCATE_TIMEOUT_MS: Final = 5_000.0

OnId = Callable[[int | None], None]


class ProducerIds:
    """Allocates producer ids. The ids are unique across the cluster, because each block is assigned only once (KIP-730)."""

    def __init__(self, *, node_id: int, channel: ControllerChannel, broker_epoch: Callable[[], int]) -> None:
        self._node_id = node_id
        self._channel = channel
        self._broker_epoch = broker_epoch
        self._next = 0
        self._end = 0
        self._prefetch_from = 0
        self._following: tuple[int, int] | None = None
        self._asking = False
        self._waiting: deque[OnId] = deque()

    def next(self, on_id: OnId) -> None:
        """Pass the next producer id to the callback, waiting for the controller if necessary. Pass None on timeout."""
        if self._next >= self._end and self._following is not None:
            self._set_block(*self._following)
            self._following = None
        if self._next < self._end:
            value = self._next
            self._next += 1
            if self._next >= self._prefetch_from and self._following is None:
                self._ask()
            on_id(value)
        else:
            self._waiting.append(on_id)
            self._ask()

    def _set_block(self, start: int, length: int) -> None:
        self._next, self._end = start, start + length
        self._prefetch_from = start + int(length * PREFETCH_AT)

    def _ask(self) -> None:
        if self._asking:
            return
        self._asking = True
        body: AllocateProducerIdsRequest.Body = {"broker_id": self._node_id, "broker_epoch": self._broker_epoch()}
        self._channel.send(ApiKey.ALLOCATE_PRODUCER_IDS, body, self._on_response, timeout_ms=ALLOCATE_TIMEOUT_MS)

    def _on_response(self, response: AllocateProducerIdsResponse | None) -> None:
        self._asking = False
        if response is not None and response.error_code == Errors.NONE and response.producer_id_len > 0:
            block = (response.producer_id_start, response.producer_id_len)
            if self._next < self._end:
                self._following = block
            else:
                self._set_block(*block)
            waiting, self._waiting = self._waiting, deque()
            for on_id in waiting:
                self.next(on_id)
        else:
            waiting, self._waiting = self._waiting, deque()
            for on_id in waiting:
                on_id(None)
