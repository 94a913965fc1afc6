"""Represents the source and target clusters in a copy operation, and labels each error with the cluster that it came from."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple, Self

from kafkalab.client.config_providers import fill_variables, is_provider_setting
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.common.texts import joined, translatable
from kafkalab.copy.client import CopyClient
from kafkalab.engine.common.config import read_properties
from kafkalab.records.formats.base import RegistryAddress
from kafkalab.records.formats.registry import parse_address

if TYPE_CHECKING:
    from kafkalab.lab.api import Lab

SOURCE: Final = translatable("Source", "of a copy")
TARGET: Final = translatable("Target", "of a copy")
_USER_INFO: Final = "basic.auth.user.info"


class CopyError(ClientError):
    """Raised when a copy operation cannot be planned or cannot continue."""


class CopySide(NamedTuple):
    """The connection settings for the source or target cluster."""

    bootstrap: str
    security: ClientSecurity = PLAINTEXT
    registry: RegistryAddress | None = None
    """The cluster's schema registry. Schemas are copied only if both the source and the target have a registry."""

    @classmethod
    def of(cls, lab: Lab) -> Self:
        """Connect to a running KafkaLab cluster. If security is enabled, log in as its superuser."""
        registry = None
        if lab.schema_registry_url:
            registry = RegistryAddress(lab.schema_registry_url, *lab.schema_registry_config().get(_USER_INFO, "").split(":", 1))
        access = lab._own_access()
        return cls(access.bootstrap_servers, access.security, registry)

    def client(self, timeout_s: float, cancel: threading.Event | None) -> CopyClient:
        return CopyClient(self.bootstrap, self.security, timeout_s, cancel)


def registry_address(url: str, properties_file: str = "") -> RegistryAddress:
    """Parse a schema registry URL. If the URL contains no credentials, they are read from the cluster's client properties.

    :raises ValueError: if the URL is invalid.
    :raises ConfigError: if the properties cannot be read.
    """
    address = parse_address(url)
    if address.user or not properties_file:
        return address
    settings = {key.removeprefix("schema.registry."): value for key, value, _ in read_properties(Path(properties_file))}
    used = fill_variables({key: value for key, value in settings.items() if key == _USER_INFO or is_provider_setting(key)})
    return RegistryAddress(address.url, *used.get(_USER_INFO, "").strip().split(":", 1))


@contextmanager
def at(side: str, subject: object = None) -> Iterator[None]:
    """Add a prefix to client error messages. The prefix names the cluster (source or target) and the affected topic, partition or group."""
    try:
        yield
    except Cancelled, CopyError:
        raise
    except ClientError as error:
        raise CopyError(joined((side, subject, error), ": ")) from error
