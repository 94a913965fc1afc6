"""Finds the certificates in a PKCS #12 file that Java would trust. Java trusts a certificate if it has the trust attribute or is linked to
a key.

This module is needed because ``cryptography`` does not expose bag attributes (RFC 7292, section 4.2). It assumes that ``cryptography`` has
already validated the file and the password.
"""

import hashlib
from typing import Final

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

from kafkalab.engine.tls.der import content, elements

# DER-encoded object identifiers, without the tag and length bytes.
_DATA: Final = bytes.fromhex("2a864886f70d010701")
_CERTIFICATE_BAG: Final = bytes.fromhex("2a864886f70d010c0a0103")
_TRUSTED_KEY_USAGE: Final = bytes.fromhex("6086480186f966adca7b0101")
"""Oracle's trusted key usage OID (2.16.840.1.113894.746875.1.1), written by ``keytool -importcert`` and ``openssl pkcs12 -jdktrust``."""
_LOCAL_KEY_ID: Final = bytes.fromhex("2a864886f70d010915")
_MARKS: Final = (_TRUSTED_KEY_USAGE, _LOCAL_KEY_ID)
_PBES2: Final = bytes.fromhex("2a864886f70d01050d")
_HASHES: Final = {
    bytes.fromhex(f"2a864886f70d02{last:02x}"): name for last, name in enumerate(("sha1", "sha224", "sha256", "sha384", "sha512"), 7)
}
_AES_KEY_SIZES: Final = {bytes.fromhex(f"6086480165030401{last:02x}"): size for last, size in ((2, 16), (22, 24), (42, 32))}


def marked_certificates(data: bytes, password: str) -> set[bytes] | None:
    """Return the DER-encoded certificates that Java would trust.

    Return None if they cannot be determined, which is the case for BER-encoded files and for encryption schemes older than PBES2.
    """
    try:
        _, authenticated_safe, *_ = elements(content(data))
        safes = elements(content(content(elements(authenticated_safe)[1])))
        bags = [elements(bag) for safe in safes for bag in elements(content(_open(safe, password)))]
        return {
            content(elements(content(value))[1])
            for kind, value, *attributes in bags
            if kind == _CERTIFICATE_BAG and any(elements(attribute)[0] in _MARKS for some in attributes for attribute in elements(some))
        }
    except ValueError, LookupError:
        return None


def _open(safe: bytes, password: str) -> bytes:
    kind, wrapped = elements(safe)
    if kind == _DATA:
        return content(wrapped)
    _, algorithm, encrypted = elements(elements(content(wrapped))[1])
    scheme, parameters = elements(algorithm)
    if scheme != _PBES2:
        raise LookupError("unsupported cipher")
    derivation, (cipher, vector) = map(elements, elements(parameters))
    # The salt and iteration count may be followed by an optional key size and then an optional hash function.
    salt, rounds, *optional = elements(derivation[1])
    hash_name = _HASHES[elements(optional[-1])[0]] if optional and len(optional[-1]) > 1 else "sha1"
    key = hashlib.pbkdf2_hmac(hash_name, password.encode(), salt, int.from_bytes(rounds), _AES_KEY_SIZES[cipher])
    # There is no need to strip the padding, because the decrypted DER content is length-prefixed.
    return Cipher(algorithms.AES(key), modes.CBC(vector)).decryptor().update(encrypted)
