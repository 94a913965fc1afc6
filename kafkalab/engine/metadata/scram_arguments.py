"""Derives SCRAM credentials and parses the SCRAM arguments of the ``format`` command (KIP-900, RFC 5802).

Example argument: ``SCRAM-SHA-256=[name=alice,password=secret]``.
"""

import base64
import binascii
import hashlib
import hmac
from typing import Final, NamedTuple

from kafkalab.engine.protocol.metadata_records import UserScramCredentialRecord

ITERATIONS_MIN: Final = 4_096
ITERATIONS_MAX: Final = 16_384


class ScramMechanism(NamedTuple):
    """A SCRAM mechanism: its hash function, the name used in Kafka's messages, and its numeric protocol id."""

    name: str
    number: int
    digest: str

    def salted(self, password: str, salt: bytes, iterations: int) -> bytes:
        """The salted password."""
        return hashlib.pbkdf2_hmac(self.digest, password.encode(), salt, iterations)

    def client_key(self, salted: bytes) -> bytes:
        """Derive the ClientKey. The client authenticates by proving that it knows this key."""
        return hmac.digest(salted, b"Client Key", self.digest)

    def credential(self, user: str, salted: bytes, salt: bytes, iterations: int) -> UserScramCredentialRecord:
        """Build the credential that the server stores for a salted password."""
        return UserScramCredentialRecord(
            name=user,
            mechanism=self.number,
            salt=salt,
            stored_key=hashlib.new(self.digest, self.client_key(salted)).digest(),
            server_key=hmac.digest(salted, b"Server Key", self.digest),
            iterations=iterations,
        )


SCRAM_MECHANISMS: Final = {
    "SCRAM-SHA-256": ScramMechanism("SCRAM_SHA_256", 1, "sha256"),
    "SCRAM-SHA-512": ScramMechanism("SCRAM_SHA_512", 2, "sha512"),
}
_KNOWN: Final = ("name", "salt", "iterations", "password", "saltedpassword")


class SaltedPassword(NamedTuple):
    """A user's password for one mechanism, in the form that AlterUserScramCredentials takes."""

    name: str
    mechanism: ScramMechanism
    salted: bytes
    salt: bytes
    iterations: int

    @classmethod
    def of(cls, name: str, mechanism: str, password: str, salt: bytes, iterations: int = ITERATIONS_MIN) -> SaltedPassword:
        """Salt a password for a mechanism such as ``SCRAM-SHA-256``."""
        scram = SCRAM_MECHANISMS[mechanism]
        return cls(name, scram, scram.salted(password, salt, iterations), salt, iterations)


def parse_scram_argument(text: str, *, random_salt: bytes) -> UserScramCredentialRecord:
    """Like :func:`parse_salted_password`, but return the credential that the server stores."""
    name, mechanism, salted, salt, iterations = parse_salted_password(text, random_salt=random_salt)
    return mechanism.credential(name, salted, salt, iterations)


def parse_salted_password(text: str, *, random_salt: bytes) -> SaltedPassword:
    """Parse a credential. ``random_salt`` is used if the text does not specify a salt.

    :raises ValueError: if the text is invalid. The message matches Kafka's CLI tool.
    """
    text = text.strip()
    mechanism_text, equals, settings = text.partition("=")
    if not equals:
        raise ValueError(f"Failed to find equals sign in SCRAM argument '{text}'")
    mechanism = SCRAM_MECHANISMS.get(mechanism_text)
    if mechanism is None:
        raise ValueError(f"The add-scram mechanism {mechanism_text} is not supported.")
    if not settings.startswith("["):
        raise ValueError("Expected configuration string to start with [")
    if not settings.endswith("]"):
        raise ValueError("Expected configuration string to end with ]")
    parts = dict(_component(part) for part in settings[1:-1].split(","))
    if "name" not in parts:
        raise ValueError("You must supply 'name' to add-scram")
    salt = _decoded(parts["salt"], "salt") if "salt" in parts else random_salt
    try:
        iterations = int(parts.get("iterations", str(ITERATIONS_MIN)))
    except ValueError:
        raise ValueError(f"Failed to parse iterations count: {parts['iterations']}") from None
    if "password" not in parts and "saltedpassword" not in parts:
        raise ValueError("You must supply one of 'password' or 'saltedpassword' to add-scram")
    if "password" not in parts and "salt" not in parts:
        raise ValueError("You must supply 'salt' with 'saltedpassword' to add-scram")
    given = None if "password" in parts else _decoded(parts["saltedpassword"], "saltedPassword")
    unknown = sorted(parts.keys() - set(_KNOWN))
    if unknown:
        raise ValueError(f"Unknown SCRAM configurations: {', '.join(unknown)}")
    if iterations < ITERATIONS_MIN:
        raise ValueError(f"The 'iterations' value must be >= {ITERATIONS_MIN} for add-scram using {mechanism.name}")
    if iterations > ITERATIONS_MAX:
        raise ValueError(f"The 'iterations' value must be <= {ITERATIONS_MAX} for add-scram using {mechanism.name}")
    salted = given if given is not None else mechanism.salted(parts["password"], salt, iterations)
    return SaltedPassword(parts["name"], mechanism, salted, salt, iterations)


def _component(text: str) -> tuple[str, str]:
    name, equals, value = text.partition("=")
    if not equals:
        raise ValueError(f"No equals sign found in SCRAM component: {text}")
    if len(value) >= 2 and value[0] == value[-1] == '"':
        value = value[1:-1]
    return name, value


def _decoded(text: str, what: str) -> bytes:
    try:
        return base64.b64decode(text, validate=True)
    except binascii.Error:
        raise ValueError(f"Failed to decode given {what}: {text}") from None
