"""Streams a cluster's telemetry to the app.

Telemetry is read only when the socket can accept more data, so a slow reader never blocks the nodes. Such a reader misses the oldest
events, but still receives the latest state.
"""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import closing
from dataclasses import replace
from http import HTTPStatus
from typing import TYPE_CHECKING, Final

from starlette.exceptions import HTTPException
from starlette.responses import StreamingResponse
from starlette.types import Receive, Scope, Send

from kafkalab.analysis.recording.classes import current_layouts
from kafkalab.analysis.recording.frames import RecordedFrame, encode_frame, join_frames
from kafkalab.analysis.recording.state import FoldedState
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.engine.telemetry.hub import HubSubscription
from kafkalab.lab.control.stream_format import StreamMessage, encode_message

if TYPE_CHECKING:
    from kafkalab.lab.control.service import ControlService

STREAMS_MAX: Final = 8
EVENTS_QUEUED_MAX: Final = 16_384
"""A client that falls further behind misses the oldest events."""
FRAME_INTERVAL_S: Final = 0.05


class TelemetryStream:
    """The ASGI application for the HTTP endpoint that streams telemetry."""

    def __init__(self, service: ControlService) -> None:
        self._service = service

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        service = self._service
        if service.open_streams >= STREAMS_MAX:
            raise HTTPException(HTTPStatus.TOO_MANY_REQUESTS, f"This cluster is already open in {STREAMS_MAX} windows. Close one of them.")
        service.open_streams += 1
        try:
            with closing(service.cluster.hub.open_reader(EVENTS_QUEUED_MAX)) as reader:
                await asyncio.to_thread(service.start_capture)
                await StreamingResponse(self._messages(reader), media_type="application/octet-stream")(scope, receive, send)
        finally:
            service.open_streams -= 1

    async def _messages(self, reader: HubSubscription) -> AsyncIterator[bytes]:
        facts = self._facts()
        yield encode_message(StreamMessage(_encoded(self._current_state(reader)), facts, current_layouts()))
        while True:
            await asyncio.sleep(FRAME_INTERVAL_S)
            # Send the frame even if it is empty. The frame tells the client that all changes caused by its last command have been
            # delivered.
            message = StreamMessage(_encoded(_next_frame(reader)))
            if self._service.cluster.node_ids != facts.node_ids:
                message.facts = facts = self._facts()
            yield encode_message(message)

    def _current_state(self, reader: HubSubscription) -> RecordedFrame:
        frame, state = _next_frame(reader), FoldedState()
        state.fold(frame._replace(events=self._service.events.all()))
        current = state.frame(frame.at_ms)
        return current._replace(events=[*current.events, *self._service.runs.output_events()])

    def _facts(self) -> HostFacts:
        facts = self._service.facts()
        if self._service.is_loopback:
            return facts
        # Omit the credentials, so that they are never sent over the network.
        return replace(facts, access=ClusterAccess(facts.bootstrap_servers, protocol=facts.access.protocol))


def _next_frame(reader: HubSubscription) -> RecordedFrame:
    # Take the timestamp before reading the telemetry, so that the frame includes everything that was reported up to that time.
    at_ms = time.time() * 1000
    return RecordedFrame(*reader.drain(EVENTS_QUEUED_MAX), at_ms)


def _encoded(frame: RecordedFrame) -> bytes:
    return join_frames([encode_frame(frame)])
