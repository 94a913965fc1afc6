"""Installs ``RestGuard``, a Connect extension that restricts access to a worker's REST API (``resources/java/RestGuard.java``).

The checks run inside the worker rather than in a proxy, because clients could bypass a proxy by connecting directly to the worker's port.
"""

from base64 import b64encode
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.client.login import Login
from kafkalab.cluster.errors import HostError
from kafkalab.common.resources import resources_dir
from kafkalab.common.texts import translatable

GUARD_CLASS: Final = "kafkalab.RestGuard"
_EXTENSIONS: Final = "rest.extension.classes"


def guard_jar() -> Path:
    """Return the jar that contains the ``RestGuard`` extension. It must be on the Connect worker's class path."""
    if (resources := resources_dir()) is None:
        raise HostError(translatable("This KafkaLab installation is missing its resources directory. Reinstall KafkaLab."))
    return resources / "java" / "connect-guard.jar"


def with_guard(config: Mapping[str, str], admin: Login | None) -> dict[str, str]:
    """Add the ``RestGuard`` access control extension to a Connect worker config. The user's own extensions are kept.

    :param admin: the credentials that the worker should require, or None if no authentication is required.
    """
    password = {} if admin is None else {"kafkalab.rest.password.file": str(admin.password_file)}
    return {**password, **config, _EXTENSIONS: ",".join(filter(None, (GUARD_CLASS, config.get(_EXTENSIONS))))}


def authorization(admin: Login) -> str:
    """Return the ``Authorization`` header for a worker that requires these credentials.

    :raises OSError: if the password file cannot be read.
    """
    return "Basic " + b64encode(f"{admin.user}:".encode() + admin.password_file.read_bytes().strip()).decode()
