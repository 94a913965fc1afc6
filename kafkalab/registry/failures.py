"""Emits telemetry events for rejected schemas, unknown schema ids and the registry's notices. Each event identifies the client."""

import re
import threading
import time
from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Final
from urllib.parse import unquote

from starlette.requests import Request

from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.telemetry.schema_failures import (
    RegistryOptionIgnored,
    SchemaAccepted,
    SchemaNotFound,
    SchemaRejected,
    SchemaTolerated,
)
from kafkalab.common.texts import joined
from kafkalab.engine.server.applications.finder import PROCESS_FINDER, FoundProcess, Miss
from kafkalab.engine.server.applications.identification import HOLD_S
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX, ClientIdentity, Declaration, fallback_name, is_built_in
from kafkalab.records.formats.schema import brief
from kafkalab.registry.errors import REJECTIONS, Code, RegistryError
from kafkalab.registry.notices import Accepted, Notice, Tolerated
from kafkalab.registry.subjects import IncompatibleSchema

WINDOW_S: Final = 30.0
REPORTS_MAX: Final = 20
"""The maximum number of times that the same error is reported for a subject in each time window. A limit is needed because a serializer
repeats its failed request for every record.
"""
PROBLEMS_MAX: Final = 3
_REGISTRATION: Final = re.compile(r"POST /+subjects/([^/]+)/versions/*")
_LOOKUP: Final = re.compile(r"GET /+schemas/(?:ids|guids)/([0-9a-fA-F-]{1,36})(?:/schema)?/*")


class FailureReporter:
    """Emits failure events for one schema registry. Thread-safe.

    :param names_dir: where the cluster records the names of local programs, or None if processes are not identified.
    """

    def __init__(self, hub: TelemetryHub, names_dir: Path | None) -> None:
        self._hub = hub
        self._names_dir = names_dir
        self._lock = threading.Lock()
        self._windows: Recent[tuple[int, str], tuple[float, int]] = Recent()  # The end time and failure count for each rate limit window

    def report(self, request: Request, error: RegistryError) -> None:
        """Emit a telemetry event if a schema was rejected or not found. Call this before sending the response, because the client may exit
        as soon as it receives the error.
        """
        if _is_own(request):
            return
        line, now_ms = f"{request.method} {request.scope['raw_path'].decode('latin-1')}", time.time() * 1000
        if error.code in REJECTIONS and (match := _REGISTRATION.fullmatch(line)):
            subject = unquote(match[1])[:NAME_LENGTH_MAX]
            if self._is_within_limit(error.code, subject):
                direction, detail = _explain(error)
                self._emit(request, partial(SchemaRejected, at_ms=now_ms, node_id=-1, subject=subject, detail=detail, direction=direction))
        elif error.code == Code.SCHEMA_NOT_FOUND and (match := _LOOKUP.fullmatch(line)):
            subject = request.query_params.get("subject", "")[:NAME_LENGTH_MAX]
            if self._is_within_limit(error.code, subject):
                self._emit(request, partial(SchemaNotFound, at_ms=now_ms, node_id=-1, subject=subject, schema_id=match[1].lower()))

    def report_notice(self, request: Request, notice: Notice) -> None:
        """Emit a telemetry event for a notice."""
        subject, now_ms = notice.subject[:NAME_LENGTH_MAX], time.time() * 1000
        if isinstance(notice, Accepted):
            if notice.is_for_all:
                self._hub.emit(SchemaAccepted(at_ms=now_ms, node_id=-1, application="", instance="", subject=subject))
            elif not _is_own(request) and self._is_within_limit(HTTPStatus.ACCEPTED, subject):
                self._emit(request, partial(SchemaAccepted, at_ms=now_ms, node_id=-1, subject=subject))
        elif self._is_within_limit(HTTPStatus.OK, subject):
            if isinstance(notice, Tolerated):
                self._emit(request, partial(SchemaTolerated, at_ms=now_ms, node_id=-1, subject=subject, detail=notice.reason))
            else:
                self._emit(request, partial(RegistryOptionIgnored, at_ms=now_ms, node_id=-1, subject=subject, option=brief(notice.name)))

    def _is_within_limit(self, code: int, subject: str) -> bool:
        with self._lock:
            now_s = time.monotonic()
            end_s, count = self._windows.get((code, subject), (now_s, 0))
            if now_s >= end_s:
                end_s, count = now_s + WINDOW_S, 0
            self._windows[code, subject] = end_s, count + 1
            return count < REPORTS_MAX

    def _emit(self, request: Request, event: Callable[..., Event]) -> None:
        """Emit an event once its client has been identified. The client waits only briefly for that."""
        if declared := Declaration.of(_software_name(request)).application:
            self._hub.emit(event(application=declared, instance=""))
            return
        name = fallback_name(_software_name(request))
        socket = None if request.client is None else ClientSocket.between(request.client, request.scope["server"])
        is_remote = socket is not None and not socket.is_local
        fallback = ClientIdentity(f"{name}@{socket.host}", str(socket.host)) if socket and is_remote else ClientIdentity(name)
        emitted = threading.Event()

        def emit(process: FoundProcess | Miss) -> None:
            self._hub.emit(event(**(fallback if isinstance(process, Miss) else process.identity).source._asdict()))
            emitted.set()

        if socket is None or is_remote or self._names_dir is None:
            emit(Miss.NOT_FOUND)
        else:
            PROCESS_FINDER.find(socket, self._names_dir, emit)
            emitted.wait(HOLD_S)


def _is_own(request: Request) -> bool:
    name = _software_name(request)
    return is_built_in(name) and not Declaration.of(name).application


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
