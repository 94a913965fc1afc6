"""A per-cluster certificate authority (CA). It uses P-256 keys, which all clients support and which are fast to generate."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from typing import Final, Self

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, pkcs12
from cryptography.x509.oid import ExtendedKeyUsageOID

from kafkalab.engine.tls import jks
from kafkalab.engine.tls.certificates import KeyEntry, to_pem

AUTHORITY_LIFE: Final = timedelta(days=3650)
CERTIFICATE_LIFE: Final = timedelta(days=365)
RENEWAL_MARGIN: Final = timedelta(days=90)
CLOCK_MARGIN: Final = timedelta(days=1)
"""Certificates are backdated by this margin, so that clients with slow clocks accept them."""
_ALIAS: Final = "kafkalab"


@dataclass(frozen=True, slots=True)
class Authority:
    """A certificate authority, consisting of a self-signed certificate and its private key."""

    entry: KeyEntry

    @classmethod
    def create(cls, name: str) -> Self:
        """Create a CA with this common name."""
        key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
        builder = _builder(name, key, now - CLOCK_MARGIN, now + AUTHORITY_LIFE, is_authority=True)
        return cls(KeyEntry(key, (builder.issuer_name(_name(name)).sign(key, hashes.SHA256()),)))

    @property
    def certificate(self) -> x509.Certificate:
        """The CA certificate that clients trust."""
        return self.entry.chain[0]

    def issue(
        self, name: str, hosts: Iterable[str] = (), *, not_before: datetime | None = None, not_after: datetime | None = None
    ) -> KeyEntry:
        """Issue a private key and a certificate.

        The certificate is valid for client authentication with the common name ``name``, and for server authentication on ``hosts``.
        """
        signer = self.entry.key
        assert isinstance(signer, ec.EllipticCurvePrivateKey), "authorities have EC keys"
        key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
        not_after = not_after or now + CERTIFICATE_LIFE
        builder = _builder(name, key, not_before or min(now, not_after) - CLOCK_MARGIN, not_after, is_authority=False)
        builder = builder.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), critical=False)
        usages = [ExtendedKeyUsageOID.CLIENT_AUTH]
        if names := _alternative_names(hosts):
            builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
            usages.append(ExtendedKeyUsageOID.SERVER_AUTH)
        builder = builder.add_extension(x509.ExtendedKeyUsage(usages), critical=False)
        return KeyEntry(key, (builder.issuer_name(self.certificate.subject).sign(signer, hashes.SHA256()),))

    def is_current(self, entry: KeyEntry, hosts: Iterable[str] = ()) -> bool:
        """Whether a certificate was issued by this CA for exactly these hosts and is not close to expiry."""
        certificate = entry.chain[0]
        try:
            certificate.verify_directly_issued_by(self.certificate)
        except ValueError, TypeError, InvalidSignature:
            return False
        names = [
            name
            for extension in certificate.extensions
            if isinstance(extension.value, x509.SubjectAlternativeName)
            for name in extension.value
        ]
        is_valid = certificate.not_valid_before_utc <= datetime.now(UTC) <= certificate.not_valid_after_utc - RENEWAL_MARGIN
        return is_valid and set(names) == set(_alternative_names(hosts))

    def trust_settings(self) -> dict[str, str]:
        """Return the Kafka configs needed to trust this CA. The CA certificate is embedded in the configs."""
        return {"ssl.truststore.type": "PEM", "ssl.truststore.certificates": to_pem([self.certificate])}

    def pkcs12_truststore(self, password: str) -> bytes:
        """Build a PKCS #12 trust store, including the trust attribute that Java requires."""
        trusted = pkcs12.PKCS12Certificate(self.certificate, _ALIAS.encode())
        return pkcs12.serialize_java_truststore([trusted], BestAvailableEncryption(password.encode()))

    def jks_truststore(self, password: str) -> bytes:
        """Build a JKS trust store, which every Java version can read."""
        created_ms = int(self.certificate.not_valid_before_utc.timestamp() * 1000)
        return jks.write_trusted({_ALIAS: self.certificate.public_bytes(Encoding.DER)}, password, created_ms)


def _name(common_name: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, common_name)])


def _alternative_names(hosts: Iterable[str]) -> list[x509.GeneralName]:
    names: list[x509.GeneralName] = []
    for host in sorted(set(hosts)):
        try:
            names.append(x509.IPAddress(ip_address(host.partition("%")[0])))
        except ValueError:
            names.append(x509.DNSName(host.removesuffix(".").encode("idna").decode()))
    return names


def _builder(
    name: str, key: ec.EllipticCurvePrivateKey, not_before: datetime, not_after: datetime, *, is_authority: bool
) -> x509.CertificateBuilder:
    usage = x509.KeyUsage(
        digital_signature=True,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        key_cert_sign=is_authority,
        crl_sign=is_authority,
        encipher_only=False,
        decipher_only=False,
    )
    return (
        x509.CertificateBuilder()
        .subject_name(_name(name))
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(not_before)
        .not_valid_after(not_after)
        .add_extension(x509.BasicConstraints(ca=is_authority, path_length=0 if is_authority else None), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
    )
