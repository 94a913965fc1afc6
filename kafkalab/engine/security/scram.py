"""SCRAM-SHA-256 and SCRAM-SHA-512 (RFC 5802, RFC 7677) as implemented by Kafka.

Passwords are encoded as UTF-8 without SASLprep. Channel binding is not supported. The ``tokenauth=true`` extension indicates that the
username is a delegation token id (KIP-48).
"""

import hashlib
import hmac
import re
from base64 import b64decode, b64encode
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.engine.metadata.scram_arguments import ITERATIONS_MAX, ITERATIONS_MIN, SCRAM_MECHANISMS
from kafkalab.engine.protocol.metadata_records import UserScramCredentialRecord
from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.mechanism import SaslStep, check_authorization_id, escape_name, malformed, unescape_name
from kafkalab.engine.security.principal import Principal

MESSAGE_BYTES_MAX: Final = 65_536
_BASE64: Final = r"(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?"
_EXTENSIONS: Final = r"(?:,[A-Za-z]+=[^,]++)*"
_CLIENT_FIRST: Final = re.compile(rf"n,(?:a=(?P<as>[^,]+))?,(?P<bare>n=(?P<name>[^,]+),r=(?P<nonce>[^,]+)(?P<more>{_EXTENSIONS}))")
_SERVER_FIRST: Final = re.compile(rf"r=(?P<nonce>[^,]+),s=(?P<salt>{_BASE64}),i=(?P<iterations>[0-9]{{1,18}}){_EXTENSIONS}")
_CLIENT_FINAL: Final = re.compile(rf"(?P<bare>c={_BASE64},r=(?P<nonce>[^,]+){_EXTENSIONS}),p=(?P<proof>{_BASE64})")
_SERVER_FINAL: Final = re.compile(rf"v=(?P<signature>{_BASE64}){_EXTENSIONS}")
_TOKEN_EXTENSION: Final = "tokenauth=true"


class Account(NamedTuple):
    """The account that a SCRAM user name or token id resolves to."""

    credential: UserScramCredentialRecord
    principal: Principal
    expires_ms: int | None = None


FindAccount = Callable[[str, str, bool], Account]
"""Looks up an account, given the mechanism, the name, and whether the name is a delegation token id. Raises :class:`HandshakeError` for an
unknown name.
"""


def _parse(grammar: re.Pattern[str], message: bytes) -> re.Match[str]:
    match = grammar.fullmatch(message.decode(errors="replace")) if len(message) <= MESSAGE_BYTES_MAX else None
    if match is None:
        raise malformed("SCRAM")
    return match


def _xor(data: bytes, other: bytes) -> bytes:
    return bytes(a ^ b for a, b in zip(data, other, strict=True))


class ScramClient:
    """The client side of SCRAM. It proves knowledge of the password and verifies the server's signature. ``nonce`` is a random string
    without commas.
    """

    def __init__(self, mechanism: str, user: str, password: str, nonce: str, *, is_token: bool = False) -> None:
        self._mechanism = SCRAM_MECHANISMS[mechanism]
        self._password = password
        self._nonce = nonce
        self._first = f"n={escape_name(user)},r={nonce}" + (f",{_TOKEN_EXTENSION}" if is_token else "")
        self._server_signature: bytes | None = None

    def first(self) -> bytes:
        return f"n,,{self._first}".encode()

    def step(self, challenge: bytes) -> bytes | None:
        if self._server_signature is None:
            return self._client_final_message(_parse(_SERVER_FIRST, challenge))
        if not hmac.compare_digest(b64decode(_parse(_SERVER_FINAL, challenge)["signature"]), self._server_signature):
            raise HandshakeError(
                Reason.SASL_FAILED,
                "The server's SCRAM signature is invalid, so the server could not be verified. Check the server address.",
            )
        return None

    def _client_final_message(self, offer: re.Match[str]) -> bytes:
        if not offer["nonce"].startswith(self._nonce):
            raise malformed("SCRAM")
        mechanism, iterations, salt = self._mechanism, int(offer["iterations"]), b64decode(offer["salt"])
        if not ITERATIONS_MIN <= iterations <= ITERATIONS_MAX:
            detail = f"The server asks for {iterations} SCRAM iterations; Kafka allows {ITERATIONS_MIN} to {ITERATIONS_MAX}."
            raise HandshakeError(Reason.SASL_FAILED, detail)
        salted = mechanism.salted(self._password, salt, iterations)
        keys = mechanism.credential("", salted, salt, iterations)
        final = f"c=biws,r={offer['nonce']}"  # biws is "n,," in Base64
        exchange = f"{self._first},{offer[0]},{final}".encode()
        self._server_signature = hmac.digest(keys.server_key, exchange, mechanism.digest)
        proof = _xor(mechanism.client_key(salted), hmac.digest(keys.stored_key, exchange, mechanism.digest))
        return f"{final},p=".encode() + b64encode(proof)


