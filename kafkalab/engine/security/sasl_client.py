"""Creates SASL clients from Java client configs."""

import json
from base64 import urlsafe_b64encode
from collections.abc import Mapping

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import JAAS_CONFIG
from kafkalab.engine.security.mechanism import MECHANISMS, OAUTHBEARER, PLAIN, SaslClient
from kafkalab.engine.security.oauthbearer import OAuthBearerClient
from kafkalab.engine.security.plain import PlainClient
from kafkalab.engine.security.scram import ScramClient


def sasl_client(mechanism: str, options: Mapping[str, str], *, nonce: str, now_ms: int, token: str | None = None) -> SaslClient:
    """Create a SASL client for a single authentication attempt.

    :param options: the JAAS login module's options.
    :param nonce: a newly generated random string that contains no commas.
    :param token: for OAUTHBEARER, an identity provider's token. If omitted, an unsecured token is built from the options.
    :raises ConfigError: if the mechanism is not implemented or an option is missing.
    """
    if mechanism not in MECHANISMS:
        raise ConfigError("sasl.mechanism", mechanism, f"KafkaLab does not support the SASL mechanism {mechanism}", ", ".join(MECHANISMS))
    if mechanism == OAUTHBEARER:
        if token is not None:
            return OAuthBearerClient(token, _with_prefix_removed(options, "extension_"))
        return OAuthBearerClient(unsecured_token(options, now_ms), _with_prefix_removed(options, "unsecuredLoginExtension_"))
    if missing := [name for name in ("username", "password") if not options.get(name)]:
        raise ConfigError(JAAS_CONFIG, None, f"{JAAS_CONFIG} is missing {' and '.join(missing)}, which {mechanism} authentication requires")
    if mechanism == PLAIN:
        return PlainClient(options["username"], options["password"])
    return ScramClient(mechanism, options["username"], options["password"], nonce, is_token=options.get("tokenauth", "").lower() == "true")


def unsecured_token(options: Mapping[str, str], now_ms: int) -> str:
    """Build an unsigned JWT (RFC 7519, 6) from the ``unsecuredLogin…`` options of Kafka's login module.

    :raises ConfigError: if the options specify no user or contain an invalid number.
    """
    claims: dict[str, object] = {**_with_prefix_removed(options, "unsecuredLoginStringClaim_")}
    subject = options.get("unsecuredLoginPrincipalClaimName", "sub")
    if not claims.get(subject):
        needed = f'sasl.oauthbearer.token.endpoint.url, or unsecuredLoginStringClaim_{subject}="NAME" in {JAAS_CONFIG}'
        raise ConfigError(JAAS_CONFIG, None, f"{OAUTHBEARER} authentication requires {needed}")
    # In a list-valued JWT claim option, the first character is the delimiter that separates the items.
    claims |= {
        name: text[1:].split(text[0]) if text[1:] else []
        for name, text in _with_prefix_removed(options, "unsecuredLoginListClaim_").items()
    }
    try:
        claims |= {name: float(text) for name, text in _with_prefix_removed(options, "unsecuredLoginNumberClaim_").items()}
        claims |= {"iat": now_ms / 1000, "exp": now_ms / 1000 + int(options.get("unsecuredLoginLifetimeSeconds", "3600"))}
    except ValueError:
        raise ConfigError(JAAS_CONFIG, None, "unsecuredLoginLifetimeSeconds and unsecuredLoginNumberClaim_… must be numbers") from None
    return "".join(urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") + "." for part in ({"alg": "none"}, claims))


def _with_prefix_removed(options: Mapping[str, str], prefix: str) -> dict[str, str]:
    return {name.removeprefix(prefix): value for name, value in options.items() if name.startswith(prefix)}
