"""Registers a controller with the active controller (KIP-919).

The registration contains the controller's listeners and supported features. Clients need the listeners to connect directly to controllers.
A feature level can be raised only if all registered controllers support it.
"""

import logging
import uuid
from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import SUPPORTED_FEATURES
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.controller.levels import CONTROLLERS_REGISTER_SINCE
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.replica.controller_sender import ControllerSender
from kafkalab.engine.security.protocols import SecurityProtocol

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ControllerRegistrationRequest, ControllerRegistrationResponse

log = logging.getLogger(__name__)

RETRY_BACKOFF_MS: Final = 100.0
RETRY_BACKOFF_MAX_MS: Final = 120_000.0
ANSWER_TIMEOUT_MS: Final = 10_000.0


class ControllerRegistrar:
    """Registers a controller. It registers again whenever the metadata shows a different incarnation id for that controller."""

    def __init__(
        self,
        *,
        node_id: int,
        incarnation_id: uuid.UUID,
        listeners: Mapping[str, tuple[str, int]],
        clock: Clock,
        channel: ControllerSender,
        protocol: SecurityProtocol = SecurityProtocol.PLAINTEXT,
        is_migrating: bool = False,
    ) -> None:
        self._node_id = node_id
        self._incarnation_id = incarnation_id
        self._listeners = listeners
        self._protocol = protocol
        self._is_migrating = is_migrating
        self._channel = channel
        self._is_registered = False
        self._is_under_way = False
        self._is_closed = False
        self._failures = 0
        self._timer = Alarm(clock)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Register the controller unless the metadata image already contains its current incarnation id.

        Registration is deferred until metadata.version is known.
        """
        if not delta.changed_features and self._node_id not in delta.changed_controllers:
            # Ignore unrelated metadata changes. The registration response can arrive before the registration record is replayed. If an
            # unrelated change were handled during that gap, this controller would register a second time.
            return
        registered = image.controllers.get(self._node_id)
        self._is_registered = registered is not None and registered.incarnation_id == self._incarnation_id
        if image.features.get(METADATA_VERSION_FEATURE, 0) >= CONTROLLERS_REGISTER_SINCE and not self._timer.is_set:
            self._register()

    def _register(self) -> None:
        if self._is_registered or self._is_under_way or self._is_closed:
            return
        self._is_under_way = True
        body: ControllerRegistrationRequest.Body = {
            "controller_id": self._node_id,
            "incarnation_id": self._incarnation_id,
            "zk_migration_ready": self._is_migrating,
            "listeners": [
                {"name": name, "host": host, "port": port, "security_protocol": self._protocol}
                for name, (host, port) in self._listeners.items()
            ],
            "features": [
                {"name": name, "min_supported_version": low, "max_supported_version": high}
                for name, (low, high) in SUPPORTED_FEATURES.items()
            ],
        }
        self._channel.send(ApiKey.CONTROLLER_REGISTRATION, body, self._on_response, timeout_ms=ANSWER_TIMEOUT_MS)

    def _on_response(self, response: ControllerRegistrationResponse | None) -> None:
        self._is_under_way = False
        if self._is_closed:
            return
        if response is not None and response.error_code == Errors.NONE:
            self._failures = 0
            return
        if response is not None:
            log.warning("controller %d: registration failed with %s", self._node_id, Errors.name_of(response.error_code))
        delay_ms = min(RETRY_BACKOFF_MS * 2**self._failures, RETRY_BACKOFF_MAX_MS)
        self._failures = min(self._failures + 1, 20)
        self._timer.set(delay_ms, self._register)

    def close(self) -> None:
        """Stop all registration attempts."""
        self._is_closed = True
        self._timer.cancel()
