"""A fake schema registry on the loopback interface. It implements only the parts of the REST API that KafkaLab and Confluent's serializers
use.
"""

import base64
import json
import socket
import ssl
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any
from urllib.parse import parse_qs, unquote, urlsplit

import pytest

from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress
from kafkalab.records.formats.registry import registry_at


class FakeRegistry(ThreadingTCPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self.entries: list[dict[str, Any]] = []
        self.requests: list[str] = []
        self.credentials = ""
        self.tls: ssl.SSLContext | None = None
        self.names_subjects = True
        """Whether a lookup by id includes the subject, as in newer registries."""
        self.is_strict = False
        """Whether a lookup by id is rejected if the subject does not match."""
        self.fixed_answer: tuple[int, bytes] | None = None

    def get_request(self) -> tuple[socket.socket, Any]:
        connection, address = super().get_request()
        return (self.tls.wrap_socket(connection, server_side=True) if self.tls else connection), address

    def handle_error(self, request: Any, client_address: Any) -> None:
        # On Windows and macOS a client rejects a certificate after the handshake, by closing the connection.
        if self.tls is None:
            super().handle_error(request, client_address)

    def add(self, subject: str, schema: Any, language: str = "AVRO", references: dict[str, str] | None = None) -> int:
        """Add a schema and return its id. Ids start at 1 in each context. ``references`` maps names to subjects."""
        entry = {
            "id": 1 + sum(_context(entry["subject"]) == _context(subject) for entry in self.entries),
            "subject": subject,
            "version": 1 + sum(entry["subject"] == subject for entry in self.entries),
            "schema": schema if isinstance(schema, str) else json.dumps(schema),
            "references": [{"name": name, "subject": other, "version": 1} for name, other in (references or {}).items()],
        }
        self.entries.append(entry if language == "AVRO" else entry | {"schemaType": language})
        return entry["id"]

    def choice(self, subject: str = "", message: str = "") -> FormatChoice:
        return FormatChoice(
            FormatKind.REGISTRY if subject else FormatKind.AUTO, message=message, registry=RegistryAddress(self.url), subject=subject
        )

    def look_up(self, path: str) -> Any:
        newest_first = self.entries[::-1]
        match [unquote(part) for part in urlsplit(path).path.split("/")[1:]]:
            case ["subjects"]:
                return list({entry["subject"] for entry in self.entries})
            case ["schemas", "ids", schema_id]:
                found = self._by_id(schema_id, path)
                return found and {name: value for name, value in found.items() if name != "subject" or self.names_subjects}
            case ["schemas", "ids", schema_id, "subjects"]:
                return (found := self._by_id(schema_id, path)) and [found["subject"]]
            case ["subjects", subject]:
                return next((e for e in newest_first if e["subject"] == subject), None)
            case ["subjects", subject, "versions", version]:
                return next((e for e in newest_first if e["subject"] == subject and version in ("latest", str(e["version"]))), None)
        return None

    def _by_id(self, schema_id: str, path: str) -> Any:
        asked = parse_qs(urlsplit(path).query).get("subject", [""])[0]
        entries = [entry for entry in self.entries if str(entry["id"]) == schema_id]
        found = [entry for entry in entries if entry["subject"] in (asked, _context(entry["subject"]) + asked)]
        if not self.is_strict or asked == _context(asked):
            found += [entry for entry in entries if _context(entry["subject"]) == _context(asked)]
        return next(iter(found), None)


def _context(subject: str) -> str:
    return subject[: subject.index(":", 1) + 1] if subject.startswith(":.") else ""


class _Handler(BaseHTTPRequestHandler):
    server: FakeRegistry

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self.path)
        found = self.server.look_up(self.path)
        status, body = (404, b'{"error_code": 40401, "message": "not found"}') if found is None else (200, json.dumps(found).encode())
        if base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode() != self.server.credentials:
            status, body = 401, b"{}"
        status, body = self.server.fixed_answer or (status, body)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Location", "/elsewhere")
        self.end_headers()
        self.wfile.write(body)

    # Serializers look a schema up by POST.
    do_POST = do_GET

    def log_message(self, *arguments: Any) -> None:
        pass


@pytest.fixture
def registry() -> Iterator[FakeRegistry]:
    with FakeRegistry() as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()
    # The next registry may get the same port.
    registry_at.cache_clear()
