"""Searches captured requests for a topic's writes, reads and offset commits. The requests come from a live cluster or from a recording."""

from collections.abc import Callable
from math import inf
from typing import TYPE_CHECKING, cast

from kafkalab.analysis.requests.transfers import Content, Transfers
from kafkalab.cluster.errors import HostError
from kafkalab.ui.bridge.command_gateway import CommandGateway

if TYPE_CHECKING:
    from kafkalab.analysis.requests.topic_capture import TopicCapture
    from kafkalab.cluster.queries.requests import CapturedRequests
    from kafkalab.engine.record.batch import Record


class TransferReader:
    """Extracts a topic's writes, reads and offset commits from the captured requests.

    Only one background job may use an instance at a time. External clusters are not supported, because their requests are not captured.
    """

    def __init__(self, gateway: CommandGateway, give_way: Callable[[], None]) -> None:
        self._host = cast("CapturedRequests", gateway.host)
        self._give_way = give_way
        self._capture: TopicCapture | None = None

    def read(self, topic: str, count: int, until_ms: float = inf, content_of: Callable[[Record], Content] | None = None) -> Transfers:
        """Return the topic's recent writes, reads and offset commits, based on the last ``count`` captured requests of each kind. The
        result is empty if the cluster is not running.

        :param content_of: extracts what is kept of each produced record. By default, its first bytes are kept.
        """
        # Import the protocol schemas lazily, because they would slow down the app's startup.
        from kafkalab.analysis.requests.topic_capture import TopicCapture, raw_content

        capture, is_past, content_of = self._capture, until_ms < inf, content_of or raw_content
        if capture is None or (capture.topic, capture.keeps_all, capture.content_of) != (topic, is_past, content_of):
            capture = self._capture = TopicCapture(topic, keeps_all=is_past, content_of=content_of)
        try:
            capture.update(self._host.read_requests(capture.cursor))
        except HostError:
            return Transfers()
        return capture.transfers(count, until_ms, self._give_way)
