"""Compiles message layouts into reader (decoder) and writer (encoder) functions, one per message and version.

The generated readers check that each length field fits within the remaining bytes before they allocate memory. By contrast, the kio library
trusts an array's declared length, so an invalid length can crash the process.
"""

import struct
from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from itertools import groupby
from types import CodeType
from typing import Any, Final

from kafkalab.engine.protocol.layout import FIXED_SIZE, FieldLayout, Layout, default_object
from kafkalab.engine.protocol.primitives import UVARINTS, DecodeError, bad_length, read_uvarint, skip_tags, uuid_of, uvarint
from kafkalab.engine.protocol.reused import ReusedArray

Reader = Callable[[bytes, int], tuple[Any, int]]
"""A function that decodes a message. It takes the bytes and a start position, and returns the message and its end position."""
Writer = Callable[[list[Any], Any], None]
"""A function that encodes a message by appending chunks of bytes to a list."""

ARRAY_STRUCTS: Final = 16
"""Numeric arrays shorter than this length use a precompiled ``struct.Struct``. The limit covers typical lists of replicas, ISR members and
partitions.
"""


@cache
def _array_structs(letter: str) -> tuple[struct.Struct, ...]:
    return tuple(struct.Struct(f">{n}{letter}") for n in range(ARRAY_STRUCTS))


