"""Calls the REST API of a lab's schema registry."""

import json
from typing import Any

from kafkalab import Lab
from tests.support.http_calls import send


def record(name: str = "Order", **fields: str) -> dict[str, Any]:
    """Build a request body with an Avro record whose fields have no defaults."""
    listed = [{"name": field, "type": kind} for field, kind in fields.items()]
    return {"schema": json.dumps({"type": "record", "name": name, "fields": listed})}


class RegistryCalls:
    """Sends requests that are written as ``METHOD PATH``."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def ok(self, request: str, body: object = None, **headers: str) -> Any:
        """Return the body of a request that must succeed."""
        reply = send(self.lab.schema_registry_url, *request.split(" "), body, **headers)
        assert reply.status == 200, reply
        return reply.body

    def error(self, request: str, body: object = None, *, says: str = "", **headers: str) -> int:
        """Return the error code of a request that must fail."""
        reply = send(self.lab.schema_registry_url, *request.split(" "), body, **headers)
        assert reply.status != 200 and str(reply.body["error_code"]).startswith(str(reply.status)), reply
        assert says in reply.body["message"]
        return reply.body["error_code"]

    def register(self, subject: str, body: object) -> int:
        return self.ok(f"POST /subjects/{subject}/versions", body)["id"]

    def purge(self, subject: str) -> None:
        self.ok(f"DELETE /subjects/{subject}")
        self.ok(f"DELETE /subjects/{subject}?permanent=true")
