"""Gives a running cluster the SCRAM credentials of its users."""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Mapping
from typing import Any, Final

from kafkalab.engine.cluster.admin import AdminClient
from kafkalab.engine.protocol.apis import ApiKey

ITERATIONS: Final = 4096
_HASHES: Final = {1: "sha256", 2: "sha512"}
"""By the mechanism's number in the protocol."""


def set_passwords(admin: AdminClient, passwords: Mapping[str, str], timeout_s: float) -> None:
    """Set the passwords for both mechanisms, and wait until all running brokers know the users.

    :raises HostError: when that was not possible in time.
    """
    what = "Creating the users"
    # A request may name each user only once.
    for mechanism, hash_name in _HASHES.items():
        upsertions = []
        for name, password in passwords.items():
            salt = secrets.token_bytes(24)
            salted = hashlib.pbkdf2_hmac(hash_name, password.encode(), salt, ITERATIONS)
            upsertions.append({"name": name, "mechanism": mechanism, "iterations": ITERATIONS, "salt": salt, "salted_password": salted})
        admin.ask(what, ApiKey.ALTER_USER_SCRAM_CREDENTIALS, {"deletions": [], "upsertions": upsertions}, _worst, timeout_s=timeout_s)
    body = {"users": [{"name": name} for name in passwords]}
    admin.wait_until_applied(
        what, lambda connection: _has_all(connection.call(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, body)), timeout_s=timeout_s
    )


def _worst(response: Any) -> Any:
    return max(response.results, key=lambda result: abs(result.error_code))


def _has_all(response: Any) -> bool:
    return all(len(result.credential_infos) == len(_HASHES) for result in response.results)
