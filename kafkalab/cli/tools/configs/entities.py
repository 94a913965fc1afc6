"""Parses the entities and config changes on a ``kafka-configs.sh`` command line."""

import re
import socket
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean

TYPES: Final = ("broker-loggers", "topics", "clients", "users", "brokers", "ips", "client-metrics", "groups")
NAME_OPTIONS: Final = {kind if kind == "client-metrics" else kind[:-1]: kind for kind in TYPES}
DEFAULT_OPTIONS: Final = {f"{kind[:-1]}-defaults": kind for kind in ("clients", "users", "brokers", "ips")}
_OUTSIDE_BRACKETS: Final = r"(?=[^\]]*(?:\[|$))"

Entities = dict[str, str | None]
"""Entity names, keyed by entity type. An empty name means the default entity, and None means all entities of the type."""


class Changes(NamedTuple):
    """The configs to set and to remove."""

    added: dict[str, str]
    deleted: list[str]


def read_entities(call: ToolCall) -> Entities:
    """Parse the entities specified on the command line."""
    named, defaults = call.which(*NAME_OPTIONS), call.which(*DEFAULT_OPTIONS)
    kinds = [*call.texts("entity-type"), *(NAME_OPTIONS[option] for option in named), *(DEFAULT_OPTIONS[option] for option in defaults)]
    _check_types(kinds)
    if (named or defaults) and call.has("entity-type", "entity-name", "entity-default"):
        raise ToolError("--entity-{type,name,default} should not be used in conjunction with specific entity flags")
    names = [value or "" for option, value in call.given if option in ("entity-name", "entity-default")]
    names += [call.text(option, "") for option in named] + [""] * len(defaults)
    for name in filter(None, names):
        _check_name(kinds[0], name)
    has_default = kinds[0] in DEFAULT_OPTIONS.values()
    if call.has("describe"):
        if call.has("entity-default") and not has_default:
            raise ToolError(f"--entity-default must not be specified with --describe of {kinds[0]}")
        if kinds[0] == "broker-loggers" and not any(names):
            raise ToolError("An entity name must be specified with --describe of broker-loggers")
        if len(names) > len(kinds) and kinds[0] in ("users", "clients", "ips"):
            raise ToolError("More entity names specified than entity types")
    elif has_default and not names:
        raise ToolError("An entity-name or default entity must be specified with --alter of users, clients, brokers or ips")
    elif not has_default and not any(names):
        hint = "Topic defaults are broker configs. Use --broker-defaults." if kinds[0] == "topics" else None
        raise ToolError(f"An entity name must be specified with --alter of {kinds[0]}", hint=hint)
    elif len(names) != len(kinds):
        raise ToolError("An entity name must be specified for every entity type")
    return {**dict.fromkeys(kinds), **dict(zip(kinds, names, strict=False))}


def _check_types(kinds: list[str]) -> None:
    if repeated := [kind for index, kind in enumerate(kinds) if kind in kinds[:index]]:
        raise ToolError(f"Duplicate entity type(s) specified: {','.join(repeated)}")
    for kind in kinds:
        if kind not in TYPES:
            allowed = f"{', '.join(TYPES)} with a --bootstrap-server or --bootstrap-controller argument"
            raise ToolError(f"Invalid entity type {kind}, the entity type must be one of {allowed}", hint=did_you_mean(kind, TYPES))
    if not kinds:
        raise ToolError("At least one entity type must be specified", hint="For example, use --topic NAME or --entity-type brokers.")
    if len(kinds) > 1 and set(kinds) != {"users", "clients"}:
        raise ToolError("Only 'users' and 'clients' entity types may be specified together")


def _check_name(kind: str, name: str) -> None:
    try:
        if kind.startswith("broker"):
            java.parse_int(name)
        elif kind == "ips":
            socket.getaddrinfo(name.strip("[]"), None)
    except (ToolError, OSError, UnicodeError) as e:
        expected = "IP or resolvable host" if kind == "ips" else "integer broker id"
        raise ToolError(f"The entity name for {kind} must be a valid {expected}, but it is: {name}") from e


def read_changes(call: ToolCall) -> Changes:
    """Parse the config changes specified with ``--alter``."""
    if len(call.texts("add-config")) > 1:
        call.hint("Pass multiple configs in one --add-config, separated by commas.")
    text, path = call.text("add-config"), call.text("add-config-file")
    if text is not None and path is not None:
        raise ToolError("Only one of --add-config or --add-config-file must be specified")
    if not call.has("add-config", "add-config-file", "delete-config"):
        raise ToolError("At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter")
    added = {} if path is None else load_properties(path)
    for setting in () if text is None else java.split(text, f",{_OUTSIDE_BRACKETS}"):
        pair = re.split(f"={_OUTSIDE_BRACKETS}", setting)
        if len(pair) != 2:
            raise ToolError(
                'Invalid entity config: all configs to be added must be in the format "key=val" or  "key=[val1,val2]" '
                "to group values which contain commas.",
                hint="A value with a comma or = needs brackets: 'cleanup.policy=[compact,delete]'.",
            )
        if len(re.findall(r"[\[\]]", pair[1])) > 2:
            call.hint("As in Kafka, all brackets are removed from a value. --add-config-file keeps them.")
        added[pair[0].strip()] = re.sub(r"[\[\]]", "", pair[1]).strip()
    for key in added:
        if not re.fullmatch(r"[$a-zA-Z0-9._-]*", key):
            hint = "The shell passed the quotes as part of the value. In cmd.exe, use double quotes." if key[0] in "'‘“" else None
            raise ToolError(f"Invalid character found for config key: {key}", hint=hint)
    return Changes(added, [key.strip() for keys in call.texts("delete-config") for key in keys.split(",") if key])