class _Source:
    """The source lines of a generated function, and the objects that it refers to by name."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self.names: dict[str, Any] = {}

    def add(self, depth: int, *lines: str) -> None:
        self.lines.extend("    " * depth + line for line in lines)

    def bind(self, stem: str, value: Any) -> str:
        name = f"{stem}_{len(self.names)}"
        self.names[name] = value
        return name

    def bind_later(self, stem: str, make: Callable[[], Callable[..., Any]]) -> str:
        """Make a helper function available to the generated code, and return its name. The helper is not compiled until its first call,
        because many nested messages are never used.
        """

        def first_call(*arguments: Any) -> Any:
            function = self.names[name] = make()
            return function(*arguments)

        name = self.bind(stem, first_call)
        return name

    def compile(self, function: str) -> Any:
        # exec() is safe here. The source is generated only from message layouts, never from received data.
        exec(_code_of("\n".join(self.lines)), self.names)
        return self.names[function]


@cache
def _code_of(source: str) -> CodeType:
    """Compile generated source code and cache the result. A quarter of the functions generated at startup are duplicates, because the same
    structures appear in different messages and versions.
    """
    return compile(source, "<string>", "exec")


def _runs(declared: Sequence[FieldLayout]) -> Iterator[tuple[str, list[FieldLayout]]]:
    """Group adjacent fixed-size fields so that each group can be packed or unpacked in a single ``struct`` call. Other fields are yielded
    with an empty format string.
    """
    for is_fixed, group in groupby(declared, key=lambda field: field.fixed is not None):
        run = list(group)
        yield ">" + "".join(field.fixed or "" for field in run) if is_fixed else "", run


# --- readers -------------------------------------------------------------------------------------


def _read_uvarint(target: str) -> tuple[str, ...]:
    return f"{target} = data[pos]", "pos += 1", f"if {target} >= 128: {target}, pos = read_uvarint(data, pos - 1)"


def _read_length(source: _Source, depth: int, field: FieldLayout, *, flexible: bool, array: bool, nullable: bool) -> None:
    """Emit code that reads a length into ``n`` (-1 for null) and checks it against the remaining bytes."""
    if flexible:
        source.add(depth, "n = data[pos] - 1", "pos += 1", "if n >= 127: n, pos = read_uvarint(data, pos - 1); n -= 1")
    elif array or field.kafka_type in ("bytes", "records"):
        source.add(depth, "n, = INT32(data, pos)", "pos += 4")
    else:
        source.add(depth, "n, = INT16(data, pos)", "pos += 2")
    low = -1 if nullable else 0
    source.add(depth, f"if n > size - pos or n < {low}: raise bad_length({field.name!r}, n)")


def _read_value(source: _Source, depth: int, field: FieldLayout, target: str, *, flexible: bool, element: bool = False) -> None:
    """Emit code to read a single value. Groups of fixed-size fields are handled separately."""
    kind = field.kafka_type
    if kind == "entity":
        assert field.message is not None
        reader = source.bind_later("read", partial(compile_reader, field.message))
        if field.nullable and not element and not field.is_array:
            # A null nested message is marked by the byte -1 (255 unsigned). Inside a tagged field, the marker is 0.
            null = "marker == 255" if field.tag is None else "marker != 1"
            source.add(depth, "marker = data[pos]", "pos += 1", f"if {null}: {target} = None", "else:")
            depth += 1
        source.add(depth, f"{target}, pos = {reader}(data, pos)")
    elif kind == "uuid":
        source.add(depth, "raw = data[pos:pos + 16]", "if len(raw) != 16: raise bad_length('uuid', len(raw))", "pos += 16")
        source.add(depth, f"{target} = uuid_of(raw)" if field.keeps_zero_id else f"{target} = None if raw == ZERO else uuid_of(raw)")
    elif kind in FIXED_SIZE:
        letter = FIXED_SIZE[kind]
        unpack = source.bind("unpack", struct.Struct(f">{letter}").unpack_from)
        source.add(depth, f"{target}, = {unpack}(data, pos)", f"pos += {struct.calcsize(letter)}")
    else:
        nullable = not element and (field.nullable or kind == "records" or field.tag is not None)
        _read_length(source, depth, field, flexible=flexible, array=False, nullable=nullable)
        if nullable:
            source.add(depth, f"if n < 0: {target} = None", "else:")
            depth += 1
        whole = "memoryview(data)" if field.is_view else "data"
        value = "data[pos:pos + n].decode()" if kind == "string" else f"{whole}[pos:pos + n]"
        source.add(depth, f"{target} = {value}", "pos += n")


def _read_field(source: _Source, depth: int, field: FieldLayout, target: str, *, flexible: bool) -> None:
    if not field.is_array:
        _read_value(source, depth, field, target, flexible=flexible)
        return
    _read_length(source, depth, field, flexible=flexible, array=True, nullable=field.nullable)
    source.add(depth, f"if n <= 0: {target} = None if n else ()")
    if field.kafka_type == "entity":
        # Fast path for single-element arrays, because most requests contain one topic and one partition. Setting up a loop would cost more
        # than decoding the element.
        source.add(depth, "elif n == 1:")
        _read_value(source, depth + 1, field, "item", flexible=flexible, element=True)
        source.add(depth + 1, f"{target} = (item,)")
    source.add(depth, "else:")
    letter = FIXED_SIZE.get(field.kafka_type)
    if letter is not None:
        unpack = source.bind("unpack", tuple(form.unpack_from for form in _array_structs(letter)))
        source.add(depth + 1, f"{target} = {unpack}[n](data, pos) if n < {ARRAY_STRUCTS} else unpack_from(f'>{{n}}{letter}', data, pos)")
        source.add(depth + 1, f"pos += n * {struct.calcsize(letter)}")
        return
    source.add(depth + 1, "items = []", "for _ in range(n):")
    _read_value(source, depth + 2, field, "item", flexible=flexible, element=True)
    source.add(depth + 2, "items.append(item)")
    source.add(depth + 1, f"{target} = tuple(items)")


def read_with(reader: Reader, data: bytes, pos: int = 0) -> tuple[Any, int]:
    """Decode a message. Return the message and the position of the next byte.

    :raises DecodeError: if the bytes are not a valid message.
    """
    try:
        return reader(data, pos)
    except (struct.error, IndexError) as e:
        raise DecodeError("the message ends before its last field") from e
    except UnicodeDecodeError as e:
        raise DecodeError("a string is not UTF-8") from e


@cache
def compile_reader(layout: Layout) -> Reader:
    """Compile a function that decodes a message. Call it through :func:`read_with`, which converts any exception to DecodeError."""
    source = _Source()
    source.names.update(
        INT16=struct.Struct(">h").unpack_from,
        INT32=struct.Struct(">i").unpack_from,
        unpack_from=struct.unpack_from,
        read_uvarint=read_uvarint,
        bad_length=bad_length,
        skip_tags=skip_tags,
        uuid_of=uuid_of,
        ZERO=bytes(16),
        DecodeError=DecodeError,
    )
    source.add(0, "def read(data, pos):", "    size = len(data)")
    make = source.bind("make", layout.make)
    # Record classes are immutable, so their fields are decoded into local variables and then passed to the constructor.
    into = "f_" if layout.is_record else "message."
    if not layout.is_record:
        source.add(1, f"message = {make}()")
    regular = [member for member in layout.fields if member.tag is None]
    tagged = [member for member in layout.fields if member.tag is not None]
    for letters, run in _runs(regular):
        if letters:
            unpack = source.bind("unpack", struct.Struct(letters).unpack_from)
            source.add(1, f"{''.join(f'{into}{member.name}, ' for member in run)}= {unpack}(data, pos)")
            source.add(1, f"pos += {struct.calcsize(letters)}")
            continue
        for field in run:
            _read_field(source, 1, field, into + field.name, flexible=layout.is_flexible)
    assert layout.is_flexible or not tagged, f"{layout.name} has a tagged field in a version that is not flexible"
    for field in tagged:
        source.add(1, f"{into}{field.name} = {source.bind('default', default_object(field))}")
    if layout.is_flexible:
        # Fast path for a message without tagged fields, which is the common case.
        source.add(1, "if data[pos] == 0: pos += 1", "else:")
        if not tagged:
            source.add(2, "pos = skip_tags(data, pos)")
        else:
            source.add(2, *_read_uvarint("count"), "last = -1", "for _ in range(count):")
            source.add(3, *_read_uvarint("tag"), "if tag <= last: raise DecodeError(f'tag {tag} follows tag {last}')")
            source.add(3, "last = tag", *_read_uvarint("length"), "end = pos + length")
            source.add(3, "if end > size: raise bad_length(f'tag {tag}', length)")
            for index, field in enumerate(tagged):
                source.add(3, f"{'el' if index else ''}if tag == {field.tag}:")
                _read_field(source, 4, field, into + field.name, flexible=True)
                source.add(4, "if pos != end: raise bad_length(f'tag {tag}', length)")
            source.add(3, "pos = end")
    if layout.is_record:
        source.add(1, f"return {make}({', '.join(f'{member.name}=f_{member.name}' for member in layout.fields)}), pos")
    else:
        source.add(1, "return message, pos")
    reader: Reader = source.compile("read")
    return reader


# --- writers -------------------------------------------------------------------------------------


def _write_value(source: _Source, depth: int, field: FieldLayout, value: str, *, flexible: bool, element: bool = False) -> None:
    kind = field.kafka_type
    if kind == "entity":
        assert field.message is not None
        writer = source.bind_later("write", partial(compile_writer, field.message))
        if field.nullable and not element and not field.is_array:
            null = "NULL_ENTITY" if field.tag is None else "ZERO_LENGTH"
            source.add(
                depth, f"if {value} is None: out.append({null})", "else:", "    out.append(AN_ENTITY)", f"    {writer}(out, {value})"
            )
        else:
            source.add(depth, f"{writer}(out, {value})")
    elif kind == "uuid":
        raw = f"{value}.int.to_bytes(16)"
        source.add(depth, f"out.append({raw})" if field.keeps_zero_id else f"out.append(ZERO if {value} is None else {raw})")
    elif kind in FIXED_SIZE:
        pack = source.bind("pack", struct.Struct(f">{FIXED_SIZE[kind]}").pack)
        source.add(depth, f"out.append({pack}({value}))")
    else:
        null = "out.append(ZERO_LENGTH)" if flexible else "out.append(NULL16)" if kind == "string" else "out.append(NULL32)"
        if element or (not field.nullable and kind != "records"):
            source.add(depth, "if True:")
        else:
            source.add(depth, f"if {value} is None: {null}", "else:")
        depth += 1
        raw = f"{value}.encode()" if kind == "string" else value
        source.add(depth, f"raw = {raw}", "n = len(raw)")
        if flexible:
            source.add(depth, "out.append(UVARINTS[n + 1] if n < 16000 else uvarint(n + 1))")
        else:
            source.add(depth, f"out.append({'INT16' if kind == 'string' else 'INT32'}(n))")
        source.add(depth, "out.append(raw)")


def _write_field(source: _Source, depth: int, field: FieldLayout, value: str, *, flexible: bool) -> None:
    if not field.is_array:
        _write_value(source, depth, field, value, flexible=flexible)
        return
    null = "out.append(ZERO_LENGTH)" if flexible else "out.append(NULL32)"
    empty = uvarint(1) if flexible else bytes(4)
    source.add(depth, f"if {value} is None: {null}", f"elif not (n := len({value})): out.append({empty!r})", "else:")
    source.add(depth + 1, "out.append(UVARINTS[n + 1] if n < 16000 else uvarint(n + 1))" if flexible else "out.append(INT32(n))")
    letter = FIXED_SIZE.get(field.kafka_type)
    if letter is not None:
        pack = source.bind("pack", tuple(form.pack for form in _array_structs(letter)))
        source.add(depth + 1, f"out.append({pack}[n](*{value}) if n < {ARRAY_STRUCTS} else pack(f'>{{n}}{letter}', *{value}))")
        return
    if field.message is not None:
        writer = source.bind_later("write", partial(compile_writer, field.message))
        source.add(depth + 1, f"if type({value}) is ReusedArray: out.append(encode_once({writer}, {value}))", "else:")
        depth += 1
    source.add(depth + 1, f"for item in {value}:")
    _write_value(source, depth + 2, field, "item", flexible=flexible, element=True)


def _value_of(source: _Source, layout: Layout, field: FieldLayout) -> str:
    """Generate a Python expression that evaluates to the field's value."""
    if layout.is_record:
        return f"body.{field.name}"
    default = source.bind("default", field.default) if isinstance(field.default, dict) else repr(field.default)
    got = f"body.get({field.name!r}, {default})"
    if field.kafka_type == "datetime_i64" and field.nullable:
        return f"(-1 if (time := {got}) is None else time)"
    return got


