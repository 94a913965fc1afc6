"""Messages between a process and its child process: a kind and a value, pickled, after their length in bytes.

Unpickling runs code that the message names. Both ends are this program and nothing else has their pipes, so each trusts
the other.
"""

from __future__ import annotations

import copyreg
import io
import pickle
import struct
from dataclasses import dataclass
from types import MappingProxyType
from typing import IO, Any, Final

from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.server.node_spec import NodeFailed

SHARED_ERRORS: Final = (HostError, ConfigError, NodeFailed)
"""Errors that both processes can import."""
_SIZE: Final = struct.Struct(">I")


@dataclass(frozen=True, slots=True)
class RemoteCall:
    """A method that the child process is to call, with its arguments."""

    number: int
    name: str
    args: tuple[Any, ...]
    named: dict[str, Any]


@dataclass(frozen=True, slots=True)
class RemoteAnswer:
    """What a :class:`RemoteCall` returned, or the error that it raised."""

    number: int
    result: Any = None
    error: RemoteError | None = None


@dataclass(frozen=True, slots=True)
class RemoteError:
    """An exception as its parts: pickle would call its class with nothing but the message."""

    kind: type[Exception]
    args: tuple[Any, ...]
    attributes: dict[str, Any]

    @classmethod
    def of(cls, error: Exception) -> RemoteError:
        """The parts of an error; one whose class the other process may not have becomes a RuntimeError."""
        if isinstance(error, SHARED_ERRORS) or type(error).__module__ == "builtins":
            return cls(type(error), error.args, vars(error))
        return cls(RuntimeError, (f"{type(error).__name__}: {error}",), {})

    def restore(self) -> Exception:
        """The error, equal to the one that was raised."""
        error = self.kind.__new__(self.kind, *self.args)
        error.args = self.args
        vars(error).update(self.attributes)
        return error


def _read_only(values: dict[Any, Any]) -> MappingProxyType[Any, Any]:
    return MappingProxyType(values)


def _reduce_read_only(mapping: MappingProxyType[Any, Any]) -> tuple[Any, ...]:
    return _read_only, (dict(mapping),)


_DISPATCH_TABLE: Final = {**copyreg.dispatch_table, MappingProxyType: _reduce_read_only}
"""Pickle cannot write read-only mappings by itself: it does not find their type by its name."""


def encode_frame(kind: str, value: Any) -> bytes:
    """A message as it is written to the pipe."""
    body = io.BytesIO()
    pickler = pickle.Pickler(body, pickle.HIGHEST_PROTOCOL)
    pickler.dispatch_table = _DISPATCH_TABLE
    pickler.dump((kind, value))
    return _SIZE.pack(body.tell()) + body.getbuffer()


def read_frame(stream: IO[bytes]) -> tuple[str, Any] | None:
    """The next message; None at the end of the stream, also where the writer was killed amid a frame."""
    head = stream.read(_SIZE.size)
    if len(head) < _SIZE.size:
        return None
    (size,) = _SIZE.unpack(head)
    body = stream.read(size)
    if len(body) < size:
        return None
    kind, value = pickle.loads(body)
    return kind, value
