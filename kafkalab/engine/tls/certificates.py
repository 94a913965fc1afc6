"""In-memory handling of certificates and private keys."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, NoEncryption, PrivateFormat

RSA_BITS_MIN: Final = 2048
RSA_BITS_MIN_OF_JAVA: Final = 1024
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
    """A private key and its certificate chain, leaf first."""

    key: PrivateKeyTypes
    chain: tuple[x509.Certificate, ...]

    @property
    def fits(self) -> bool:
        """Whether the leaf certificate matches the private key."""
        return self.chain[0].public_key() == self.key.public_key()

    @property
    def weakness(self) -> str:
        """Describe a weakness in the certificate chain that Java 17 tolerates but OpenSSL rejects by default. Return an empty string if
        there is none.
        """
        return self._first_weakness("sha1", RSA_BITS_MIN)

    @property
    def defect(self) -> str:
        """Describe a defect that makes both OpenSSL and Java reject the certificate chain. Return an empty string if there is none."""
        return self._first_weakness("md5", RSA_BITS_MIN_OF_JAVA)

    def _first_weakness(self, hash_name: str, bits_min: int) -> str:
        for certificate in self.chain:
            name = certificate.subject.rfc4514_string()
            with suppress(UnsupportedAlgorithm, ValueError):
                if isinstance(key := certificate.public_key(), rsa.RSAPublicKey) and key.key_size < bits_min:
                    return f"{name} has an RSA key of only {key.key_size} bits"
                # Skip self-signed certificates, because peers do not verify their signatures.
                if certificate.issuer != certificate.subject and getattr(certificate.signature_hash_algorithm, "name", "") == hash_name:
                    return f"the certificate of {name} is signed with {hash_name.upper().replace('SHA', 'SHA-')}"
        return ""

    def key_pem(self, password: bytes | None = None) -> str:
        """Return the private key as PKCS #8 PEM text, the only PEM key format that Kafka supports."""
        encryption = BestAvailableEncryption(password) if password else NoEncryption()
        return self.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, encryption).decode()

    def pem(self, password: bytes | None = None) -> str:
        """Return the key and its certificate chain as a PEM key store."""
        return self.key_pem(password) + to_pem(self.chain)

    def settings(self) -> dict[str, str]:
        """Return Kafka configs that contain this key and its certificate chain inline."""
        return {"ssl.keystore.type": "PEM", "ssl.keystore.key": self.key_pem(), "ssl.keystore.certificate.chain": to_pem(self.chain)}


def chain_of(own: x509.Certificate, others: Iterable[x509.Certificate]) -> list[x509.Certificate]:
    """Build the chain for a certificate, leaf first. ``others`` may be unordered and may contain unrelated certificates."""
    chain, left = [own], [certificate for certificate in others if certificate != own]
    while chain[-1].issuer != chain[-1].subject and (
        issuers := [certificate for certificate in left if certificate.subject == chain[-1].issuer]
    ):
        # Prefer the issuer that actually signed the certificate. The name alone is ambiguous, because a regenerated CA has the same name as
        # its predecessor.
        chain.append(max(issuers, key=lambda issuer: (_has_signed(issuer, chain[-1]), issuer.not_valid_after_utc)))
        left = [certificate for certificate in left if certificate != chain[-1]]
    return chain


def _has_signed(issuer: x509.Certificate, certificate: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(issuer)
    except ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm:
        return False
    return True


def to_pem(certificates: Iterable[x509.Certificate]) -> str:
    """Encode certificates as PEM text."""
    return "".join(certificate.public_bytes(Encoding.PEM).decode() for certificate in certificates)


def subject_of(der: bytes) -> str:
    """Return a certificate's subject in RFC 2253 format, which Kafka uses as the client's principal name."""
    names = x509.load_der_x509_certificate(der).subject.rdns
    return ",".join("+".join(map(_attribute_text, name)) for name in reversed(names))


def _attribute_text(attribute: x509.NameAttribute[str | bytes]) -> str:
    if attribute.rfc4514_attribute_name != attribute.oid.dotted_string or isinstance(attribute.value, bytes):
        return attribute.rfc4514_string()
    # If an attribute type has no short name in RFC 2253 (e.g. email address), its value is written in DER form. See section 2.4.
    value = attribute.value.encode()
    length = len(value).to_bytes(max(1, (len(value).bit_length() + 7) // 8))
    if len(value) >= 0x80:
        length = bytes([0x80 | len(length)]) + length
    return f"{attribute.oid.dotted_string}=#{_STRING_TAGS.get(attribute.oid, _UTF8_STRING):02x}{length.hex()}{value.hex()}"
