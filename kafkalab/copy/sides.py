"""The two clusters of a copy, and errors that name the one at fault."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Final, NamedTuple, Self

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.errors import Cancelled, ClientError
from kafkalab.engine.client.security import PLAINTEXT, ClientSecurity
from kafkalab.engine.common.texts import joined, translatable

if TYPE_CHECKING:
    from kafkalab.engine.cluster.lab import Lab

CLIENT_ID: Final = "kafkalab-copy"
REQUEST_TIMEOUT_S: Final = 30.0
"""Kafka's default. A request carries megabytes, possibly over a slow line."""
SOURCE: Final = translatable("Source", "of a copy")
TARGET: Final = translatable("Target", "of a copy")


class CopyError(ClientError):
    """A copy cannot be planned, or cannot go on."""


class CopySide(NamedTuple):
    """How a cluster is reached."""

    bootstrap: str
    security: ClientSecurity = PLAINTEXT

    @classmethod
    def of(cls, lab: Lab) -> Self:
        """A running lab, as its super user if it is secure."""
        return cls(lab.access.bootstrap_servers, lab.access.security)  # type: ignore[attr-defined]

    def client(self, timeout_s: float, cancel: threading.Event | None) -> KafkaClient:
        return KafkaClient(
            self.bootstrap, CLIENT_ID, timeout_s=timeout_s, request_timeout_s=REQUEST_TIMEOUT_S, cancel=cancel, security=self.security
        )


@contextmanager
def at(side: str, subject: object = None) -> Iterator[None]:
    """Put the side, and the topic, partition or group, before the message of a failure."""
    try:
        yield
    except (Cancelled, CopyError):
        raise
    except ClientError as error:
        raise CopyError(joined((side, subject, error), ": ")) from error
