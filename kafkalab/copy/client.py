"""A Kafka client that does not time out when a quota throttles it. It waits for the throttling to end."""

import math
import threading
import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Final, cast

from kafkalab.client.client import KafkaClient
from kafkalab.client.security import ClientSecurity
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor, CreateTopicsResponse

CLIENT_ID: Final = "kafkalab-copy"
REQUEST_TIMEOUT_S: Final = 30.0
"""Kafka's default request timeout. It has to be this long, because a request may carry megabytes over a slow connection."""
QUOTA_POLL_S: Final = 0.1


class CopyClient(KafkaClient):
    """A Kafka client for copy operations.

    ``on_wait`` is called with a reason whenever a request has to wait because of a quota. It can raise an exception to abort the request
    before it is sent.
    """

    def __init__(self, bootstrap: str, security: ClientSecurity, timeout_s: float, cancel: threading.Event | None) -> None:
        self.on_wait: Callable[[str], object] = lambda reason: None
        # The constructor's timeout also limits how long the client waits when throttled. Pass infinity here, and set the retry timeout
        # separately afterwards.
        super().__init__(
            bootstrap,
            CLIENT_ID,
            timeout_s=math.inf,
            request_timeout_s=REQUEST_TIMEOUT_S,
            cancel=cancel,
            security=security,
            on_throttle=lambda throttled: self.on_wait(str(throttled)),
        )
        self.timeout_s = timeout_s

    def send(self, node_id: int | None, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], **options: Any) -> DecodedT:
        """Send a request. A CreateTopics request is retried until the controller mutation quota allows it."""
        while True:
            response = super().send(node_id, api_key, body, **options)
            if api_key != ApiKey.CREATE_TOPICS:
                return response
            creation = cast("CreateTopicsResponse", response)
            if {topic.error_code for topic in creation.topics} != {Errors.THROTTLING_QUOTA_EXCEEDED}:
                return response
            self._wait(max(QUOTA_POLL_S, creation.throttle_time / 1000))

    def _wait(self, seconds: float) -> None:
        text = translatable("{seconds} s for the target's partition quota (controller_mutation_rate)")
        deadline = time.monotonic() + seconds
        while (left_s := deadline - time.monotonic()) > 0:
            self.on_wait(text.format(seconds=math.ceil(left_s)))
            self.pause(min(left_s, QUOTA_POLL_S))
