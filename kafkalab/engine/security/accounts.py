"""Looks up SCRAM accounts, which are the users and delegation tokens in the cluster metadata."""

import hmac
from base64 import b64encode
from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.metadata.scram_arguments import ITERATIONS_MIN, SCRAM_MECHANISMS
from kafkalab.engine.protocol.metadata_records import UserScramCredentialRecord
from kafkalab.engine.security.failures import HandshakeError, Reason, moment, shown
from kafkalab.engine.security.principal import USER, Principal
from kafkalab.engine.security.scram import Account

TOKEN_SECRET: Final = "delegation.token.secret.key"
DERIVED_KEPT_MAX: Final = 1_024


def token_hmac(config: BrokerConfig, token_id: str) -> bytes:
    """Compute a delegation token's secret. It is never stored; each node derives it."""
    return hmac.digest(config.get_string(TOKEN_SECRET).encode(), token_id.encode(), "sha512")


class Accounts:
    """The SCRAM accounts for one listener.

    :param own_login: the ``username`` and ``password`` that other nodes use to connect to this listener, if any. SCRAM users are stored in
        the metadata, but nodes must connect to each other before they have any metadata. These credentials are therefore accepted until the
        metadata contains this user.
    :param salt: random bytes used to derive credentials that are not stored.
    """

    def __init__(self, image: MetadataImage, config: BrokerConfig, clock: Clock, own_login: Mapping[str, str], salt: bytes) -> None:
        self._image = image
        self._config = config
        self._clock = clock
        self._own_login = own_login
        self._salt = salt
        # Cache the derived credentials. Deriving them takes milliseconds, so without a cache an unauthenticated client could tie up the CPU
        # with repeated login attempts.
        self._derived = lru_cache(DERIVED_KEPT_MAX)(self._derive)

    def find(self, mechanism: str, name: str, is_token: bool) -> Account:
        """See :data:`~kafkalab.engine.security.scram.FindAccount`."""
        if is_token:
            return self._token_account(mechanism, name)
        credential = self._image.scram_credentials.get((SCRAM_MECHANISMS[mechanism].number, name))
        if credential is None and name == self._own_login.get("username"):
            credential = self._derived(mechanism, name, self._own_login["password"])
        if credential is None:
            raise self._unknown_user_error(mechanism, name)
        return Account(credential, Principal(USER, name))

    def _unknown_user_error(self, mechanism: str, name: str) -> HandshakeError:
        user = shown(name)
        for other, scram in SCRAM_MECHANISMS.items():
            if (scram.number, name) in self._image.scram_credentials:
                detail = f"User {user} has a password for {other}, but none for {mechanism}. Set sasl.mechanism={other} in the client."
                return HandshakeError(Reason.WRONG_MECHANISM, detail, user=name)
        if name in self._image.delegation_tokens:
            detail = f'{user} is a delegation token, not a user. Add tokenauth="true" to the client\'s sasl.jaas.config.'
        else:
            command = f"kafka-configs.sh --alter --user NAME --add-config '{mechanism}=[password=…]'"
            detail = f"There is no {mechanism} user {user}. Correct the client's user name, or create the user with {command}."
        return HandshakeError(Reason.UNKNOWN_USER, detail, user=name)

    def _token_account(self, mechanism: str, token_id: str) -> Account:
        if not self._config.get_string(TOKEN_SECRET):
            raise HandshakeError(Reason.TOKEN_REFUSED, f"The client uses a delegation token, but {TOKEN_SECRET} is not set on the node.")
        token = self._image.delegation_tokens.get(token_id)
        if token is None:
            # Omit the token id from the message. If the client swapped the id and the HMAC by mistake, the message would reveal the secret.
            raise HandshakeError(
                Reason.TOKEN_REFUSED, "The client's delegation token was not found. It may have expired. Create a new token."
            )
        owner = Principal(USER, Principal.parse(token.owner).name, token_authenticated=True)
        if token.expiration_timestamp < self._clock.wall_ms():
            detail = f"Delegation token {token_id} expired at {moment(token.expiration_timestamp / 1000)}. Create a new one."
            raise HandshakeError(Reason.TOKEN_REFUSED, detail, user=owner.name)
        password = b64encode(token_hmac(self._config, token_id)).decode()
        return Account(self._derived(mechanism, token_id, password), owner, token.expiration_timestamp)

    def _derive(self, mechanism: str, name: str, password: str) -> UserScramCredentialRecord:
        scram = SCRAM_MECHANISMS[mechanism]
        return scram.credential(name, scram.salted(password, self._salt, ITERATIONS_MIN), self._salt, ITERATIONS_MIN)
