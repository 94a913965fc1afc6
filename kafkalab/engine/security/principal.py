"""Client principals and their serialization in Envelope requests (KIP-590)."""

from dataclasses import dataclass, field
from typing import Final, Self

from kafkalab.engine.protocol.primitives import DecodeError, read_uvarint, uvarint

USER: Final = "User"
_VERSION: Final = b"\x00\x00"
"""The schema version of DefaultPrincipalData, Kafka's serialized form of a principal. Its fields are the type, the name, a delegation token
flag and tagged fields.
"""


@dataclass(frozen=True, slots=True)
class Principal:
    """A client identity, whose string form is ``type:name``, such as ``User:alice``."""

    type: str
    name: str
    token_authenticated: bool = field(default=False, compare=False)
    """Whether the client authenticated with one of this user's delegation tokens."""

    def __str__(self) -> str:
        return f"{self.type}:{self.name}"

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse ``type:name``."""
        kind, _, name = text.partition(":")
        return cls(kind, name)

    def encode(self) -> bytes:
        """Serialize the principal for forwarding."""
        return _VERSION + _compact(self.type) + _compact(self.name) + bytes([self.token_authenticated, 0])

    @classmethod
    def decode(cls, data: bytes) -> Self:
        """Deserialize a principal forwarded by a broker.

        :raises DecodeError: if the bytes are not a valid principal.
        """
        if not data.startswith(_VERSION):
            raise DecodeError("the principal has an unknown version")
        try:
            kind, rest = _read_compact(data[len(_VERSION) :])
            name, rest = _read_compact(rest)
            return cls(kind, name, bool(rest[0]))
        except IndexError, UnicodeDecodeError:
            raise DecodeError("the principal is truncated or is not valid UTF-8") from None


ANONYMOUS: Final = Principal(USER, "ANONYMOUS")
"""The principal assigned to clients that present neither a certificate nor SASL credentials."""


def _compact(text: str) -> bytes:
    data = text.encode()
    return uvarint(len(data) + 1) + data


def _read_compact(data: bytes) -> tuple[str, bytes]:
    length, at = read_uvarint(data, 0)
    end = at + length - 1
    if not length:
        raise DecodeError("a part of the principal is null")
    return data[at:end].decode(), data[end:]
