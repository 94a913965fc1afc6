"""Tests for the delegation token life cycle on a cluster with an authorizer."""

from base64 import b64encode
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.client.connection import ClientConnection
from kafkalab.client.errors import AuthenticationFailed
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clusters.secured_listeners import (
    Failures,
    connect,
    login,
    one_node,
    server_settings,
)
from tests.support.waiting import wait_for

HOUR_MS = 3_600_000
BOB = {"principal_type": "User", "principal_name": "bob"}
FOR_BOB = {f"owner_{key}": value for key, value in BOB.items()}


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    settings = server_settings(tmp_path_factory.mktemp("keys"), SASL="SASL_PLAINTEXT")
    with one_node(settings | {"authorizer.class.name": STANDARD_AUTHORIZER, "super.users": "User:node"}) as running:
        yield running


def call(lab: Lab, user: str, api_key: ApiKey, **body: Any) -> Any:
    with connect(lab, "SASL", login(user=user)) as connection:
        return connection.call(api_key, body)


def visible(lab: Lab, user: str, owners: Any = None) -> dict[str, Any]:
    return {token.token_id: token for token in call(lab, user, ApiKey.DESCRIBE_DELEGATION_TOKEN, owners=owners).tokens}


def create(lab: Lab, user: str, **body: Any) -> Any:
    token = call(lab, user, ApiKey.CREATE_DELEGATION_TOKEN, **body)
    assert token.error_code == Errors.NONE
    wait_for(lambda: token.token_id in visible(lab, user), "the token")
    return token


def by_token(lab: Lab, token_id: str, hmac: bytes, mechanism: str = "SCRAM-SHA-256") -> ClientConnection:
    return connect(lab, "SASL", login(mechanism, token_id, password=b64encode(hmac).decode(), tokenauth="true"))


@pytest.mark.parametrize("mechanism", SCRAM_MECHANISMS)
def test_a_token_logs_in_as_its_owner_until_it_is_removed(lab: Lab, mechanism: str) -> None:
    token = create(lab, "node", **FOR_BOB)
    assert (token.principal_name, token.token_requester_principal_name) == ("bob", "node")
    with by_token(lab, token.token_id, token.hmac, mechanism) as connection:
        another = connection.call(ApiKey.CREATE_DELEGATION_TOKEN, {})
    assert (another.error_code, another.principal_name) == (Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, "bob")
    with pytest.raises(AuthenticationFailed):
        by_token(lab, token.token_id, bytes(64), mechanism)
    for error in (Errors.NONE, Errors.DELEGATION_TOKEN_NOT_FOUND):
        assert call(lab, "bob", ApiKey.EXPIRE_DELEGATION_TOKEN, hmac=token.hmac, expiry_time_period=-1).error_code == error
    wait_for(lambda: token.token_id not in visible(lab, "bob"), "the removal")
    with pytest.raises(AuthenticationFailed):
        by_token(lab, token.token_id, token.hmac, mechanism)


def test_only_owner_and_renewers_see_and_renew_a_token(lab: Lab) -> None:
    own, shared = create(lab, "alice"), create(lab, "alice", renewers=[BOB], max_lifetime=HOUR_MS)
    assert (own.expiry_timestamp - own.issue_timestamp, own.max_timestamp - own.issue_timestamp) == (24 * HOUR_MS, 168 * HOUR_MS)
    for seen in (visible(lab, "bob"), visible(lab, "node", [BOB])):
        assert own.token_id not in seen and seen[shared.token_id].hmac == shared.hmac
    assert own.token_id in visible(lab, "node") and not visible(lab, "node", [])
    assert call(lab, "bob", ApiKey.RENEW_DELEGATION_TOKEN, hmac=own.hmac).error_code == Errors.DELEGATION_TOKEN_OWNER_MISMATCH
    renewed = call(lab, "bob", ApiKey.RENEW_DELEGATION_TOKEN, hmac=shared.hmac, renew_period=2**63 - 1)
    assert renewed.expiry_timestamp == shared.issue_timestamp + HOUR_MS


def test_principals_are_checked(lab: Lab) -> None:
    assert call(lab, "alice", ApiKey.CREATE_DELEGATION_TOKEN, **FOR_BOB).error_code == Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED
    group = {**BOB, "principal_type": "Group"}
    assert call(lab, "alice", ApiKey.CREATE_DELEGATION_TOKEN, renewers=[group]).error_code == Errors.INVALID_PRINCIPAL_TYPE


def test_an_expired_token_is_of_no_use(lab: Lab) -> None:
    token, failures = create(lab, "alice", max_lifetime=1), Failures(lab)
    wait_for(lambda: call(lab, "alice", ApiKey.RENEW_DELEGATION_TOKEN, hmac=token.hmac).error_code == Errors.DELEGATION_TOKEN_EXPIRED, "it")
    with pytest.raises(AuthenticationFailed):
        by_token(lab, token.token_id, token.hmac)
    assert failures.wait("token_refused", "expired at").user == "alice"


def test_the_controller_removes_expired_tokens(tmp_path: Path) -> None:
    with one_node(server_settings(tmp_path, SASL="SASL_PLAINTEXT") | {"delegation.token.expiry.check.interval.ms": "20"}) as lab:
        brief, lasting = create(lab, "alice"), create(lab, "alice")
        call(lab, "alice", ApiKey.EXPIRE_DELEGATION_TOKEN, hmac=brief.hmac, expiry_time_period=0)
        wait_for(lambda: list(visible(lab, "alice")) == [lasting.token_id], "the removal")
