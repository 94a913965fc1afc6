"""Parses and validates an operation's arguments from a JSON body, a URL or a command line."""

import shlex
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from difflib import get_close_matches
from itertools import dropwhile, takewhile
from typing import Any

import msgspec

from kafkalab.cluster.arguments import SHOWN_MAX
from kafkalab.cluster.command import Command, Kind
from kafkalab.cluster.queries.serialization import convert_arguments
from kafkalab.common.switches import SPELLINGS, switch_value
from kafkalab.common.text_files import as_utf8
from kafkalab.lab.control.guesses import SIMILARITY_MIN
from kafkalab.lab.control.operations import OPERATIONS, Operation

Spelling = Callable[[str], str]
"""Writes the name of an operation or an argument in an error message."""


class InvalidRequest(ValueError):
    """A request is malformed. The message says how to correct it."""


class TextCommand(msgspec.Struct, forbid_unknown_fields=True):
    """A ``kafkalab ctl`` command as a list of tokens, such as ``["kill", "2"]``."""

    words: list[str]


def from_json(operation: Operation, body: bytes) -> dict[str, Any]:
    """Parse a JSON object in UTF-8 or UTF-16, with or without a byte order mark. An empty body means no arguments."""
    if not (raw_names := _raw_names(operation)):
        return _validated(operation, _decoded(body, dict), str, strict=True)
    members = _decoded(body, dict[str, msgspec.Raw])
    values = {name: raw if name in raw_names else _decoded(bytes(raw), object) for name, raw in members.items()}
    return _validated(operation, values, str, strict=True)


def from_strings(operation: Operation, pairs: Iterable[tuple[str, str]], spell: Spelling = str) -> dict[str, Any]:
    """Parse (name, value) pairs, converting each value to the type of its argument."""
    values: dict[str, object] = {}
    for name, value in pairs:
        if name in values:
            raise InvalidRequest(f"The argument {spell(name[:SHOWN_MAX])!r} was given more than once.")
        values[name] = _from_string(operation, name, value, spell)
    return _validated(operation, values, spell, strict=False)


def _from_string(operation: Operation, name: str, text: str, spell: Spelling) -> object:
    """Convert the values that msgspec would misread or not know. It converts or rejects the others."""
    if name in _raw_names(operation):
        return msgspec.Raw(msgspec.json.encode(text))
    if name in operation.fields and _is_flag(operation.fields[name]):
        if (is_on := switch_value(text)) is None:
            raise InvalidRequest(f"Invalid argument {spell(name)!r} for {spell(operation.name)}: {text[:SHOWN_MAX]!r}. {SPELLINGS}")
        return is_on
    return text


def from_text_command(body: bytes) -> tuple[Operation, dict[str, Any]]:
    """Parse the JSON form of a :class:`TextCommand`."""
    verb, *words = _decoded(body, TextCommand).words or [""]
    operation = operation_named(verb)
    if not isinstance(operation.definition, Command):
        pairs = _query_pairs(operation, words)
        _check_value_with_equals_sign(operation, pairs, words)
        return operation, from_strings(operation, pairs, _hyphenated)
    try:
        call = operation.definition.read(words)
    except ValueError as e:
        if "KEY=VALUE" not in operation.definition.usage:
            _check_names(operation, (word.partition("=")[0].replace("-", "_") for word in words if "=" in word), _hyphenated)
        raise InvalidRequest(str(e)) from None
    return operation, _validated(operation, call.values, _hyphenated, strict=True)


def operation_named(verb: str) -> Operation:
    """Look up an operation by name. The name may use either hyphens or underscores."""
    operation = OPERATIONS.get(verb.replace("-", "_"))
    if operation is None:
        verb = verb[:SHOWN_MAX]
        similar = get_close_matches(verb.lower(), OPERATIONS, cutoff=SIMILARITY_MIN)
        suggestion = f" Did you mean {OPERATIONS[similar[0]].verb}?" if similar else ""
        raise InvalidRequest(f"Unknown command {verb!r}.{suggestion} Run kafkalab ctl help for a list.")
    if not operation.has_simple_arguments:
        raise InvalidRequest(f"{operation.verb} takes JSON arguments, so it has no text command. Use POST {operation.post_path}.")
    return operation


def options_as_pairs(words: Sequence[str]) -> list[str]:
    """Rewrite ``--partitions 3`` as ``partitions=3`` in a command. Only ``kafkalab ctl`` does this: over HTTP, such a word is a value."""
    verb, *arguments = words
    if verb.startswith("--"):
        raise InvalidRequest(f"Unknown option {verb[:SHOWN_MAX]}. A command's options go after the command.")
    operation = operation_named(verb)
    rest = deque(arguments)
    rewritten = [verb]
    while rest:
        word = rest.popleft()
        rewritten.append(_option_as_pair(operation, word, rest) if word.startswith("--") else word)
    return rewritten


def _option_as_pair(operation: Operation, word: str, rest: deque[str]) -> str:
    """Convert an option, and take its value from the words that follow."""
    option, has_value, value = word.partition("=")
    name = option.removeprefix("--").replace("-", "_")
    if name == "topic" and operation.name.endswith("_topic") and "name" in operation.fields:
        name = "name"
    if name not in operation.fields:
        similar = get_close_matches(name, operation.fields, 1, SIMILARITY_MIN)
        advice = f"Did you mean --{similar[0].replace('_', '-')}?" if similar else f"Usage: {usage(operation)}"
        raise InvalidRequest(f"Unknown option {option[:SHOWN_MAX]}. {advice}")
    if not has_value:
        if _is_flag(operation.fields[name]):
            # A digit is the next argument, as in: delay --one-way 1 2 500
            is_followed_by_value = bool(rest) and rest[0].isalpha() and switch_value(rest[0]) is not None
            value = rest.popleft() if is_followed_by_value else "true"
        elif rest and not rest[0].startswith("--"):
            value = rest.popleft()
        else:
            raise InvalidRequest(f"The value after {option} is missing.")
    definition = operation.definition
    # As in Kafka's tools, --config KEY=VALUE sets one config.
    if isinstance(definition, Command) and definition.parameter(name).kind is Kind.SETTINGS:
        return value
    return f"{name}={value}"


