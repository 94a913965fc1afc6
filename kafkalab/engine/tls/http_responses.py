"""Helpers that all HTTP clients use to retry requests and detect truncated responses."""

import time
from collections.abc import Callable, Iterator
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from http.client import HTTPResponse, IncompleteRead
from typing import Final
from urllib.error import HTTPError

from kafkalab.common.texts import translatable

BUSY_STATUSES: Final = frozenset({HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.SERVICE_UNAVAILABLE})
RETRIES_MAX: Final = 3
FIRST_DELAY_SHARE: Final = 1 / 16
"""The first retry delay, as a fraction of the caller's time limit. The delay doubles with each retry, and applies only if the response has
no ``Retry-After`` header.
"""
CHUNK_BYTES: Final = 1 << 16


class TruncatedResponse(OSError):
    """Raised when the connection closes before the entire response body has been received."""

    def __init__(self, received_bytes: int) -> None:
        super().__init__(translatable("the response was truncated after {count} bytes").format(count=received_bytes))

    def explain(self, url: str) -> str:
        """Return a user-facing error message."""
        return translatable("The request to {url} failed: {reason}. Try again.").format(url=url, reason=self)


def body_chunks(response: HTTPResponse) -> Iterator[bytes]:
    """Yield the response body in chunks as it arrives.

    Unlike a plain ``read1`` loop, this detects a body that is shorter than its ``Content-Length``.

    :raises TruncatedResponse: if the body is incomplete.
    """
    received = 0
    try:
        while chunk := response.read1(CHUNK_BYTES):
            received += len(chunk)
            yield chunk
    except (IncompleteRead, ConnectionError) as error:
        raise TruncatedResponse(received) from error
    if response.length:
        raise TruncatedResponse(received)


def retry_while_busy[T](request: Callable[[], T], wait_max_s: float, sleep: Callable[[float], object] = time.sleep) -> T:
    """Retry a request that fails with status 429 or 503, waiting at most ``wait_max_s`` in total.

    :raises HTTPError: the error from the last attempt. Its response is already closed.
    """
    retries, waited_s = 0, 0.0
    while True:
        try:
            return request()
        except HTTPError as error:
            error.close()
            delay_s = _retry_after_s(error.headers.get("Retry-After", ""), wait_max_s * FIRST_DELAY_SHARE * 2**retries)
            if error.code not in BUSY_STATUSES or retries == RETRIES_MAX or waited_s + delay_s > wait_max_s:
                raise
        sleep(delay_s)
        retries += 1
        waited_s += delay_s


def _retry_after_s(header: str, default_s: float) -> float:
    """Parse a ``Retry-After`` header, which contains seconds or a date."""
    if header.strip().isdecimal():
        return float(header)
    try:
        return max(0.0, parsedate_to_datetime(header).timestamp() - time.time())
    except ValueError, OverflowError, OSError:
        return default_s
