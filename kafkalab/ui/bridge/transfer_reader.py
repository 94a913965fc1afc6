"""Searches captured requests for a topic's writes, reads and offset commits. The requests come from a live cluster or from a recording."""

from __future__ import annotations

from collections.abc import Callable
from math import inf
from typing import TYPE_CHECKING, cast

from kafkalab.analysis.requests.transfers import Transfers
from kafkalab.lab.errors import HostError
from kafkalab.ui.bridge.command_gateway import CommandGateway

if TYPE_CHECKING:
    from kafkalab.analysis.requests.topic_capture import TopicCapture
    from kafkalab.lab.queries.requests import CapturedRequests


class TransferReader:
    """Extracts a topic's writes, reads and offset commits from the captured requests.

    Only one background job may use an instance at a time. External clusters are not supported, because their requests are not captured.
    """

    def __init__(self, gateway: CommandGateway, give_way: Callable[[], None]) -> None:
        self._host = cast("CapturedRequests", gateway.host)
        self._give_way = give_way
        self._capture: TopicCapture | None = None

    def read(self, topic: str, count: int, until_ms: float = inf) -> Transfers:
        """Return the topic's recent writes, reads and offset commits, based on the last ``count`` captured requests of each kind. The
        result is empty if the cluster is not running.
        """
        # Import the protocol schemas lazily, because they would slow down the app's startup.
        from kafkalab.analysis.requests.topic_capture import TopicCapture

        capture, is_past = self._capture, until_ms < inf
        if capture is None or (capture.topic, capture.keeps_all) != (topic, is_past):
            capture = self._capture = TopicCapture(topic, keeps_all=is_past)
        try:
            capture.update(self._host.read_requests(capture.cursor))
        except HostError:
            return Transfers()
        return capture.transfers(count, until_ms, self._give_way)
