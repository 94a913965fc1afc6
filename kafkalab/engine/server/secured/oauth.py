"""Sets up OAUTHBEARER for a node. This module configures token validation on the node's listeners and obtains the node's own authentication
token.
"""

import logging
import time
from collections.abc import Callable, Mapping
from typing import Final

from joserfc.jwk import Key

from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.security.jwt import JWKS_URL, SignedTokens, UnsecuredTokens, read_key_set, read_token
from kafkalab.engine.security.oauthbearer import TokenRefused, Validate
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.secured.refreshed import Refreshed
from kafkalab.engine.server.secured.settings import SERVER_HANDLER
from kafkalab.engine.tls.identity_provider import TOKEN_URL, fetch_token, read_url

log = logging.getLogger(__name__)

REFRESH_MS_MIN: Final = 1_000.0


async def token_validator(context: NodeContext, listener: str, config: BrokerConfig, options: Mapping[str, str]) -> Validate:
    """Create the token validator from a listener's resolved configs and login options.

    :raises ConfigError: if the provider's keys cannot be read.
    """
    url, clock = config.get_string(JWKS_URL), context.machine.clock
    if not url:
        if config.get_string(SERVER_HANDLER).endswith(".OAuthBearerValidatorCallbackHandler"):
            raise ConfigError(JWKS_URL, None, f"{SERVER_HANDLER} requires signed tokens. Set {JWKS_URL}")
        log.warning(
            "node %d, %s: clients can claim any identity with an unsigned token, because %s is not set",
            context.spec.node_id,
            listener,
            JWKS_URL,
        )
        return UnsecuredTokens(options, clock).validate
    refresh_ms = max(REFRESH_MS_MIN, config.get_int("sasl.oauthbearer.jwks.endpoint.refresh.ms"))

    def read() -> tuple[list[Key], float]:
        try:
            return read_key_set(read_url(JWKS_URL, url, options)), refresh_ms
        except ValueError as e:
            raise ConfigError(JWKS_URL, None, f"{JWKS_URL}: {e}") from None

    keys = Refreshed(context, read, config.get_int("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms"))
    await keys.start()
    return SignedTokens(config, clock, lambda: keys.value, keys.hurry).validate


async def own_token(context: NodeContext, config: BrokerConfig, options: Mapping[str, str]) -> Callable[[], str | None]:
    """Return a function that supplies the node's current token. The function returns None if no identity provider is configured.

    :raises ConfigError: if the provider does not issue a token.
    """
    if not config.get_string(TOKEN_URL):
        return lambda: None

    def read() -> tuple[str, float]:
        token = fetch_token(config.overrides, options) or ""
        try:
            left_ms = (read_token(token)[1]["exp"] - time.time()) * 1000
        except TokenRefused, KeyError, TypeError, OverflowError:
            raise ConfigError(TOKEN_URL, None, f"{TOKEN_URL}: the token is not a JWT with an exp claim") from None
        return token, max(REFRESH_MS_MIN, left_ms * config.get_double("sasl.login.refresh.window.factor"))

    current = Refreshed(context, read, config.get_int("sasl.login.retry.backoff.max.ms"))
    await current.start()
    return lambda: current.value
