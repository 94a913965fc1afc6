"""Explains a failed TLS handshake.

A client that rejects a certificate gives little detail. Java always sends the certificate_unknown alert, and asyncio just disconnects. To
find the likely cause, the node validates its own certificate against the host name that the client requested.
"""

import ssl
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from cryptography import x509

from kafkalab.engine.security.failures import HandshakeError, Reason, moment, shown
from kafkalab.engine.tls.stores import STRONG_KEYS

_UNTRUSTED: Final = (
    Reason.UNKNOWN_AUTHORITY,
    "was issued by a CA that this node does not trust. Add the CA to the listener's trust store.",
)
_OTHER_HOST: Final = (
    Reason.WRONG_HOST_NAME,
    "does not match the host. Issue a certificate with this address as a subject alternative name.",
)
_WEAK: Final = (
    Reason.CERTIFICATE_REFUSED,
    f"is signed with SHA-1 or MD5, or has a short key. Java 17 accepts SHA-1 and 1024 bits; KafkaLab does not. {STRONG_KEYS}",
)
_BY_VERIFY_CODE: Final = {  # OpenSSL's X509_V_ERR_… codes
    **dict.fromkeys((2, 7, 18, 19, 20, 21), _UNTRUSTED),
    **dict.fromkeys((62, 64), _OTHER_HOST),
    9: (Reason.CERTIFICATE_NOT_YET_VALID, "is not valid yet. Check the clocks on this machine and the issuing machine."),
    10: (Reason.CERTIFICATE_EXPIRED, "or one of its CA certificates has expired. Issue a new certificate."),
    **dict.fromkeys((66, 67, 68), _WEAK),
    26: (
        Reason.CERTIFICATE_REFUSED,
        "is not valid for this purpose. Issue a certificate with the extended key usages clientAuth and serverAuth.",
    ),
}
_NO_VERSION: Final = (Reason.TLS_FAILED, "The client and server have no TLS version in common. Compare their ssl.enabled.protocols.")
_BY_ERROR: Final = {
    "UNSUPPORTED_PROTOCOL": _NO_VERSION,
    "TLSV1_ALERT_PROTOCOL_VERSION": _NO_VERSION,
    "NO_SHARED_CIPHER": (Reason.TLS_FAILED, "The client and server have no cipher suite in common. Compare their ssl.cipher.suites."),
    "PEER_DID_NOT_RETURN_A_CERTIFICATE": (
        Reason.CERTIFICATE_MISSING,
        (
            "The client did not present a certificate, but ssl.client.auth=required. Configure a client key store with a certificate "
            "from a trusted CA."
        ),
    ),
}
_TRUST_IT: Final = "Add the CA to the client's trust store (ssl.truststore.location, or ssl.ca.location in librdkafka)."


def explain_error(error: ssl.SSLError, party: str) -> HandshakeError:
    """Explain a handshake failure based only on the OpenSSL error. ``party`` is the name to use for the peer in the message."""
    if isinstance(error, ssl.SSLCertVerificationError):
        reason, what = _BY_VERIFY_CODE.get(error.verify_code, (Reason.CERTIFICATE_REFUSED, f"was rejected: {error.verify_message}."))
        return HandshakeError(reason, f"The {party}'s certificate {what}")
    if error.reason in _BY_ERROR:
        return HandshakeError(*_BY_ERROR[error.reason])
    words = (error.reason or "an unknown error").lower().replace("_", " ")
    if refuses_certificate(error):
        return HandshakeError(
            Reason.CERTIFICATE_REFUSED, f"The {party} rejected this node's certificate ({words}). Check its log for details."
        )
    return HandshakeError(
        Reason.TLS_FAILED, f"The TLS connection with the {party} failed: {words}. Compare the ssl.* configs on both sides."
    )


def refuses_certificate(error: ssl.SSLError) -> bool:
    """Whether the error is a TLS alert indicating that the peer rejected this node's certificate."""
    alert = (error.reason or "").partition("_ALERT_")[2]
    return "CERTIFICATE" in alert or alert in ("UNKNOWN_CA", "DECRYPT_ERROR")


@dataclass(frozen=True, slots=True)
class OwnCertificate:
    """A listener's certificate chain and advertised host name."""

    chain: tuple[x509.Certificate, ...]
    advertised_host: str

    def explain_refusal(self, alert: str, asked_host: str | None, own_address: str, now_s: float) -> HandshakeError:
        """Explain why a client aborted the TLS handshake, whether or not it sent an alert.

        :param asked_host: the SNI host name. Clients omit it when connecting to an IP address. Java also omits it for names without a dot.
        """
        issuer, names = shown(self.chain[-1].issuer.rfc4514_string()), shown(", ".join(self._names()) or "no host")
        if alert.endswith(("UNKNOWN_CA", "DECRYPT_ERROR")):
            return HandshakeError(Reason.UNKNOWN_AUTHORITY, f"The client does not trust the listener's CA, {issuer}. {_TRUST_IT}")
        if (out_of_date := self.out_of_date(now_s)) is not None:
            return out_of_date
        if alert.endswith("EXPIRED"):
            detail = (
                "The client reports that the listener's certificate has expired. Check the client's clock and the expiration dates "
                "in its trust store."
            )
            return HandshakeError(Reason.CERTIFICATE_EXPIRED, detail)
        host = asked_host or (self.advertised_host if alert.endswith("CERTIFICATE_UNKNOWN") else own_address)
        if not self._covers(host):
            detail = (
                f"The client connected to {shown(host)}, but the listener's certificate is for {names}. Use a name from the "
                "certificate in bootstrap.servers and advertised.listeners, or issue a certificate for this host."
            )
            return HandshakeError(Reason.WRONG_HOST_NAME, detail)
        what = "rejected the listener's certificate" if alert else "keeps disconnecting during the TLS handshake"
        detail = (
            f"The client {what} without giving a reason. It probably does not trust {issuer}. {_TRUST_IT} The certificate is for {names}."
        )
        return HandshakeError(Reason.UNKNOWN_AUTHORITY if alert else Reason.TLS_FAILED, detail)

    def out_of_date(self, now_s: float) -> HandshakeError | None:
        """Return an error if any certificate in the chain is expired or not yet valid at ``now_s``, otherwise None."""
        for certificate in self.chain:
            which = f"The listener's certificate {shown(certificate.subject.rfc4514_string())}"
            if now_s > (end_s := certificate.not_valid_after_utc.timestamp()):
                return HandshakeError(Reason.CERTIFICATE_EXPIRED, f"{which} expired at {moment(end_s)}. Replace it in the key store.")
            if now_s < (start_s := certificate.not_valid_before_utc.timestamp()):
                return HandshakeError(Reason.CERTIFICATE_NOT_YET_VALID, f"{which} is not valid before {moment(start_s)}. Check the clocks.")
        return None

    def _names(self) -> list[str]:
        own = self.chain[0]
        with suppress(x509.ExtensionNotFound, x509.DuplicateExtension, ValueError):
            names = own.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
            return [*names.get_values_for_type(x509.DNSName), *map(str, names.get_values_for_type(x509.IPAddress))]
        return [str(name.value) for name in own.subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)]

    def _covers(self, host: str) -> bool:
        return any(name.lower() in (host.lower(), f"*.{host.lower().partition('.')[2]}") for name in self._names())
