"""Trusted certificates for librdkafka, which accepts a chain only if it ends at a self-signed certificate.

For Java, every certificate of a trust store is an anchor: a name with a public key (RFC 5280, section 6.1.1). An intermediate
authority therefore gets a self-issued stand-in with its name, key, dates and constraints. Nobody checks an anchor's own signature.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, rsa


def as_roots(trusted: Sequence[x509.Certificate]) -> list[x509.Certificate]:
    """The same trust as far as roots can express it. The certificate of a single broker is left out, unless it is self-signed."""
    roots = [one for one in trusted if one.issuer == one.subject]
    for one in trusted:
        with suppress(x509.ExtensionNotFound, x509.DuplicateExtension, UnsupportedAlgorithm, ValueError):
            if one.issuer != one.subject and one.extensions.get_extension_for_class(x509.BasicConstraints).value.ca:
                # With its root beside it, an intermediate authority only completes chains.
                roots.append(one if any(root.subject == one.issuer for root in roots) else _stand_in(one))
    return roots


def _stand_in(authority: x509.Certificate) -> x509.Certificate:
    name, key = authority.subject, authority.public_key()
    builder = x509.CertificateBuilder().subject_name(name).issuer_name(name).public_key(key).serial_number(authority.serial_number)
    builder = builder.not_valid_before(authority.not_valid_before_utc).not_valid_after(authority.not_valid_after_utc)
    for extension in authority.extensions:
        if not isinstance(extension.value, x509.AuthorityKeyIdentifier):
            builder = builder.add_extension(extension.value, extension.critical)
    # OpenSSL takes a certificate for self-signed only if the signature is of its key's kind.
    signer = rsa.generate_private_key(65537, 2048) if isinstance(key, rsa.RSAPublicKey) else ec.generate_private_key(ec.SECP256R1())
    return builder.sign(signer, hashes.SHA256())
