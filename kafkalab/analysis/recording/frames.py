"""Encodes and decodes a recording's telemetry frames as MessagePack. Decoding checks each value against its field's type and skips invalid
values.
"""

import logging
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from contextlib import suppress
from functools import cache, lru_cache
from types import GenericAlias
from typing import Annotated, Any, Final, NamedTuple

import msgspec
from msgspec.msgpack import Decoder, Encoder, Ext

from kafkalab.analysis.recording.classes import EVENTS, KEYS, LEVELS_BY_KEY, Layouts, needs_rearranging, rearranged, type_of
from kafkalab.analysis.stored_texts import rebuilt_text
from kafkalab.common.texts import Translatable
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey

_log = logging.getLogger(__name__)

TIME_MAX_MS: Final = 32_000_000_000_000
"""The latest accepted timestamp, shortly before the year 3000. Windows cannot format dates beyond that year."""
MALFORMED: Final = (msgspec.DecodeError, ValueError, TypeError, OverflowError, RecursionError)
"""The exceptions that msgspec raises for data that it cannot decode or encode."""
REMEMBERED_TEXT_BYTES_MAX: Final = 4_096
_TEXT: Final = 1
"""The MessagePack extension type for a translatable string and its template."""
_StoredText = tuple[str, str, str, dict[str, str | bool | int | float] | None]
"""A translatable string, stored as (English text, template, disambiguation context, placeholder values)."""


class RecordedFrame(NamedTuple):
    """The telemetry collected in one poll of the :class:`TelemetryHub`."""

    events: Sequence[Event]
    levels: Mapping[LevelKey, Level | None]
    dropped: int  # The total number of events dropped from the telemetry hub's queue
    at_ms: float


class _StoredFrame(msgspec.Struct, array_like=True):
    at_ms: Annotated[float, msgspec.Meta(ge=0, le=TIME_MAX_MS)]
    dropped: int
    events: list[tuple[str, msgspec.Raw]]  # (class name, encoded event) pairs
    levels: list[tuple[str, msgspec.Raw]]  # telemetry keys and their values, grouped by the name of the key's class


def _plain(value: object) -> object:
    if isinstance(value, Translatable):
        values = None if value.values is None else dict(value.values)
        return Ext(_TEXT, _ENCODER.encode((str.__str__(value), value.template, value.meaning, values)))
    if isinstance(value, Mapping):
        return dict(value)
    raise TypeError(f"a {type(value).__name__} cannot be recorded")


def _decode_text(code: int, data: memoryview) -> str:
    # Application summaries repeat the same few texts in every frame.
    return _remembered_text(bytes(data)) if len(data) <= REMEMBERED_TEXT_BYTES_MAX else _build_text(data)


def _build_text(data: bytes | memoryview) -> str:
    return rebuilt_text(*msgspec.convert(_PLAIN.decode(data), _StoredText))


_remembered_text: Final = lru_cache(maxsize=2_048)(_build_text)
_ENCODER: Final = Encoder(enc_hook=_plain)
_PLAIN: Final = Decoder(ext_hook=_decode_text)
_FRAME: Final = Decoder(_StoredFrame)
_FRAMES: Final = Decoder(list[_StoredFrame])


def encode_frame(frame: RecordedFrame) -> bytes:
    """Encode a frame, omitting items that MessagePack cannot represent, such as integers over 64 bits."""
    try:
        return _encode(frame)
    except MALFORMED:
        events = [event for event in frame.events if _is_storable(event)]
        return _encode(frame._replace(events=events, levels=dict(filter(_is_storable, frame.levels.items()))))


def _encode(frame: RecordedFrame) -> bytes:
    by_class: defaultdict[type, list[object]] = defaultdict(list)
    for item in frame.levels.items():
        by_class[type(item[0])].append(item)
    events = [(type(event).__name__, event) for event in frame.events]
    return _ENCODER.encode((frame.at_ms, frame.dropped, events, [(kind.__name__, items) for kind, items in by_class.items()]))


def _is_storable(value: object) -> bool:
    try:
        _ENCODER.encode(value)
    except MALFORMED as e:
        _log.debug("not recorded: %a: %s", value, e)
        return False
    return True


