"""Finds the exception in a log entry that is one line, such as a JSON object."""

import json
import re
from collections import deque
from typing import Any, Final, NamedTuple

from kafkalab.analysis.output.frames import FRAME_LENGTH_MAX, Frame, own_location
from kafkalab.analysis.output.log_lines import reports_failure, starts_entry
from kafkalab.analysis.output.positions import is_about_other_offset, only_position, positions_in
from kafkalab.analysis.output.python_traces import is_lazy_import_note
from kafkalab.analysis.output.text_reader import read_text
from kafkalab.analysis.output.trace import MESSAGE_LENGTH_MAX, TYPE_LENGTH_MAX, Cause, shortened
from kafkalab.analysis.telemetry.evidence import CodeLocation, Language, PrintedException, RecordPosition

_OBJECTS_MAX: Final = 100
_STACKS_MAX: Final = 8
_HINTS: Final = ("\\n", "rror", "xception", '"err', '"exc_', '"thrown"')
# What is below these keys is a record that the program logs. It may be a dead letter, with another program's exception.
_CONTENT_KEYS: Final = frozenset({"value", "payload", "body", "headers"})
_ERROR_KEYS: Final = frozenset({"err", "error", "exception", "thrown", "throwable", "cause", "causedby"})
LEVEL_KEYS: Final = ("level", "levelname", "loglevel", "severity", "l")
TEXT_KEYS: Final = ("message", "msg", "event", "m", "renderedmessage")
_TYPE_KEYS: Final = ("errortype", "errorkind", "errorclass", "exceptiontype", "exceptionclass", "exctype")
_MESSAGE_KEYS: Final = ("errormessage", "exceptionmessage", "excvalue", "excmessage")
_FAILURE_LEVEL: Final = re.compile(r"warn|err|fatal|crit|severe|d?panic|[456]0$", re.IGNORECASE)
_TYPE: Final = re.compile(r"\*?[^\W\d][\w.$]*+")
_ERROR_NAME: Final = re.compile(r"Error|Exception|\.[A-Z]|^\*")
_TOPIC: Final = re.compile(r"[A-Za-z0-9._-]{1,249}")
_NUMBER: Final = re.compile(r"[0-9]{1,18}")
_STACK_FIELD: Final = re.compile(
    r"""\b(?:exception|exc_info|stack_?trace|stack|errorVerbose)=(?P<quote>["'])(?P<stack>(?:\\.|(?!(?P=quote))[^\\])*+)(?P=quote)?"""
)
_ESCAPE: Final = re.compile(r"\\(.)")
_ESCAPED: Final = {"n": "\n", "t": "\t", "r": ""}
_SURROGATE: Final = re.compile(r"[\ud800-\udfff]")
_KEY_PUNCTUATION: Final = str.maketrans("", "", "._-@")


class _Object(NamedTuple):
    """An object in a log entry. Keys are in lower case, without punctuation."""

    key: str
    fields: dict[str, Any]

    def text(self, *keys: str) -> str:
        values = (self.fields.get(key) for key in keys)
        return next((str(value) for value in values if isinstance(value, str | int) and value != ""), "")


class _Error(NamedTuple):
    type: str
    message: str
    source: _Object


def plain_key(name: str) -> str:
    """A field's name in lower case, without punctuation."""
    return name.lower().translate(_KEY_PUNCTUATION)


def exception_in_entry(text: str) -> PrintedException | None:
    start = text.find('{"') if text.endswith("}") else -1
    if start < 0:
        start = 0 if text.startswith('{ "') else -1
    if start >= 0 and any(hint in text for hint in _HINTS):
        try:
            return _exception_in_json(json.loads(text[start:], strict=False), lead=text[:start])
        except ValueError, RecursionError:
            pass
    # Formats such as logfmt also escape the line breaks of a stack trace.
    field = _STACK_FIELD.search(text) if "\\n" in text and not text.startswith("{") else None
    if field is None:
        return None
    stack = _ESCAPE.sub(lambda escape: _ESCAPED.get(escape[1], escape[1]), field["stack"])
    other_fields = f"{text[: field.start()]} {text[field.end() :]}"
    log_line = shortened(other_fields, FRAME_LENGTH_MAX)
    return read_text(f"{log_line}\n{stack}") if reports_failure(log_line) else None


