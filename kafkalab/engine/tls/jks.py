"""Implements Java's JKS key store format, for which there is no maintained library. Private keys can be read but not written.

A file consists of a header, the entries, and a SHA-1 digest computed over the password and the preceding file contents. Numbers are
big-endian.
"""

import hashlib
import hmac
import io
import struct
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.engine.tls import der

MAGIC: Final = b"\xfe\xed\xfe\xed"
JCEKS_MAGIC: Final = b"\xce\xce\xce\xce"
_VERSION: Final = 2
_KEY_ENTRY: Final = 1
_TRUSTED_ENTRY: Final = 2
_DIGEST_SIZE: Final = 20
_DIGEST_SALT: Final = b"Mighty Aphrodite"


class WrongPassword(Exception):
    """Raised when a password does not match the digest stored in the JKS file."""


@dataclass(frozen=True, slots=True)
class KeyStoreEntry:
    """A trusted certificate, or an encrypted key with its certificate chain. All values are DER-encoded."""

    chain: tuple[bytes, ...]
    protected_key: bytes | None = None


def read_entries(data: bytes, password: str | None) -> list[KeyStoreEntry]:
    """Read the entries of a JKS file. As in Java, the digest is checked only if a password is given.

    :raises ValueError: if the file is corrupt.
    :raises WrongPassword: if the store password is wrong.
    """
    stream = io.BytesIO(data)

    def number(size: int) -> int:
        return int.from_bytes(_read_exactly(stream, size))

    def certificate() -> bytes:
        _read_exactly(stream, number(2))  # skip the certificate type, which is always X.509
        return _read_exactly(stream, number(4))

    if _read_exactly(stream, 4) != MAGIC or number(4) != _VERSION:
        raise ValueError("unknown version")
    entries = []
    for _ in range(number(4)):
        tag = number(4)
        _read_exactly(stream, number(2) + 8)  # skip the alias and the creation time
        if tag == _TRUSTED_ENTRY:
            entries.append(KeyStoreEntry((certificate(),)))
        elif tag == _KEY_ENTRY:
            key = _read_exactly(stream, number(4))
            entries.append(KeyStoreEntry(tuple(certificate() for _ in range(number(4))), key))
        else:
            raise ValueError("unknown keystore entry type")
    content, digest = data[: stream.tell()], _read_exactly(stream, _DIGEST_SIZE)
    if password is not None and not hmac.compare_digest(digest, _digest(password, _DIGEST_SALT + content)):
        raise WrongPassword
    return entries


def recover_key(protected_key: bytes, password: str) -> bytes:
    """Decrypt an entry's key to PKCS #8.

    :raises ValueError: if the entry is corrupt.
    :raises WrongPassword: if the key password is wrong.
    """
    _, content = der.elements(der.content(protected_key))  # Skip the algorithm identifier; JKS supports only one algorithm.
    block, masked, digest = content[:_DIGEST_SIZE], content[_DIGEST_SIZE:-_DIGEST_SIZE], content[-_DIGEST_SIZE:]
    mask = bytearray()
    while len(mask) < len(masked):
        block = _digest(password, block)
        mask += block
    key = bytes(a ^ b for a, b in zip(masked, mask, strict=False))
    if not hmac.compare_digest(digest, _digest(password, key)):
        raise WrongPassword
    return key


def write_trusted(certificates: Mapping[str, bytes], password: str, created_ms: int) -> bytes:
    """Build a JKS trust store. ``certificates`` maps lowercase ASCII aliases to DER-encoded certificates."""
    content = MAGIC + struct.pack(">II", _VERSION, len(certificates))
    for alias, certificate in certificates.items():
        layout = f">IH{len(alias)}sqH5sI"
        content += (
            struct.pack(layout, _TRUSTED_ENTRY, len(alias), alias.encode("ascii"), created_ms, 5, b"X.509", len(certificate)) + certificate
        )
    return content + _digest(password, _DIGEST_SALT + content)


def _digest(password: str, data: bytes) -> bytes:
    return hashlib.sha1(password.encode("utf-16-be", "surrogatepass") + data).digest()


def _read_exactly(stream: io.BytesIO, size: int) -> bytes:
    data = stream.read(min(size, 2**31 - 1))
    if len(data) < size:
        raise ValueError("truncated data")
    return data