def join_frames(encoded: Sequence[bytes]) -> bytes:
    """Join encoded frames into one MessagePack array."""
    return _ENCODER.encode([msgspec.Raw(frame) for frame in encoded])


def decode_frames(
    data: bytes, layouts: Layouts | None, after_ms: float, until_ms: float, *, with_levels: bool = True
) -> Iterator[RecordedFrame]:
    """Decode an array of frames, skipping frames outside the given time range.

    :param layouts: the field layouts used by the KafkaLab version that wrote the frames, or None to use the current layouts.
    """
    try:
        frames = _FRAMES.decode(data)
    except MALFORMED:
        return
    for stored in frames:
        if after_ms < stored.at_ms <= until_ms:
            yield _decode(stored, stored.levels if with_levels else (), layouts)


def edit_frames(data: bytes, names: Set[str], edit: Callable[[RecordedFrame], RecordedFrame]) -> bytes:
    """Edit the frames that have an event or a key of the named classes. The frames must use the current layouts.

    ``edit`` gets only the gauges of those keys. The others make up most of a recording, and are copied without being decoded.
    """
    try:
        frames = _FRAMES.decode(data)
    except MALFORMED:
        return join_frames(())
    for stored in frames:
        named = [(name, raw) for name, raw in stored.levels if name in names]
        if named or any(name in names for name, _ in stored.events):
            edited = _FRAME.decode(encode_frame(edit(_decode(stored, named, None))))
            replacements = dict(edited.levels)
            stored.events = edited.events
            stored.levels = [
                (name, replacements.get(name, raw)) for name, raw in stored.levels if name in replacements or name not in names
            ]
    return _ENCODER.encode(frames)


def _decode(stored: _StoredFrame, stored_levels: Sequence[tuple[str, msgspec.Raw]], layouts: Layouts | None) -> RecordedFrame:
    events = [
        event
        for name, raw in stored.events
        if name in EVENTS
        for event in _convert_items([_parse(raw)], EVENTS[name], layouts)
        if 0 <= event.at_ms <= TIME_MAX_MS
    ]
    levels: dict[LevelKey, Level | None] = {}
    for name, raw in stored_levels:
        if name in LEVELS_BY_KEY:
            # A key's ``kind`` must match its class, because other code uses ``kind`` to determine the type of the value.
            kind = KEYS[name]._field_defaults["kind"]
            levels.update([item for item in _items(name, raw, layouts) if item[0].kind == kind])
    return RecordedFrame(events, levels, stored.dropped, stored.at_ms)


def _items(name: str, raw: msgspec.Raw, layouts: Layouts | None) -> list[Any]:
    """Decode the telemetry (key, value) pairs whose keys belong to the named class."""
    kind, decoder = _item_type(name)
    if layouts is not None and not needs_rearranging(kind, layouts):
        layouts = None
    if layouts is None:
        # Try direct decoding first. It is twice as fast as the fallback, but cannot handle translatable strings.
        with suppress(*MALFORMED):
            return decoder.decode(raw)
    return _convert_items(_parse(raw), kind, layouts)


@cache
def _item_type(name: str) -> tuple[Any, Decoder[list[Any]]]:
    kind = GenericAlias(tuple, (KEYS[name], LEVELS_BY_KEY[name] | None))
    return kind, Decoder(GenericAlias(list, kind))


def _parse(raw: msgspec.Raw) -> Any:
    try:
        return _PLAIN.decode(raw)
    except MALFORMED:
        return None


def _convert_items(stored: Any, kind: Any, layouts: Layouts | None) -> list[Any]:
    """Convert a list of plain data to objects, skipping items that do not match the type."""
    if not isinstance(stored, list):
        return []
    try:
        items = stored if layouts is None else [rearranged(item, type_of(kind), layouts) for item in stored]
        built: list[Any] = msgspec.convert(items, list[kind])
    except MALFORMED as e:
        if len(stored) > 1:
            return [converted for item in stored for converted in _convert_items([item], kind, layouts)]
        _log.debug("skipped in a recording: %s: %s", kind, e)
        return []
    return built
