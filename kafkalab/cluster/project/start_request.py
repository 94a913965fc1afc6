"""The message with which ``kafkalab up`` asks an open window to start a project's services."""

import json
from pathlib import Path

import msgspec

from kafkalab.cluster.project.procfile import ProjectStart, read_procfile


class _Request(msgspec.Struct):
    path: str
    """The window reads the commands itself."""
    names: tuple[str, ...]
    notices: tuple[str, ...]
    ports: dict[int, int]


def encode_request(start: ProjectStart) -> bytes:
    """Return the request, on one line."""
    request = _Request(str(start.procfile.path), start.names or (), start.notices, dict(start.ports))
    # Unlike msgspec, json can encode a path that is not valid UTF-8.
    return json.dumps(msgspec.structs.asdict(request)).encode()


def decode_request(data: bytes) -> ProjectStart:
    """Return what a request asks for.

    :raises ValueError: if it is malformed.
    :raises ProcfileError: if the Procfile has become invalid.
    """
    request = msgspec.convert(json.loads(data), _Request, str_keys=True)
    return ProjectStart(read_procfile(Path(request.path)), request.names, notices=request.notices, ports=request.ports)
