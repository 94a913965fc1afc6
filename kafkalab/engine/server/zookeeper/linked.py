"""What the connections of ZooKeeper mode share: the surface that link faults need, and safe ways to write and close."""

from __future__ import annotations

import asyncio
from typing import cast

from kafkalab.engine.server.connection import reset_on_close
from kafkalab.engine.server.faulty_links import NodeLinks


class LinkedConnection(asyncio.Protocol):
    """A :class:`~kafkalab.engine.server.faulty_links.Subject`.

    :param party: the node that was dialled. An accepted connection has None, overrides :meth:`party_of`, and calls
        :meth:`learn_party` with the data that it receives.
    """

    def __init__(self, links: NodeLinks, party: int | None = None) -> None:
        self._links = links
        self.party = party
        self.first_bytes = b""
        self.transport: asyncio.Transport | None = None

    def party_of(self, first_bytes: bytes) -> int | None:
        """The party that begins a connection with these bytes; None while there are too few."""
        return self.party

    def learn_party(self, data: bytes) -> None:
        if self.party is None:
            self.party = self.party_of(self.first_bytes + data)
            self.first_bytes = self.first_bytes + data if self.party is None else b""

    def reroute(self, transport: asyncio.Transport, *, sends_files: bool) -> None:
        if self.transport is not None:
            self.transport = transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # uvloop's transports are no subclasses of asyncio's.
        self.transport = cast(asyncio.Transport, transport)
        if self._links.active:
            self._links.attach(self, is_new=True)

    def connection_lost(self, exc: Exception | None) -> None:
        self.transport = None

    def write(self, data: bytes) -> None:
        # connection_lost comes one turn after the transport began to close, and winloop raises for a write in between.
        if self.transport is not None and not self.transport.is_closing():
            self.transport.write(data)

    def close(self) -> None:
        """Close after everything that was written has been sent."""
        transport, self.transport = self.transport, None
        if transport is not None:
            transport.close()

    def reset(self) -> None:
        """Close as the end of a killed process does: with RST, and without sending anything more."""
        transport, self.transport = self.transport, None
        if transport is not None:
            reset_on_close(transport)
            transport.abort()