def _exception_in_json(entry: dict[str, Any], lead: str) -> PrintedException | None:
    objects = _objects(entry)
    top = objects[0]
    # After other text, an object may be a quoted record or response, whose stack trace is another program's.
    is_log_line = starts_entry(lead) or lead.startswith("error: ")
    if lead.strip() and not top.text(*LEVEL_KEYS) and not (is_log_line and reports_failure(lead)):
        return None
    errors = [error for error in map(_error_in, objects) if error]
    exception = _from_stacks(objects, errors)
    if exception is None and errors and not lead and _FAILURE_LEVEL.match(top.text(*LEVEL_KEYS)):
        exception = _from_fields(errors, top)
    if exception is None:
        return None
    message = shortened(lead + top.text(*TEXT_KEYS).partition("\n")[0], FRAME_LENGTH_MAX)
    positions = positions_in(message)
    if not is_about_other_offset(message):
        positions |= _positions_in_fields(objects)
    if exception.named_record:
        positions.add(exception.named_record)
    return exception._replace(named_record=only_position(positions))


def _objects(entry: dict[str, Any]) -> list[_Object]:
    """The entry and the objects in it, outermost first."""
    objects: list[_Object] = []
    waiting = deque([("", entry)])
    while waiting and len(objects) < _OBJECTS_MAX:
        key, raw = waiting.popleft()
        fields = {plain_key(name): value for name, value in raw.items()}
        fields = {name: _normalized(value) for name, value in fields.items() if name not in _CONTENT_KEYS}
        objects.append(_Object(key, fields))
        for name, value in fields.items():
            is_error_list = isinstance(value, list) and name in _ERROR_KEYS
            members = value if is_error_list else [value]
            waiting.extend((name, member) for member in members if isinstance(member, dict))
    return objects


def _normalized(value: object) -> object:
    # Some loggers give a stack trace as a list of lines.
    if isinstance(value, list) and value and all(isinstance(line, str) for line in value):
        value = "\n".join(line.removesuffix("\n") for line in value)
    # JSON can escape half of a surrogate pair, which no encoding accepts.
    return _SURROGATE.sub("\ufffd", value) if isinstance(value, str) else value


def _error_in(source: _Object) -> _Error | None:
    error_type = source.text(*_TYPE_KEYS)
    message = source.text(*_MESSAGE_KEYS)
    if source.key in _ERROR_KEYS:
        error_type = error_type or source.text("type", "name", "class", "classname", "kind")
        message = message or source.text("message")
    else:
        message = message or source.text("error", "err")
    return _Error(error_type, message, source) if _TYPE.fullmatch(error_type) and _ERROR_NAME.search(error_type) else None


def _from_stacks(objects: list[_Object], errors: list[_Error]) -> PrintedException | None:
    stacks = [(source, value) for source in objects for value in source.fields.values() if isinstance(value, str) and _may_be_stack(value)]
    best: PrintedException | None = None
    for source, stack in stacks[:_STACKS_MAX]:
        exception = _read_stack(stack, objects[0], errors)
        if exception is None:
            continue
        if best is not None and source.key == "cause":
            wrapper = Cause(best.type, best.message).as_wrapper_of(Cause(exception.type, exception.message)) or best.wrapper
            best = exception._replace(location=exception.location or best.location, wrapper=exception.wrapper or wrapper)
        elif best is None or (best.location is None and exception.location is not None):
            best = exception
    return best


def _may_be_stack(value: str) -> bool:
    return "\n" in value or value.lstrip().startswith("at ")


