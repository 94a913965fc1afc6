"""A minimal ASN.1 DER parser for data with a known structure. Tags are ignored. Invalid or unsupported input raises ValueError."""


def content(data: bytes) -> bytes:
    """The content of the first element in ``data``."""
    return _element(data, 0)[0]


def elements(data: bytes) -> list[bytes]:
    """Split the body of a SEQUENCE or SET into its elements, and return the content of each element."""
    found, at = [], 0
    while at < len(data):
        element, at = _element(data, at)
        found.append(element)
    return found


def _element(data: bytes, at: int) -> tuple[bytes, int]:
    _, length = data[at : at + 2]
    at += 2
    if length == 0x80:
        raise ValueError("indefinite lengths are not supported")
    if length > 0x80:
        length, at = int.from_bytes(data[at : at + length - 0x80]), at + length - 0x80
    if at + length > len(data):
        raise ValueError("truncated data")
    return data[at : at + length], at + length
