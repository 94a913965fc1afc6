"""Explains why a client's TLS handshake failed and how to fix the problem."""

import ssl
from typing import Final

from kafkalab.common.texts import translatable

_WRONG_HOST: Final = translatable(
    "The certificate presented by {address} does not match the host name. Connect using a name listed in the certificate."
)
_UNTRUSTED: Final = translatable(
    "The certificate presented by {address} was issued by an unknown CA. Add the CA to the trust store (ssl.truststore.location)."
)
_WEAK: Final = translatable(
    "The certificate presented by {address} is signed with SHA-1 or MD5, or its key is too short. Unlike Java 17, KafkaLab requires "
    "at least a SHA-256 signature and a 2048-bit key."
)
_NO_TLS: Final = translatable("{address} does not use TLS. Set security.protocol to PLAINTEXT or SASL_PLAINTEXT.")
_REFUSED: Final = translatable("{address} does not accept this client's certificate ({reason}). Check ssl.keystore.location.")
_OTHER: Final = translatable("The TLS handshake with {address} failed: {reason}")

_BY_VERIFY_CODE: Final = {
    9: translatable("The certificate presented by {address} is not valid yet. Check the system clocks."),
    10: translatable(
        "Either the certificate presented by {address} or its CA certificate has expired. Unlike Java, KafkaLab also checks "
        "expiration dates in the trust store."
    ),
    **dict.fromkeys((66, 67, 68), _WEAK),
    **dict.fromkeys((2, 18, 19, 20, 21), _UNTRUSTED),
    **dict.fromkeys((62, 64), _WRONG_HOST),
}
"""Error messages, keyed by OpenSSL X509_V_ERR code."""
_BY_REASON: Final = {
    "CERTIFICATE_REQUIRED": translatable("{address} requires a client certificate. Set ssl.keystore.location."),
    "CERTIFICATE": _REFUSED,
    "UNKNOWN_CA": _REFUSED,
    "WRONG_VERSION_NUMBER": _NO_TLS,
}


def describe_tls_failure(error: ssl.SSLError, address: str) -> str:
    """Return a user-facing message for a TLS handshake failure."""
    if isinstance(error, ssl.SSLCertVerificationError):
        return _BY_VERIFY_CODE.get(error.verify_code, _OTHER).format(address=address, reason=error.verify_message)
    reason = error.reason or str(error)
    text = next((text for part, text in _BY_REASON.items() if part in reason), _OTHER)
    return text.format(address=address, reason=reason.rpartition("ALERT_")[2].replace("_", " ").lower())
