"""Tests for the two JWT validators."""

from typing import Any

import pytest
from joserfc import jwk, jwt

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.security.jwt import SignedTokens, UnsecuredTokens, read_key_set
from kafkalab.engine.security.oauthbearer import TokenRefused
from kafkalab.engine.security.sasl_client import unsecured_token
from tests.support.clusters.secured_listeners import (
    PROVIDER_KEY,
    key_set,
    signed_token,
)
from tests.support.fakes.manual_clock import ManualClock

NOW_S = 1_700_000_000
CLOCK = ManualClock(wall_ms=NOW_S * 1000)
GOOD = {"iss": "provider", "iat": NOW_S, "exp": NOW_S + 60}
ALICE = {"unsecuredLoginStringClaim_sub": "alice"}


def validate(token: str, audience: str = "other,kafka") -> tuple[str, int]:
    config = BrokerConfig({"sasl.oauthbearer.expected.audience": audience, "sasl.oauthbearer.expected.issuer": "provider"})
    return SignedTokens(config, CLOCK, lambda: read_key_set(key_set(PROVIDER_KEY)), lambda: None).validate(token)


def test_a_signed_token_provides_user_and_expiry() -> None:
    assert validate(signed_token(**GOOD, aud=["account", "kafka"], nbf=NOW_S + 29)) == ("alice", (NOW_S + 60) * 1000)
    assert validate(signed_token(**GOOD, aud=None), audience="")[0] == "alice"
    with pytest.raises(TokenRefused, match="audience is not set"):
        validate(signed_token(**GOOD), audience="")


@pytest.mark.parametrize(
    ("claims", "words"),
    [
        ({"exp": NOW_S - 31}, "expired at 2023-11-14 22:12:49 UTC"),
        ({"nbf": NOW_S + 31}, "not valid before"),
        *(({"exp": value}, "has no valid exp claim") for value in (None, "soon", 10**400, float("nan"))),
        ({"iat": None}, "has no valid iat claim"),
        ({"sub": None}, "has no user name"),
        ({"iss": "another"}, "the issuer another"),
        ({"aud": "kaf"}, "the audience kaf,"),
        ({"aud": None}, "no audience"),
        ({"key": jwk.ECKey.generate_key("P-256", {"kid": "first"})}, "signature does not match"),
        ({"key": jwk.ECKey.generate_key("P-256", {"kid": "next"})}, "key next was not found"),
    ],
)
def test_a_rejection_names_what_is_wrong(claims: dict[str, Any], words: str) -> None:
    with pytest.raises(TokenRefused, match=words):
        validate(signed_token(**GOOD | claims))


def test_any_audience_passes_when_that_is_allowed_and_none_is_expected() -> None:
    config = BrokerConfig({"sasl.oauthbearer.allow.unverified.audience": "true"})
    tokens = SignedTokens(config, CLOCK, lambda: read_key_set(key_set(PROVIDER_KEY)), lambda: None)
    assert tokens.validate(signed_token(**GOOD, aud="another"))[0] == "alice"


def test_only_signatures_by_public_keys_count() -> None:
    shared = jwt.encode({"alg": "HS256"}, {**GOOD, "sub": "alice", "aud": "kafka"}, jwk.OctKey.generate_key(256))
    stripped = signed_token(**GOOD).rpartition(".")[0] + "."
    for token in (shared, stripped, unsecured_token(ALICE, CLOCK.wall_ms()), "opaque", "e30.e30.", "W10.W10.", "W1tb" * 50_000 + ".e30."):
        with pytest.raises(TokenRefused):
            validate(token)


def test_unsecured_tokens_are_checked_for_times_and_scope() -> None:
    tokens = UnsecuredTokens({"unsecuredValidatorRequiredScope": "read write"}, CLOCK)
    options, now_ms = {**ALICE, "unsecuredLoginListClaim_scope": "|read|write"}, CLOCK.wall_ms()
    assert tokens.validate(unsecured_token(options, now_ms)) == ("alice", now_ms + 3_600_000)
    for token, words in {
        unsecured_token(ALICE, now_ms): "is missing the scope read write",
        unsecured_token(options, now_ms - 3_600_000): "expired",
        unsecured_token(options, now_ms + 1000): "not valid before",
        signed_token(): "is signed",
    }.items():
        with pytest.raises(TokenRefused, match=words):
            tokens.validate(token)