class ScramServer:
    """Verifies a client proof against a stored credential. Verification computes only three hashes, regardless of the credential's
    iteration count.

    :param allows_nonce_prefix: accept a final nonce with extra text in front, as Kafka 3 does. librdkafka before 2.6.1 sends such a nonce.
    """

    def __init__(self, mechanism: str, find_account: FindAccount, nonce: str, *, allows_nonce_prefix: bool = False) -> None:
        self._allows_nonce_prefix = allows_nonce_prefix
        self._mechanism = mechanism
        self._find_account = find_account
        self._nonce = nonce
        self._account: Account | None = None
        self._exchange = ""

    def step(self, message: bytes) -> SaslStep:
        if self._account is None:
            return self._server_first_message(_parse(_CLIENT_FIRST, message))
        return self._verify(self._account, _parse(_CLIENT_FINAL, message))

    def _server_first_message(self, first: re.Match[str]) -> SaslStep:
        name = unescape_name(first["name"])
        self._account = self._find_account(self._mechanism, name, _TOKEN_EXTENSION in first["more"].lower().split(","))
        check_authorization_id(unescape_name(first["as"] or ""), name)
        credential = self._account.credential
        self._nonce = first["nonce"] + self._nonce
        offer = f"r={self._nonce},s={b64encode(credential.salt).decode()},i={credential.iterations}"
        self._exchange = f"{first['bare']},{offer}"
        return SaslStep(offer.encode())

    def _verify(self, account: Account, final: re.Match[str]) -> SaslStep:
        credential, principal, expires_ms = account
        if final["nonce"] != self._nonce and not (self._allows_nonce_prefix and final["nonce"].endswith(self._nonce)):
            hint = " Old versions of librdkafka do this, and Kafka 4 rejects them. Upgrade the client."
            detail = "The client has changed the SCRAM nonce." + (hint if final["nonce"].endswith(self._nonce) else "")
            raise HandshakeError(Reason.SASL_FAILED, detail, user=principal.name)
        digest = SCRAM_MECHANISMS[self._mechanism].digest
        exchange = f"{self._exchange},{final['bare']}".encode()
        proof, signature = b64decode(final["proof"]), hmac.digest(credential.stored_key, exchange, digest)
        stored_key = hashlib.new(digest, _xor(proof, signature)).digest() if len(proof) == len(signature) else None
        if stored_key is None or not hmac.compare_digest(stored_key, credential.stored_key):
            name = shown(credential.name)
            if principal.token_authenticated:
                detail = f"Wrong HMAC for delegation token {name}. Use the Base64-encoded HMAC as the client's password."
            else:
                detail = f"The {self._mechanism} password of user {name} is wrong. Correct it in the client, or set a new one."
            raise HandshakeError(Reason.WRONG_PASSWORD, detail, user=principal.name)
        return SaslStep(b"v=" + b64encode(hmac.digest(credential.server_key, exchange, digest)), principal, expires_ms)
