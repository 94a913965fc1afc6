"""Validates OAUTHBEARER tokens in the same way as Kafka. Both signed tokens (KIP-768) and unsecured development tokens are supported."""

import json
from base64 import urlsafe_b64decode
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, Final

from joserfc import jwk, jws
from joserfc.errors import JoseError

from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.time import Clock
from kafkalab.engine.security.failures import moment, shown
from kafkalab.engine.security.jaas import JAAS_CONFIG
from kafkalab.engine.security.oauthbearer import TokenRefused

JWKS_URL: Final = "sasl.oauthbearer.jwks.endpoint.url"
SECONDS_MAX: Final = 10**15
"""The largest accepted timestamp, in seconds. The limit keeps millisecond values within 64 bits."""
_AUDIENCE: Final = "sasl.oauthbearer.expected.audience"
_ISSUER: Final = "sasl.oauthbearer.expected.issuer"
_ALGORITHMS: Final = (*(f"{family}{bits}" for family in ("RS", "PS", "ES") for bits in (256, 384, 512)), "EdDSA", "Ed25519", "Ed448")
"""Only public-key algorithms are allowed. With HS256, any client that can read the key set could sign tokens."""
_UNUSABLE: Final = (JoseError, ValueError, TypeError, LookupError)

Claims = Mapping[str, Any]


class _Registry(jws.JWSRegistry):
    # Allow large JWT headers, because some identity providers include a certificate chain.
    max_header_length = 16_384
    max_signature_length = 4_096


def read_token(token: str) -> tuple[Claims, Claims]:
    """Decode a token's header and claims without validating them.

    :raises TokenRefused: if the text is not a JWT.
    """
    with suppress(ValueError, RecursionError):
        header, claims = (json.loads(urlsafe_b64decode(part + "==")) for part in token.split(".")[:-1])
        if isinstance(header, dict) and isinstance(claims, dict):
            return header, claims
    raise TokenRefused("The token is not a JWT. Configure the identity provider to issue JWT access tokens.")


def read_key_set(data: bytes) -> list[jwk.Key]:
    """Read the keys of a JWKS document, skipping unknown key types (RFC 7517, 5).

    :raises ValueError: if there are no usable keys.
    """
    keys: list[jwk.Key] = []
    with suppress(*_UNUSABLE, RecursionError):
        for entry in json.loads(data)["keys"]:
            with suppress(*_UNUSABLE):
                keys.append(jwk.import_key(dict(entry)))
    if not keys:
        raise ValueError('it does not contain a JSON Web Key Set, {"keys": [...]}, with a usable key')
    return keys


class UnsecuredTokens:
    """Validates unsigned tokens using the login module's ``unsecuredValidator…`` options.

    :raises ConfigError: if an option is invalid.
    """

    def __init__(self, options: Mapping[str, str], clock: Clock) -> None:
        self._options = options
        self._clock = clock
        skew_ms = options.get("unsecuredValidatorAllowableClockSkewMs", "").strip() or "0"
        if not skew_ms.isdecimal():
            raise ConfigError(JAAS_CONFIG, None, f"unsecuredValidatorAllowableClockSkewMs in {JAAS_CONFIG} must be a number")
        self._skew_s = int(skew_ms) / 1000

    def validate(self, token: str) -> tuple[str, int]:
        """See :data:`~kafkalab.engine.security.oauthbearer.Validate`."""
        header, claims = read_token(token)
        if header.get("alg") != "none" or not token.endswith("."):
            raise TokenRefused(f"The token is signed, but the listener only accepts unsecured tokens. Set {JWKS_URL} on the broker.")
        user = _user(claims, self._options.get("unsecuredValidatorPrincipalClaimName") or "sub")
        # Add 1 ms because the wall-clock time is rounded down. Otherwise, a token that a local client issued within the same millisecond
        # would appear to have been issued in the future.
        expires_ms = _check_times(claims, user, "iat", (self._clock.wall_ms() + 1) / 1000, self._skew_s)
        scope = claims.get(self._options.get("unsecuredValidatorScopeClaimName") or "scope")
        required = self._options.get("unsecuredValidatorRequiredScope", "").split()
        if missing := [required_scope for required_scope in required if required_scope not in _as_list(scope)]:
            detail = f"The token of {shown(user)} is missing the scope {' '.join(missing)}, which unsecuredValidatorRequiredScope requires."
            raise TokenRefused(detail, user=user, scope=f"[{', '.join(required)}]")
        return user, expires_ms