def _is_flag(field: msgspec.structs.FieldInfo) -> bool:
    return field.type is bool or isinstance(field.default, bool)


def usage(operation: Operation) -> str:
    """Return an operation's command-line syntax."""
    if isinstance(operation.definition, Command):
        return operation.definition.usage
    words = [operation.verb]
    for name, field in operation.fields.items():
        option = name.replace("_", "-") + ("" if field.type is bool else f"={name.upper()}")
        words.append(name.upper() if field.required else f"[{option}]")
    return " ".join(words)


def _raw_names(operation: Operation) -> list[str]:
    """Return the arguments that an operation takes as unparsed JSON, because parsing would round their numbers."""
    return [name for name, field in operation.fields.items() if field.type == msgspec.Raw | msgspec.UnsetType]


def _query_pairs(operation: Operation, words: Sequence[str]) -> list[tuple[str, str]]:
    # Take only the first JSON argument by position. Otherwise, the second word of an unquoted value would become the next argument.
    leading = takewhile(lambda name: name not in _raw_names(operation)[1:], operation.fields)
    named = {word.partition("=")[0].replace("-", "_") for word in words if "=" in word}
    positions = dropwhile(lambda name: name in named and operation.fields[name].required, leading)
    pairs = []
    for word in words:
        key, has_value, value = word.partition("=")
        name = key.replace("-", "_")
        # A filter or a JSON value may contain an equals sign too.
        if has_value and name.isidentifier():
            pairs.append((name, value))
        elif name in operation.fields and operation.fields[name].type is bool:
            pairs.append((name, "true"))
        elif (position := next(positions, None)) is not None:
            pairs.append((position, word))
        else:
            raise InvalidRequest(f"Unexpected argument {word[:SHOWN_MAX]!r}. Usage: {usage(operation)}")
    return pairs


def _check_value_with_equals_sign(operation: Operation, pairs: Sequence[tuple[str, str]], words: Sequence[str]) -> None:
    """If a record has no value, an unknown argument such as ``a=b`` may be meant as its value."""
    names = [name for name, _ in pairs]
    if "value" not in _raw_names(operation) or "value" in names or "tombstone" in names:
        return
    for name, word in zip(names, words, strict=True):
        try:
            _check_names(operation, [name], _hyphenated)
        except InvalidRequest as e:
            argument = shlex.quote(f"value={word}") if len(word) <= SHOWN_MAX else "value=VALUE"
            raise InvalidRequest(f"{e} To write it as the record's value, use {argument}") from None


def _hyphenated(name: str) -> str:
    return name.replace("_", "-")


def _decoded(body: bytes, expected: type) -> Any:
    try:
        return msgspec.json.decode(as_utf8(body).strip() or b"{}", type=expected)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as e:
        raise InvalidRequest(f"The request body is not a valid JSON object: {e}.") from None


def _check_names(operation: Operation, names: Iterable[str], spell: Spelling) -> None:
    for name in (name[:SHOWN_MAX] for name in names if name not in operation.fields):
        if similar := get_close_matches(name.lower(), operation.fields):
            advice = f"Did you mean {spell(similar[0])!r}?"
        else:
            advice = f"Valid arguments: {', '.join(map(spell, operation.fields))}." if operation.fields else "It takes no arguments."
            # People often write a filter's condition as an argument.
            advice += _argument_help(operation, "where", spell)
        raise InvalidRequest(f"{spell(operation.name)} has no argument {spell(name)!r}. {advice}")


def _validated(operation: Operation, values: Mapping[str, Any], spell: Spelling, *, strict: bool) -> dict[str, Any]:
    _check_names(operation, values, spell)
    if missing := [name for name, field in operation.fields.items() if field.required and name not in values]:
        raise InvalidRequest(f"{spell(operation.name)} needs a value for {' and '.join(map(spell, missing))}.")
    try:
        return convert_arguments(operation.definition, values, strict=strict)
    except msgspec.ValidationError as e:
        raise InvalidRequest(_why_invalid(operation, e, spell)) from None


def _why_invalid(operation: Operation, error: msgspec.ValidationError, spell: Spelling) -> str:
    problem, _, path = str(error).rpartition(" - at `$.")
    field = operation.fields.get(path.removesuffix("`"))
    if field is None:
        return f"Invalid argument for {spell(operation.name)}: {error}."
    advice = _choices_advice(field) or _argument_help(operation, field.name, spell)
    return f"Invalid argument {spell(field.name)!r} for {spell(operation.name)}: {problem}.{advice}"


def _argument_help(operation: Operation, name: str, spell: Spelling) -> str:
    description = operation.argument_descriptions.get(name)
    return f" About {spell(name)!r}: {description}" if description else ""


def _choices_advice(field: msgspec.structs.FieldInfo) -> str:
    """List the valid values for a rejected argument, because msgspec's error message omits them."""
    info = msgspec.inspect.type_info(field.type)
    types = info.types if isinstance(info, msgspec.inspect.UnionType) else (info,)
    choices = [repr(value) for member in types if isinstance(member, msgspec.inspect.LiteralType) for value in member.values]
    if choices and any(isinstance(member, msgspec.inspect.IntType) for member in types):
        choices.append("an integer")
    return f" Use {' or '.join(choices)}." if choices else ""
