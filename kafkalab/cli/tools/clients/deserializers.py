"""Equivalents of Kafka's standard deserializers, looked up by Java class name. Each returns the text that Java would print."""

import struct
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Final

from kafkalab.cli.tools.clients.options import simple_name
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.java import show
from kafkalab.common.texts import counted

Deserialize = Callable[[bytes], str]

_EXCEPTION: Final = "org.apache.kafka.common.errors.SerializationException"
_LAYOUTS: Final = {"Boolean": ">?", "Short": ">h", "Integer": ">i", "Long": ">q", "Float": ">f", "Double": ">d"}
KINDS: Final = ("String", *_LAYOUTS, "UUID", "Bytes")


def find_deserializer(java_class: str, encoding: str = "UTF-8") -> Deserialize | None:
    """Find the built-in equivalent of a Java ``…Deserializer`` class, or of a ``…Decoder`` class used by the dump-log tool. Return None if
    the class can only run in a JVM.
    """
    name = simple_name(java_class)
    kind = name.removesuffix("Deserializer").removesuffix("Decoder")
    if kind in _LAYOUTS:
        return partial(_number, name, struct.Struct(_LAYOUTS[kind]))
    if kind in ("String", "UUID"):
        try:
            "a".encode(encoding)
        except LookupError:
            raise ToolError(f"Unsupported encoding {encoding}", exception=_EXCEPTION) from None
        return lambda data: data.decode(encoding, "replace")
    # Print escaped bytes. For a byte array, Java would print only the object's address.
    return _escaped if kind in ("Bytes", "ByteArray", "ByteBuffer", "Default") else None


def _number(name: str, layout: struct.Struct, data: bytes) -> str:
    if len(data) != layout.size:
        hint = f"The data has {counted(len(data), 'byte')}, so another serializer wrote it. It begins with: {_escaped(data[:20])}"
        raise ToolError(f"Size of data received by {name} is not {layout.size}", exception=_EXCEPTION, hint=hint)
    (value,) = layout.unpack(data)
    if layout.format == ">f":
        # Find the shortest decimal that encodes to the same 32-bit float.
        for digits in range(2, 10):
            with suppress(OverflowError):
                if layout.pack(short := float(f"{value:.{digits}g}")) == data:
                    return show(short)
    return show(value)


def _escaped(data: bytes) -> str:
    return "".join(chr(byte) if 0x20 <= byte < 0x7F and byte != ord("\\") else f"\\x{byte:02X}" for byte in data)
