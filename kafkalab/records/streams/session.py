"""Keeps the connection and the changelogs of the store that the app shows, between its requests."""

import threading
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.records.reading.logs import CLIENT_ID
from kafkalab.records.streams.reader import StoreReader
from kafkalab.records.streams.results import Store, StoreRequest
from kafkalab.records.tracing.search import TraceSource

RETRY_S: Final = 3.0


class StoreSession:
    """One application, with one key search. Calls of :meth:`read` must not overlap."""

    def __init__(self, source: TraceSource, key: str) -> None:
        self._cancel = threading.Event()
        self._client = KafkaClient(source.bootstrap, CLIENT_ID, timeout_s=RETRY_S, cancel=self._cancel, security=source.security)
        self._reader = StoreReader(self._client, source.format, key)

    def read(self, request: StoreRequest) -> list[Store]:
        try:
            return self._reader.read(request)
        except ClientError:
            if self._cancel.is_set():
                return []
            raise

    def close(self) -> None:
        """Also ends a read that is in progress."""
        self._cancel.set()
        self._client.close()
