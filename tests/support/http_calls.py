"""Sends HTTP requests with arbitrary headers to servers that a test has started."""

import json
from contextlib import closing
from http.client import HTTPConnection
from typing import Any, NamedTuple

from kafkalab import Lab
from tests.support.waiting import WAIT_S


class Reply(NamedTuple):
    status: int
    body: Any


def send(url: str, method: str, path: str, body: object = None, **headers: str) -> Reply:
    """Send one request. The body is encoded as JSON unless it is bytes, and a JSON response is decoded."""
    content = body if body is None or isinstance(body, bytes) else json.dumps(body)
    with closing(HTTPConnection(url.removeprefix("http://"), timeout=2 * WAIT_S)) as connection:
        connection.request(method, path, content, {"Content-Type": "application/json", **headers})
        with connection.getresponse() as response:
            return Reply(response.status, json.load(response) if "json" in response.getheader("Content-Type", "") else response.read())


def call(lab: Lab, path: str, body: object = None, **headers: str) -> Reply:
    """Call a lab's control API with its token: POST if there is a body, otherwise GET."""
    headers.setdefault("Authorization", f"Bearer {lab.control_token}")
    return send(lab.control_url, "GET" if body is None else "POST", path, body, **headers)
