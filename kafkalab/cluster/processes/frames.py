"""Frames the messages between parent and child processes. Each frame is a length prefix followed by the pickled message kind and value.

Unpickling can run arbitrary code. That is acceptable here, because both ends are KafkaLab processes and the pipes are private.
"""

import copyreg
import io
import pickle
import struct
from dataclasses import dataclass
from types import MappingProxyType
from typing import IO, Any, Final

from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.server.node_spec import NodeFailed

SHARED_ERRORS: Final = (HostError, ConfigError, NodeFailed)
"""The exception classes that both the parent and the child process can import."""
_SIZE: Final = struct.Struct(">I")


@dataclass(frozen=True, slots=True)
class RemoteCall:
    """A request for the child process to call a method with the given arguments."""

    number: int
    name: str
    args: tuple[Any, ...]
    named: dict[str, Any]


@dataclass(frozen=True, slots=True)
class RemoteAnswer:
    """The return value of a :class:`RemoteCall`, or the exception that it raised."""

    number: int
    result: Any = None
    error: RemoteError | None = None


@dataclass(frozen=True, slots=True)
class RemoteError:
    """A serializable form of an exception. Plain pickling would not work, because it passes only the message to the exception's
    constructor.
    """

    kind: type[Exception]
    args: tuple[Any, ...]
    attributes: dict[str, Any]

    @classmethod
    def of(cls, error: Exception) -> RemoteError:
        """Wrap an exception for sending to the other process. If that process may be unable to import the exception's class, RuntimeError
        is used instead.
        """
        if isinstance(error, SHARED_ERRORS) or type(error).__module__ == "builtins":
            return cls(type(error), error.args, vars(error))
        return cls(RuntimeError, (f"{type(error).__name__}: {error}",), {})

    def restore(self) -> Exception:
        """Rebuild the original exception."""
        error = self.kind.__new__(self.kind, *self.args)
        error.args = self.args
        vars(error).update(self.attributes)
        return error


def _read_only(values: dict[Any, Any]) -> MappingProxyType[Any, Any]:
    return MappingProxyType(values)


def _reduce_read_only(mapping: MappingProxyType[Any, Any]) -> tuple[Any, ...]:
    return _read_only, (dict(mapping),)


_DISPATCH_TABLE: Final = {**copyreg.dispatch_table, MappingProxyType: _reduce_read_only}
"""Adds pickle support for ``MappingProxyType``. Pickle cannot handle this type by default, because it cannot look up the type by name."""


def encode_frame(kind: str, value: Any) -> bytes:
    """Encode a message as a frame to write to the pipe."""
    body = io.BytesIO()
    pickler = pickle.Pickler(body, pickle.HIGHEST_PROTOCOL)
    pickler.dispatch_table = _DISPATCH_TABLE
    pickler.dump((kind, value))
    return _SIZE.pack(body.tell()) + body.getbuffer()


def read_frame(stream: IO[bytes]) -> tuple[str, Any] | None:
    """Read the next message. Return None at EOF, including when the writer was killed in the middle of a frame."""
    head = stream.read(_SIZE.size)
    if len(head) < _SIZE.size:
        return None
    (size,) = _SIZE.unpack(head)
    body = stream.read(size)
    if len(body) < size:
        return None
    kind, value = pickle.loads(body)
    return kind, value
