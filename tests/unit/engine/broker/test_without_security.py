"""Tests for security APIs on a cluster with security disabled. The expected messages come from Apache Kafka 4.3.1."""

from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from tests.unit.engine.broker.asking import ask

ANYTHING = {"resource_type_filter": 1, "pattern_type_filter": 1, "operation": 1, "permission_type": 1}
ENTRY = {"resource_type": 2, "resource_name": "orders", "principal": "User:a", "host": "*", "operation": 3, "permission_type": 3}
TOKEN_REQUESTS: dict[ApiKey, dict[str, Any]] = {
    ApiKey.CREATE_DELEGATION_TOKEN: {"renewers": [], "max_lifetime": -1},
    ApiKey.RENEW_DELEGATION_TOKEN: {"hmac": b"1", "renew_period": 1},
    ApiKey.EXPIRE_DELEGATION_TOKEN: {"hmac": b"1", "expiry_time_period": 1},
    ApiKey.DESCRIBE_DELEGATION_TOKEN: {"owners": None},
}


def every_version(*keys: ApiKey) -> list[tuple[ApiKey, int]]:
    return [(key, version) for key in keys for version in range(API_SPECS[key].min_version, API_SPECS[key].max_version + 1)]


@pytest.mark.parametrize("on_controller", [False, True])
@pytest.mark.parametrize("version", [0, 1])
def test_a_sasl_handshake_is_rejected_on_a_plaintext_listener(version: int, on_controller: bool) -> None:
    answer = ask(None, ApiKey.SASL_HANDSHAKE, version, {"mechanism": "PLAIN"}, on_controller=on_controller)
    assert (answer.error_code, answer.mechanisms) == (Errors.ILLEGAL_SASL_STATE, ())


@pytest.mark.parametrize("version", [0, 1, 2])
def test_a_sasl_token_is_rejected_on_a_plaintext_listener(version: int) -> None:
    answer = ask(None, ApiKey.SASL_AUTHENTICATE, version, {"auth_bytes": b"x"})
    assert answer.error_code == Errors.ILLEGAL_SASL_STATE
    assert answer.error_message == "SaslAuthenticate request received after successful authentication"


@pytest.mark.parametrize("version", [1, 2, 3])
def test_access_control_lists_are_disabled(version: int) -> None:
    described = ask(SimpleNamespace(authorizer=None), ApiKey.DESCRIBE_ACLS, version, ANYTHING)
    assert (described.error_code, described.error_message) == (Errors.SECURITY_DISABLED, "No Authorizer is configured on the broker")
    created = ask(SimpleNamespace(authorizer=None), ApiKey.CREATE_ACLS, version, {"creations": [ENTRY, ENTRY]}, on_controller=True)
    assert [(result.error_code, result.error_message) for result in created.results] == [
        (Errors.SECURITY_DISABLED, "No Authorizer is configured.")
    ] * 2
    (deleted,) = ask(
        SimpleNamespace(authorizer=None), ApiKey.DELETE_ACLS, version, {"filters": [ANYTHING]}, on_controller=True
    ).filter_results
    assert (deleted.error_code, deleted.error_message) == (Errors.SECURITY_DISABLED, "No Authorizer is configured.")


@pytest.mark.parametrize(("key", "version"), every_version(*TOKEN_REQUESTS))
def test_delegation_tokens_need_authenticated_clients(key: ApiKey, version: int) -> None:
    assert ask(None, key, version, TOKEN_REQUESTS[key]).error_code == Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
    if API_SPECS[key].on_controller:
        # The broker may have authenticated the client.
        passed_on = ask(SimpleNamespace(config=BrokerConfig()), key, version, TOKEN_REQUESTS[key], on_controller=True, is_forwarded=True)
        assert passed_on.error_code == Errors.DELEGATION_TOKEN_AUTH_DISABLED


def test_a_rejected_token_has_its_owner() -> None:
    body = {**TOKEN_REQUESTS[ApiKey.CREATE_DELEGATION_TOKEN], "owner_principal_type": "User", "owner_principal_name": "bob"}
    answer = ask(None, ApiKey.CREATE_DELEGATION_TOKEN, 3, body)
    assert (answer.principal_type, answer.principal_name, answer.token_requester_principal_name) == ("User", "bob", "ANONYMOUS")


def test_a_controller_describes_scram_credentials() -> None:
    services = SimpleNamespace(image=MetadataImage())
    answer = ask(services, ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, {"users": [{"name": "ci"}]}, on_controller=True)
    assert answer.results[0].error_code == Errors.RESOURCE_NOT_FOUND


def test_a_controller_describes_no_tokens_to_an_anonymous_client() -> None:
    services = SimpleNamespace(config=BrokerConfig({}))
    answer = ask(services, ApiKey.DESCRIBE_DELEGATION_TOKEN, 3, {"owners": None}, on_controller=True)
    assert answer.error_code == Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
