"""Finds the secrets that a Compose project gives to a service."""

from collections.abc import Mapping
from typing import Any

from kafkalab.common.known_secrets import KnownSecrets


def add_service_secrets(definition: Mapping[str, Any], secrets: KnownSecrets) -> None:
    """Read a service in the output of ``docker compose config``, which doubles each dollar sign and has null for an unset variable."""
    variables = definition.get("environment") or {}
    secrets.add_variables({name: str(value).replace("$$", "$") for name, value in variables.items() if value is not None})
    secrets.add_arguments([word.replace("$$", "$") for word in definition.get("command") or ()])
