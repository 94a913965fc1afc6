"""Emits telemetry events for rejected schemas, unknown schema ids and the registry's notices. Each event identifies the client."""

from __future__ import annotations

import re
import threading
import time
from contextlib import suppress
from http import HTTPStatus
from queue import Empty, SimpleQueue
from typing import Final
from urllib.parse import unquote

from starlette.requests import Request

from kafkalab.analysis.findings.recent import Recent
from kafkalab.engine.common.texts import joined
from kafkalab.engine.server.applications.finder import PROCESS_FINDER
from kafkalab.engine.server.applications.identification import LOOKUP_TIMEOUT_S
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX, ClientIdentity, fallback_name, is_built_in
from kafkalab.engine.telemetry.schema_failures import RegistryOptionIgnored, SchemaNotFound, SchemaRejected, SchemaTolerated
from kafkalab.records.formats.schema import brief
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.notices import Notice, Tolerated
from kafkalab.registry.subjects import IncompatibleSchema

WINDOW_S: Final = 30.0
REPORTS_MAX: Final = 20
"""The maximum number of times that the same error is reported for a subject in each time window. A limit is needed because a serializer
repeats its failed request for every record.
"""
PROBLEMS_MAX: Final = 3
_REJECTIONS: Final = (Code.INCOMPATIBLE, Code.INVALID_SCHEMA, Code.SCHEMA_TOO_LARGE, Code.NOT_PERMITTED)
_REGISTRATION: Final = re.compile(r"POST /+subjects/([^/]+)/versions/*")
_LOOKUP: Final = re.compile(r"GET /+schemas/(?:ids|guids)/([0-9a-fA-F-]{1,36})(?:/schema)?/*")


class FailureReporter:
    """Emits failure events for one schema registry. Thread-safe."""

    def __init__(self, hub: TelemetryHub, *, identifies_processes: bool) -> None:
        self._hub = hub
        self._identifies_processes = identifies_processes
        self._lock = threading.Lock()
        self._windows: Recent[tuple[int, str], tuple[float, int]] = Recent()  # The end time and failure count for each rate limit window

    def report(self, request: Request, error: RegistryError) -> None:
        """Emit a telemetry event if a schema was rejected or not found. Call this before sending the response, because the client may exit
        as soon as it receives the error.
        """
        if is_built_in(_software_name(request)):
            return
        line, now_ms = f"{request.method} {request.scope['raw_path'].decode('latin-1')}", time.time() * 1000
        if error.code in _REJECTIONS and (match := _REGISTRATION.fullmatch(line)):
            subject = unquote(match[1])[:NAME_LENGTH_MAX]
            if self._is_within_limit(error.code, subject):
                client = self._identify(request)._asdict()
                direction, detail = _explain(error)
                self._hub.emit(SchemaRejected(at_ms=now_ms, node_id=-1, subject=subject, detail=detail, direction=direction, **client))
        elif error.code == Code.SCHEMA_NOT_FOUND and (match := _LOOKUP.fullmatch(line)):
            subject = request.query_params.get("subject", "")[:NAME_LENGTH_MAX]
            if self._is_within_limit(error.code, subject):
                client = self._identify(request)._asdict()
                self._hub.emit(SchemaNotFound(at_ms=now_ms, node_id=-1, subject=subject, schema_id=match[1].lower(), **client))

    def report_notice(self, request: Request, notice: Notice) -> None:
        """Emit a telemetry event for a request that Confluent's registry would have handled differently."""
        subject, now_ms = notice.subject[:NAME_LENGTH_MAX], time.time() * 1000
        if self._is_within_limit(HTTPStatus.OK, subject):
            client = self._identify(request)._asdict()
            if isinstance(notice, Tolerated):
                self._hub.emit(SchemaTolerated(at_ms=now_ms, node_id=-1, subject=subject, detail=notice.reason, **client))
            else:
                self._hub.emit(RegistryOptionIgnored(at_ms=now_ms, node_id=-1, subject=subject, option=brief(notice.name), **client))

    def _is_within_limit(self, code: int, subject: str) -> bool:
        with self._lock:
            now_s = time.monotonic()
            end_s, count = self._windows.get((code, subject), (now_s, 0))
            if now_s >= end_s:
                end_s, count = now_s + WINDOW_S, 0
            self._windows[code, subject] = end_s, count + 1
            return count < REPORTS_MAX

    def _identify(self, request: Request) -> ClientIdentity:
        name = fallback_name(_software_name(request))
        if request.client is None:
            return ClientIdentity(name)
        socket = ClientSocket.between(request.client, request.scope["server"])
        if not socket.is_local:
            return ClientIdentity(f"{name}@{socket.host}", str(socket.host))
        if self._identifies_processes:
            found: SimpleQueue[ClientIdentity | None] = SimpleQueue()
            PROCESS_FINDER.find(socket, found.put)
            with suppress(Empty):
                return found.get(timeout=LOOKUP_TIMEOUT_S) or ClientIdentity(name)
        return ClientIdentity(name)


def _software_name(request: Request) -> str:
    return request.headers.get("user-agent", "").partition("/")[0]


def _explain(error: RegistryError) -> tuple[str, str]:
    """Return the direction of the failed compatibility check (backward or forward, if applicable) and the reason why the schema was
    rejected.
    """
    if not isinstance(error, IncompatibleSchema):
        return "", brief(error, 400)
    reasons = [joined((problem.path, problem.reason), ": ") for problem in error.problems[:PROBLEMS_MAX]]
    return error.problems[0].direction.value, joined([*reasons, "…" if len(error.problems) > PROBLEMS_MAX else ""], " ")
