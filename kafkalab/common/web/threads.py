"""Runs blocking calls for request handlers."""

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future
from http import HTTPStatus

from starlette.exceptions import HTTPException


class CallThreads:
    """Runs each blocking call in its own daemon thread. With a thread pool, an unfinished call would keep the process from exiting.

    :param noun: the plural noun for these calls in error messages, for example ``waits``.
    """

    def __init__(self, limit: int, noun: str) -> None:
        self._slots = threading.Semaphore(limit)
        self._busy_message = f"{limit} {noun} are already in progress. Try again when one has finished."

    async def run[T](self, function: Callable[[], T]) -> T:
        """Call a function and return its result.

        :raises HTTPException: if the limit of concurrent calls has been reached.
        """
        if not self._slots.acquire(blocking=False):
            raise HTTPException(HTTPStatus.TOO_MANY_REQUESTS, self._busy_message)
        future: Future[T] = Future()
        future.add_done_callback(lambda _: self._slots.release())
        future.set_running_or_notify_cancel()

        def call() -> None:
            try:
                future.set_result(function())
            except Exception as e:
                future.set_exception(e)

        threading.Thread(target=call, name="kafkalab-http-call", daemon=True).start()
        return await asyncio.wrap_future(future)