class SignedTokens:
    """Validates tokens signed by an identity provider.

    :param keys: returns the most recently fetched provider keys.
    :param on_unknown_key: called when a token has an unknown signing key. The provider may have added the key since the last fetch.
    """

    def __init__(
        self, config: BrokerConfig, clock: Clock, keys: Callable[[], Sequence[jwk.Key]], on_unknown_key: Callable[[], None]
    ) -> None:
        self._config = config
        self._clock = clock
        self._keys = keys
        self._on_unknown_key = on_unknown_key
        self._registry = _Registry(algorithms=_ALGORITHMS, strict_check_header=False)

    def validate(self, token: str) -> tuple[str, int]:
        """See :data:`~kafkalab.engine.security.oauthbearer.Validate`."""
        header, claims = read_token(token)
        self._check_signature(token, header)
        config = self._config
        user = _user(claims, config.get_string("sasl.oauthbearer.sub.claim.name"))
        _seconds(claims, "iat", user)
        expires_ms = _check_times(claims, user, "nbf", self._clock.wall_ms() / 1000, config.get_int("sasl.oauthbearer.clock.skew.seconds"))
        issuer, audiences = config.get_string(_ISSUER), config.get_list(_AUDIENCE)
        if issuer and claims.get("iss") != issuer:
            raise _mismatch(user, "issuer", claims.get("iss"), _ISSUER, issuer)
        # If no expected audience is configured, the broker rejects tokens that have an audience claim (RFC 7519, 4.1.3).
        is_checked = audiences or ("aud" in claims and not config.get_boolean("sasl.oauthbearer.allow.unverified.audience"))
        if is_checked and not any(audience in audiences for audience in _as_list(claims.get("aud"))):
            raise _mismatch(user, "audience", claims.get("aud"), _AUDIENCE, ",".join(audiences))
        return user, expires_ms

    def _check_signature(self, token: str, header: Claims) -> None:
        algorithm, key_id = header.get("alg"), header.get("kid")
        if algorithm not in _ALGORITHMS:
            what = "is not signed" if algorithm == "none" else f"is signed with {shown(algorithm)}, which has no public key"
            raise TokenRefused(f"The token {what}. The client must get its token from the identity provider of {JWKS_URL}.")
        candidates = [key for key in self._keys() if key_id in (None, key.kid)]
        for key in candidates:
            with suppress(*_UNUSABLE):
                jws.deserialize_compact(token, key, registry=self._registry)
                return
        self._on_unknown_key()
        what = "signature does not match the keys" if candidates else f"key {shown(key_id)} was not found"
        raise TokenRefused(f"The token's {what} at {JWKS_URL}. Check that client and broker use the same identity provider.")


def _as_list(value: object) -> list[object]:
    return value if isinstance(value, list) else [value]


def _mismatch(user: str, what: str, found: object, key: str, expected: str) -> TokenRefused:
    has = f"no {what}" if found is None else f"the {what} {shown(found)}"
    return TokenRefused(f"The token of {shown(user)} has {has}, but {key} is {expected or 'not set'}. The values must match.", user=user)


def _user(claims: Claims, name: str) -> str:
    user = claims.get(name)
    # Also reject names that contain lone surrogates, which JSON can represent but UTF-8 cannot.
    if not isinstance(user, str) or not user.strip() or user.encode(errors="replace").decode() != user:
        raise TokenRefused(f"The token has no user name in the {name} claim. Its claims are {shown(', '.join(claims))}.")
    return user.strip()


def _seconds(claims: Claims, name: str, user: str) -> float:
    value = claims.get(name)
    if isinstance(value, bool) or not isinstance(value, int | float) or not 0 <= value < SECONDS_MAX:
        raise TokenRefused(f"The token of {shown(user)} has no valid {name} claim. The claim must be in seconds since 1970.", user=user)
    return value


def _check_times(claims: Claims, user: str, start_claim: str, now_s: float, skew_s: float) -> int:
    end_s = _seconds(claims, "exp", user)
    if end_s <= now_s - skew_s:
        raise TokenRefused(f"The token of {shown(user)} expired at {moment(end_s)}. The client must get a new one.", user=user)
    if start_claim in claims and (start_s := _seconds(claims, start_claim, user)) > now_s + skew_s:
        raise TokenRefused(f"The token of {shown(user)} is not valid before {moment(start_s)}. Check the clocks.", user=user)
    return round(end_s * 1000)