def _read_stack(stack: str, top: _Object, errors: list[_Error]) -> PrintedException | None:
    exception = read_text(stack)
    if exception is not None and (exception.language != "go" or exception.message):
        return exception
    # Some loggers put only the frames into the field.
    if ".go:" in stack:
        if exception is None and not _FAILURE_LEVEL.match(top.text(*LEVEL_KEYS)):
            return None
        exception = exception or read_text(f"error\n{stack}")
        message = errors[0].message if errors else top.text("error", "err", "panic", "recovered", *TEXT_KEYS)
        return exception._replace(message=shortened(message, MESSAGE_LENGTH_MAX)) if exception else None
    return read_text(f"{errors[0].type}: {errors[0].message}\n{stack}") if errors else None


def _from_fields(errors: list[_Error], top: _Object) -> PrintedException | None:
    """An exception whose parts are separate fields. Its causes follow it."""
    root = errors[0]
    wrapper = ""
    for error in errors[1:]:
        if is_lazy_import_note(error.type, error.message):
            continue
        if error.source.key in ("cause", "causedby") or error.source.fields.get("iscause") or error.source.key == root.source.key:
            wrapper = Cause(root.type, root.message).as_wrapper_of(Cause(error.type, error.message)) or wrapper
            root = error
    if not root.message and not _frames(root.source):
        return None
    language = _language(root, top)
    location: CodeLocation | None = None
    for error in [root, *reversed(errors)]:
        frames = _frames(error.source)
        location = location or own_location(reversed(frames) if language == "python" else frames, language)
    error_type = shortened(root.type, TYPE_LENGTH_MAX)
    message = shortened(root.message, MESSAGE_LENGTH_MAX)
    named_record = only_position(positions_in(message))
    return PrintedException(error_type, message, language, location, f"{error_type}: {message}", named_record, wrapper=wrapper)


def _frames(error: _Object) -> list[Frame]:
    """The frames that structlog, Log4j and Quarkus give as objects."""
    listed = error.fields.get("frames") or error.fields.get("extendedstacktrace")
    if not isinstance(listed, list):
        return []
    frames = [_frame(_objects(fields)[0]) for fields in listed if isinstance(fields, dict)]
    return [frame for frame in frames if len(frame.path) <= FRAME_LENGTH_MAX]


def _frame(source: _Object) -> Frame:
    number = source.text("lineno", "line")
    line = int(number) if _NUMBER.fullmatch(number) else 0
    class_name = source.text("class")
    if not class_name:
        return Frame(source.text("filename"), line, source.text("name"))
    *package, simple_name = class_name.split(".")
    file_name = source.text("file") or f"{simple_name.partition('$')[0]}.java"
    return Frame("/".join([*package, file_name]), line, f"{class_name}.{source.text('method')}")


def _language(error: _Error, top: _Object) -> Language:
    """A guess from the conventions of types and loggers, for an entry without a printed stack trace."""
    if error.type.startswith("*"):
        return "go"
    if "exctype" in error.source.fields or "levelname" in top.fields or "event" in top.fields:
        return "python"
    if "." in error.type:
        return "dotnet" if error.type[0].isupper() else "java"
    return "java" if error.type.endswith("Exception") else "node"


def _positions_in_fields(objects: list[_Object]) -> set[RecordPosition]:
    sources = [source for source in objects if not is_about_other_offset(source.key)]
    topics = {source.text("topic", "kafkatopic") for source in sources} - {""}
    partitions = {source.text("partition", "kafkapartition") for source in sources} - {""}
    offsets = {source.text("offset", "kafkaoffset") for source in sources} - {""}
    if not len(topics) == len(partitions) == len(offsets) == 1:
        return set()
    topic = topics.pop()
    partition = partitions.pop()
    offset = offsets.pop()
    if _TOPIC.fullmatch(topic) and _NUMBER.fullmatch(partition) and _NUMBER.fullmatch(offset):
        return {RecordPosition(topic, int(partition), int(offset))}
    return set()
