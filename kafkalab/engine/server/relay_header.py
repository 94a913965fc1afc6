"""Parses the header with which a relay starts each connection: version 2 of HAProxy's PROXY protocol.

The format is described in https://www.haproxy.org/download/3.0/doc/proxy-protocol.txt, section 2.2. Whoever can connect can send any
header, so its contents are only labels. Authorization, quotas and process lookups must never use them.
"""

import re
import struct
from ipaddress import ip_address
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.identity import UNRESOLVED_INSTANCE

SIGNATURE: Final = b"\r\n\r\n\0\r\nQUIT\n"
HEADER_BYTES_MAX: Final = 1_024
SERVICE_ENTRY: Final = 0xE0
CONTAINER_ENTRY: Final = 0xE1
_HEALTH_CHECK: Final = 0x20
_RELAYED: Final = 0x21
_FIXED: Final = struct.Struct(">12sBBH")
_ENTRY: Final = struct.Struct(">BH")
_ADDRESS_BYTES: Final = {0x11: 4, 0x21: 16}
"""The size of an address, for TCP over IPv4 and over IPv6."""
_PORTS_BYTES: Final = 4
_NAME: Final = re.compile(rb"[\w.-]{1,200}")


class BadHeader(Exception):
    """The bytes are not the start of a relay's header."""


class Origin(NamedTuple):
    """What a relay says about the client of a connection. A name is empty if the relay does not know it."""

    address: str
    service: str = ""
    container: str = ""

    @property
    def application(self) -> str:
        return self.service or self.container

    @property
    def instance(self) -> str:
        """The container's name, unless it could be mistaken for a process id, an address or a local client."""
        if self.container.strip("0123456789.") and self.container != UNRESOLVED_INSTANCE:
            return self.container
        return f"{self.application}@{self.address}" if self.application else self.address


class Header(NamedTuple):
    size: int
    origin: Origin | None
    """None for the relay's health check."""


def parse_header(data: bytes) -> Header | None:
    """Parse the header at the start of a connection's data. Return None if more bytes are needed.

    :raises BadHeader: if the header is malformed or too long.
    """
    if not SIGNATURE.startswith(data[: len(SIGNATURE)]):
        raise BadHeader("it does not start with a PROXY header")
    if len(data) < _FIXED.size:
        return None
    _, command, family, length = _FIXED.unpack_from(data)
    size = _FIXED.size + length
    if command not in (_HEALTH_CHECK, _RELAYED):
        raise BadHeader(f"its PROXY header has the unknown version and command {command:#04x}")
    if size > HEADER_BYTES_MAX:
        raise BadHeader(f"its PROXY header has {size} bytes, but the limit is {HEADER_BYTES_MAX}")
    if len(data) < size:
        return None
    return Header(size, None if command == _HEALTH_CHECK else _origin(family, data[_FIXED.size : size]))


def _origin(family: int, body: bytes) -> Origin:
    address_bytes = _ADDRESS_BYTES.get(family, 0)
    entries_at = 2 * address_bytes + _PORTS_BYTES
    if not address_bytes or len(body) < entries_at:
        raise BadHeader("its PROXY header has no TCP addresses")
    names = _names(body[entries_at:])
    return Origin(str(ip_address(body[:address_bytes])), names.get(SERVICE_ENTRY, ""), names.get(CONTAINER_ENTRY, ""))


def _names(entries: bytes) -> dict[int, str]:
    """Return the entries whose values are valid names of services or containers, keyed by type."""
    names = {}
    while len(entries) >= _ENTRY.size:
        kind, length = _ENTRY.unpack_from(entries)
        value = entries[_ENTRY.size : _ENTRY.size + length]
        if len(value) < length:
            break
        if _NAME.fullmatch(value):
            names[kind] = value.decode()
        entries = entries[_ENTRY.size + length :]
    if entries:
        raise BadHeader("its PROXY header ends inside an entry")
    return names
