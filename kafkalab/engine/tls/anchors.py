"""Adapts trusted certificates for OpenSSL, which rejects an expired CA, and for librdkafka, which accepts a chain only if it ends at a
self-signed certificate.

Java has neither requirement. It treats every certificate in a trust store as a trust anchor, which is just a name and a public key (RFC
5280, section 6.1.1).

To get the same behavior from librdkafka, a trusted intermediate CA is replaced by a self-issued copy. The copy has the same name, key,
dates and constraints. This works because a trust anchor's own signature is never verified.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, rsa


def as_roots(trusted: Sequence[x509.Certificate]) -> list[x509.Certificate]:
    """Convert trusted certificates to equivalent root certificates where possible. Leaf certificates are omitted unless they are
    self-signed.
    """
    roots = [candidate for candidate in trusted if candidate.issuer == candidate.subject]
    for certificate in trusted:
        with suppress(x509.ExtensionNotFound, x509.DuplicateExtension, UnsupportedAlgorithm, ValueError):
            if certificate.issuer != certificate.subject and certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca:
                # Leave an intermediate CA unchanged if its issuer is also trusted, because its chain already ends at a trusted root.
                roots.append(
                    certificate if any(root.subject == certificate.issuer for root in roots) else _substitute_trust_anchor(certificate)
                )
    return roots


def without_expiry(trusted: x509.Certificate) -> x509.Certificate:
    """Replace an expired root CA with a copy that does not expire. Other certificates are returned unchanged."""
    with suppress(x509.ExtensionNotFound, x509.DuplicateExtension, UnsupportedAlgorithm, ValueError):
        is_expired_root = trusted.issuer == trusted.subject and trusted.not_valid_after_utc < datetime.now(UTC)
        if is_expired_root and trusted.extensions.get_extension_for_class(x509.BasicConstraints).value.ca:
            return _substitute_trust_anchor(trusted, datetime(9999, 12, 31, tzinfo=UTC))
    return trusted


def _substitute_trust_anchor(authority: x509.Certificate, not_after: datetime | None = None) -> x509.Certificate:
    name, key = authority.subject, authority.public_key()
    builder = x509.CertificateBuilder().subject_name(name).issuer_name(name).public_key(key).serial_number(authority.serial_number)
    builder = builder.not_valid_before(authority.not_valid_before_utc).not_valid_after(not_after or authority.not_valid_after_utc)
    for extension in authority.extensions:
        if not isinstance(extension.value, x509.AuthorityKeyIdentifier):
            builder = builder.add_extension(extension.value, extension.critical)
    # Sign with a throwaway key of the same type as the certificate's public key. OpenSSL treats a certificate as self-signed only if the
    # signature algorithm matches that key type.
    signer = rsa.generate_private_key(65537, 2048) if isinstance(key, rsa.RSAPublicKey) else ec.generate_private_key(ec.SECP256R1())
    return builder.sign(signer, hashes.SHA256())
