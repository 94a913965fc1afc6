"""The two requests that the host sends to its own workers, which listen on loopback. No proxy is asked and no redirect followed."""

from __future__ import annotations

import http.client
import json
from collections.abc import Mapping
from contextlib import closing
from http import HTTPStatus
from typing import Final
from urllib.parse import quote

from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.texts import translatable

HEALTH_TIMEOUT_S: Final = 2.0
ANSWER_BYTES_MAX: Final = 1 << 20


def is_healthy(url: str) -> bool:
    """Whether the worker has joined its group and takes requests."""
    try:
        status, answer = _ask(url, "GET", "/health", None, HEALTH_TIMEOUT_S)
    except HostError:
        return False
    return status == HTTPStatus.OK and answer.get("status") == "healthy"


def put_connector(url: str, name: str, config: Mapping[str, str], timeout: float) -> bool:
    """Create a connector or replace its settings. False while the workers rebalance.

    :raises HostError: with the worker's reason.
    """
    status, answer = _ask(url, "PUT", f"/connectors/{quote(name, safe='')}/config", config, timeout)
    if status not in (HTTPStatus.OK, HTTPStatus.CREATED, HTTPStatus.CONFLICT):
        text = translatable("The worker has refused the connector {name}: {reason}")
        raise HostError(text.format(name=name, reason=str(answer.get("message", status))))
    return status != HTTPStatus.CONFLICT


def _ask(url: str, method: str, path: str, body: object, timeout: float) -> tuple[int, dict[str, object]]:
    try:
        with closing(http.client.HTTPConnection(url.removeprefix("http://"), timeout=timeout)) as connection:
            connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": "application/json"})
            with connection.getresponse() as response:
                return response.status, dict(json.loads(response.read(ANSWER_BYTES_MAX)))
    except (OSError, ValueError, TypeError, http.client.HTTPException) as e:
        raise HostError(translatable("The worker at {url} does not answer: {reason}").format(url=url, reason=e)) from e
