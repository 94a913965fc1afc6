"""Periodically refreshes a value from an identity provider without blocking the node."""

import logging
from collections.abc import Callable
from contextlib import suppress
from threading import Thread

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.time import Timer
from kafkalab.engine.server.node_context import NodeContext

log = logging.getLogger(__name__)


class Refreshed[T]:
    """A value that is periodically refreshed from an identity provider. The last value is kept while the provider is unavailable.

    :param read: a blocking call that returns the value and the delay in ms until the next refresh. It may raise :class:`ConfigError`.
    :param pause_ms: the retry delay after a failure, and the minimum interval between refreshes triggered by :meth:`hurry`.
    """

    def __init__(self, context: NodeContext, read: Callable[[], tuple[T, float]], pause_ms: float) -> None:
        self.value: T
        self._context = context
        self._clock = context.machine.clock
        self._read = read
        self._pause_ms = pause_ms
        self._first = context.loop.create_future()
        self._timer: Timer | None = None
        self._may_hurry_ms = self._clock.now_ms()

    async def start(self) -> None:
        """Load the initial value.

        :raises ConfigError: if the value cannot be read.
        """
        self._begin()
        await self._first

    def hurry(self) -> None:
        """Request an early refresh. Call this when the value appears to be stale."""
        if self._timer is not None and self._clock.now_ms() >= self._may_hurry_ms:
            self._may_hurry_ms = self._clock.now_ms() + self._pause_ms
            self._timer.cancel()
            self._begin()

    def _begin(self) -> None:
        self._timer = None
        Thread(target=self._run, name=f"kafkalab-oauth-{self._context.spec.node_id}", daemon=True).start()

    def _run(self) -> None:
        result: tuple[T, float] | ConfigError
        try:
            result = self._read()
        except ConfigError as error:
            result = error
        with suppress(RuntimeError):  # The event loop is closed if the node has stopped.
            self._context.loop.call_soon_threadsafe(self._finish, result)

    def _finish(self, result: tuple[T, float] | ConfigError) -> None:
        wait_ms = self._pause_ms
        if not isinstance(result, ConfigError):
            self.value, wait_ms = result
        elif self._first.done():
            log.warning("node %d: refresh failed, keeping the previous value: %s", self._context.spec.node_id, result)
        else:
            self._first.set_exception(result)
            return
        if not self._first.done():
            self._first.set_result(None)
        self._timer = self._clock.call_later(wait_ms, self._begin)
