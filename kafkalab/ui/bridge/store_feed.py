"""Asks the reader process for the state stores of a Kafka Streams application."""

import itertools
from concurrent.futures import Future
from functools import partial
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.relay import application_relay
from kafkalab.ui.language import tr_message

if TYPE_CHECKING:
    from kafkalab.records.streams.results import Store, StoreRequest
    from kafkalab.records.tracing.search import TraceSource

_NUMBERS: Final = itertools.count()


class StoreFeed(QObject):
    """Has at most one request in progress. The reader process keeps what it has read until :meth:`close`."""

    answered = Signal()

    def __init__(self, reader: RecordReader, parent: QObject) -> None:
        super().__init__(parent)
        self.stores: dict[str, Store] = {}
        """The latest answer, by changelog."""
        self.request: StoreRequest | None = None
        """The request that it answers."""
        self.error = ""
        self._reader = reader
        self._relay = application_relay()
        self._number = -1
        self._session: object = None
        self._revision: object = None
        self._is_busy = False

    def ask(self, source: TraceSource, key: str, request: StoreRequest, revision: object) -> None:
        """Read the stores, unless nothing has changed since the last answer.

        :param revision: changes whenever the application has written or committed something.
        """
        self._reader.start()
        session = (source, key, request.evidence.application_id, self._reader.process)
        if session != self._session:
            self.close()
            self._session = session
            self._number = next(_NUMBERS)
            self._reader.call("open_stores", self._number, source, key)
        if self._is_busy or (request == self.request and revision == self._revision):
            return
        self._is_busy = True
        self._revision = revision
        take = partial(self._take, self._number, request)
        self._reader.call("read_stores", self._number, request).add_done_callback(
            lambda done: self._relay.post_to(self, partial(take, done))
        )

    def forget(self) -> None:
        """Discard the answer too, because it is about something else."""
        self.close()
        self.stores = {}
        self.request = None
        self.error = ""

    def close(self) -> None:
        if self._session is not None:
            self._reader.call("close_stores", self._number)
        self._session = None
        self._revision = None
        self._number = -1
        self._is_busy = False

    def _take(self, number: int, request: StoreRequest, answer: Future[list[Store]]) -> None:
        if number != self._number or answer.cancelled():
            return
        self._is_busy = False
        if (error := answer.exception()) is not None:
            # The next request starts over, because a changelog may have been recreated.
            self.close()
            self.error = tr_message(str(error)) or type(error).__name__
        else:
            self.stores = {store.changelog: store for store in answer.result()}
            self.request = request
            self.error = ""
            if any(partition.problem for store in self.stores.values() for partition in store.partitions):
                self._revision = None
        self.answered.emit()
