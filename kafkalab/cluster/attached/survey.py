"""Queries one broker of an external cluster, and notes the requests that it rejects."""

from collections.abc import Iterable, Iterator
from functools import partial
from typing import TYPE_CHECKING, Any

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Unsupported
from kafkalab.client.topics import described_topics
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.messages import BodyT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor


class BrokerSurvey:
    """Sends the requests of one polling job to a broker.

    Rejected requests are recorded in ``gaps``. A connection failure raises :class:`ClientError`.

    :param node_id: the broker to query, or None for any broker.
    """

    def __init__(self, client: KafkaClient, node_id: int | None, at_ms: float) -> None:
        self.client = client
        self.node_id = node_id
        self.at_ms = at_ms
        """When the job was started. Its results are no older than this."""
        self.gaps: dict[str, str] = {}
        """The Kafka error name for each rejected request, keyed by API name."""
        self.failure = ""
        """Why the broker could not be queried."""
        self.is_partial = False
        """Whether the response left out a subject, for example because its leader has moved."""
        self.cpu_s = 0.0

    def ask(self, api_key: Api[BodyT], body: BodyFor[BodyT], part: str, *, version_max: int | None = None) -> list[Any]:
        """Send a request, and return the response entries that have no error. ``part`` is the name of the response field that lists the
        entries.
        """
        return self.ask_or_none(api_key, body, part, version_max=version_max) or []

    def ask_or_none(self, api_key: Api[BodyT], body: BodyFor[BodyT], part: str, *, version_max: int | None = None) -> list[Any] | None:
        """Like :meth:`ask`, but return None if the whole request was rejected."""
        try:
            response = self.client.send(self.node_id, api_key, body, version_max=version_max)
        except Unsupported:
            self._note_unsupported(api_key)
            return None
        if not list(self.granted(api_key, [response])):
            return None
        return list(self.granted(api_key, getattr(response, part)))

    def describe_topics(self, names: Iterable[str]) -> list[Any]:
        """Fetch all pages of a DescribeTopicPartitions response, and return the topics that have no error."""
        api_key = ApiKey.DESCRIBE_TOPIC_PARTITIONS
        try:
            return list(self.granted(api_key, described_topics(partial(self.client.send, self.node_id), names)))
        except Unsupported:
            self._note_unsupported(api_key)
            return []

    def _note_unsupported(self, api_key: ApiKey) -> None:
        self.gaps[API_SPECS[api_key].name] = Errors.UNSUPPORTED_VERSION.name

    def granted(self, api_key: ApiKey, entries: Iterable[Any]) -> Iterator[Any]:
        """Yield the response entries that have no error.

        Authorization errors are recorded in ``gaps``. Other errors are ignored, because they occur only briefly while leaders or
        coordinators move.
        """
        for entry in entries:
            if not (code := getattr(entry, "error_code", 0)):
                yield entry
            elif (name := Errors.of(code).name).endswith("AUTHORIZATION_FAILED"):
                self.gaps[API_SPECS[api_key].name] = name