@cache
def compile_writer(layout: Layout) -> Writer:
    """Compile a function that encodes a message. The function raises ``struct.error`` if a number or length is out of range."""
    flexible = layout.is_flexible
    source = _Source()
    source.names.update(
        INT16=struct.Struct(">h").pack,
        INT32=struct.Struct(">i").pack,
        pack=struct.pack,
        uvarint=uvarint,
        UVARINTS=UVARINTS,
        ZERO=bytes(16),
        ZERO_LENGTH=b"\x00",
        NULL16=b"\xff\xff",
        NULL32=b"\xff\xff\xff\xff",
        NULL_ENTITY=b"\xff",
        AN_ENTITY=b"\x01",
        write_tag=_write_tag,
        ReusedArray=ReusedArray,
        encode_once=_encode_once,
    )
    source.add(0, "def write(out, body):", "    pass")
    regular = [member for member in layout.fields if member.tag is None]
    tagged = sorted((member for member in layout.fields if member.tag is not None), key=lambda member: member.tag or 0)
    has_end = not flexible or bool(tagged)
    for letters, run in _runs(regular):
        if letters:
            if not has_end and run[-1] is regular[-1]:
                # There are no tagged fields, so their count is a single zero byte. Write it by adding a pad byte to the struct format.
                letters += "x"
                has_end = True
            pack = source.bind("pack", struct.Struct(letters).pack)
            source.add(1, f"out.append({pack}({', '.join(_value_of(source, layout, member) for member in run)}))")
            continue
        for field in run:
            source.add(1, f"value = {_value_of(source, layout, field)}")
            _write_field(source, 1, field, "value", flexible=flexible)
    if not has_end:
        source.add(1, "out.append(ZERO_LENGTH)")
    elif flexible and tagged:
        source.add(1, "tags = []")
        for field in tagged:
            default = source.bind("default", field.default)
            inner = _Source()
            inner.names.update(source.names)
            inner.add(0, "def write(out, value):")
            _write_field(inner, 1, field, "value", flexible=True)
            writer = source.bind_later("write", partial(inner.compile, "write"))
            source.add(1, f"value = {_value_of(source, layout, field)}")
            if not field.is_array:
                given = f"value is not {default} and value != {default}"
            elif field.default is None:
                given = "value is not None"
            else:
                # Test for emptiness instead of comparing with the default, because the value may be either a tuple or a list.
                given = "value is None or value" if field.nullable else "value"
            source.add(1, f"if {given}: write_tag(tags, {uvarint(field.tag or 0)!r}, {writer}, value)")
        source.add(1, "if tags:", "    out.append(UVARINTS[len(tags)])", "    out.extend(tags)", "else: out.append(ZERO_LENGTH)")
    writer_function: Writer = source.compile("write")
    return writer_function


def write_with(writer: Writer, message: Any) -> bytes:
    """Encode a message as a single bytes object."""
    out: list[Any] = []
    writer(out, message)
    return b"".join(out)


def _encode_once(write: Writer, items: ReusedArray[Any]) -> bytes:
    def encode() -> bytes:
        out: list[Any] = []
        for item in items:
            write(out, item)
        return b"".join(out)

    return items.derived(write, encode)


def _write_tag(tags: list[bytes], tag: bytes, write: Writer, value: Any) -> None:
    raw = write_with(write, value)
    tags.append(tag + uvarint(len(raw)) + raw)
