"""Certificates and private keys in memory."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, NoEncryption, PrivateFormat

_IA5_STRING: Final = 0x16
_PRINTABLE_STRING: Final = 0x13
_UTF8_STRING: Final = 0x0C
_STRING_TAGS: Final = {
    x509.NameOID.EMAIL_ADDRESS: _IA5_STRING,
    x509.NameOID.SERIAL_NUMBER: _PRINTABLE_STRING,
    x509.NameOID.DN_QUALIFIER: _PRINTABLE_STRING,
}


@dataclass(frozen=True, slots=True)
class KeyEntry:
    """A private key with its certificate, followed by those of the issuers."""

    key: PrivateKeyTypes
    chain: tuple[x509.Certificate, ...]

    @property
    def fits(self) -> bool:
        """Whether the first certificate was issued for the key."""
        return self.chain[0].public_key() == self.key.public_key()

    def key_pem(self, password: bytes | None = None) -> str:
        """The key in PKCS #8, the only PEM form that Kafka reads."""
        encryption = BestAvailableEncryption(password) if password else NoEncryption()
        return self.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, encryption).decode()

    def pem(self, password: bytes | None = None) -> str:
        """The content of a key store of type PEM."""
        return self.key_pem(password) + to_pem(self.chain)

    def settings(self) -> dict[str, str]:
        """Kafka's settings for this key, without a file."""
        return {"ssl.keystore.type": "PEM", "ssl.keystore.key": self.key_pem(), "ssl.keystore.certificate.chain": to_pem(self.chain)}


def to_pem(certificates: Iterable[x509.Certificate]) -> str:
    """Certificates as PEM text."""
    return "".join(certificate.public_bytes(Encoding.PEM).decode() for certificate in certificates)


def subject_of(der: bytes) -> str:
    """The subject of a certificate in the form of RFC 2253, which is the name of a client's principal in Kafka."""
    names = x509.load_der_x509_certificate(der).subject.rdns
    return ",".join("+".join(map(_attribute_text, name)) for name in reversed(names))


def _attribute_text(attribute: x509.NameAttribute[str | bytes]) -> str:
    if attribute.rfc4514_attribute_name != attribute.oid.dotted_string or isinstance(attribute.value, bytes):
        return attribute.rfc4514_string()
    # RFC 2253, section 2.4: an attribute without a keyword, such as an e-mail address, is written as its DER bytes.
    value = attribute.value.encode()
    length = len(value).to_bytes(max(1, (len(value).bit_length() + 7) // 8))
    if len(value) >= 0x80:
        length = bytes([0x80 | len(length)]) + length
    return f"{attribute.oid.dotted_string}=#{_STRING_TAGS.get(attribute.oid, _UTF8_STRING):02x}{length.hex()}{value.hex()}"
