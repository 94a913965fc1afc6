"""Defines cluster commands. The Python API, the text commands and the UI actions are all derived from these definitions.

A command is a method of :class:`~kafkalab.cluster.commands.cluster.ClusterCommands` decorated with :func:`command`. The signature
determines the text command's syntax and the dialog's fields; the decorator supplies the UI strings. A :class:`Call` is a command with its
arguments. It can be rendered as text or Python code, and sent to the cluster process.
"""

import inspect
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property
from types import MappingProxyType, NoneType
from typing import Annotated, Any, Final, Literal, Union, get_args, get_origin

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.preset_faults import ALIASES as FAULT_ALIASES
from kafkalab.common.switches import SPELLINGS, switch_value
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER

NodeId = Annotated[int, "node"]
"""A command argument that holds a node id."""
Party = int | Literal["clients", "zookeeper"]
"""One end of a network link. It is a node id, ``"clients"`` for all clients, or ``"zookeeper"`` for all ZooKeeper nodes."""
Brokers = Annotated[Sequence[int], "brokers"]
"""An ordered list of broker ids."""
DiskKind = Annotated[str, ("broken", "read_only", "vanished")]
"""The kinds of disk failure that can be injected."""
Settings = Annotated[Mapping[str, object], "settings"]
"""Config values keyed by Kafka config name."""

BY_YOU: Final = translatable("you")
"""The ``cause`` value for events that were triggered by a user command."""
FAULTS: Final = "Faults"
"""The menu that lists fault injection commands."""
STOP_TIMEOUT_S: Final = 30.0

CLIENTS_NAME: Final = "clients"
NONE_WORD: Final = "none"
"""The token that represents None in a text command."""

NameOf = Callable[[int], str]
"""Returns a node's display name."""


class Kind(StrEnum):
    """The type of an argument."""

    NODE = "node"
    PARTY = "party"
    NUMBER = "number"
    COUNT = "count"
    TEXT = "text"
    FLAG = "flag"
    BROKERS = "brokers"
    SETTINGS = "settings"


@dataclass(frozen=True, slots=True)
class Parameter:
    """One argument of a command."""

    name: str
    kind: Kind
    default: Any
    """The default value, or ``inspect.Parameter.empty`` if the argument is required."""
    is_named: bool
    """Whether the parameter is keyword-only."""
    choices: tuple[str, ...] = ()
    takes_none: bool = False

    @property
    def is_needed(self) -> bool:
        """Whether the argument is required."""
        return self.default is inspect.Parameter.empty

    @property
    def word(self) -> str:
        """The parameter's name in a text command."""
        return self.name.replace("_", "-")

    @property
    def usage(self) -> str:
        """The text that represents this parameter in the command's usage line."""
        if self.kind is Kind.FLAG:
            text = self.word
        elif self.kind is Kind.SETTINGS:
            text = "KEY=VALUE …"
        elif self.is_named:
            text = f"{self.word}={'/'.join(self.choices) or self.name.upper()}"
        else:
            text = {"node_id": "NODE"}.get(self.name, self.name.upper())
        return text if self.is_needed else f"[{text}]"

    def read(self, word: str) -> Any:
        """Parse one token of a text command.

        :raises ValueError: if the token is not a valid value of this type.
        """
        if self.takes_none and word == NONE_WORD:
            return None
        match self.kind:
            case Kind.NODE | Kind.COUNT:
                return int(word)
            case Kind.PARTY:
                return word if word in (CLIENTS_NAME, ZOOKEEPER) else int(word)
            case Kind.NUMBER:
                return float(word)
            case Kind.BROKERS:
                return [int(part) for part in word.split(",")]
            case Kind.FLAG:
                if (is_on := switch_value(word)) is None:
                    raise ValueError(f"{word!r} is neither true nor false")
                return is_on
            case _:
                if self.choices and FAULT_ALIASES.get(word, word) not in self.choices:
                    raise ValueError(f"{word!r} is not one of {', '.join(self.choices)}")
                return word


class ArgumentTexts:
    """Formats a command's arguments for use in a human-readable description.

    Arguments are looked up by name. Node ids are replaced with display names.
    """

    def __init__(self, values: Mapping[str, Any], command: Command, name_of: NameOf) -> None:
        self.values = values
        """The raw argument values, keyed by parameter name."""
        self._command = command
        self._name_of = name_of

    def __getitem__(self, name: str) -> Any:
        value = self.values[name]
        kind = self._command.parameter(name).kind
        if value is None or kind not in (Kind.NODE, Kind.PARTY):
            return value
        if value == ZOOKEEPER:
            return translatable("ZooKeeper")
        return translatable("clients") if value == CLIENTS_NAME else self._name_of(value)

    @property
    def link(self) -> str:
        """Describe the network link between endpoints ``a`` and ``b``: "between a and b", or "from a to b" for a one-way fault."""
        return (
            translatable("from {party} to {other_party}").format(party=self["a"], other_party=self["b"])
            if self["one_way"]
            else translatable("between {party} and {other_party}").format(party=self["a"], other_party=self["b"])
        )


Says = str | Callable[[ArgumentTexts], str]


@dataclass(frozen=True, slots=True)
class Marks:
    """The arguments passed to the :func:`command` decorator."""

    says: Says
    title: str
    tip: str
    menu: str
    is_local_only: bool = False


@dataclass(frozen=True)
class Command:
    """The definition of a command, derived from the method that implements it."""

    name: str
    marks: Marks
    method: Callable[..., Any] = field(repr=False)

    @cached_property
    def parameters(self) -> tuple[Parameter, ...]:
        """The command's parameters in declaration order, excluding ``self``."""
        _self, *declared = inspect.signature(self.method).parameters.values()
        return tuple(_parameter(parameter) for parameter in declared)

    def parameter(self, name: str) -> Parameter:
        """Look up a parameter by name."""
        return next(parameter for parameter in self.parameters if parameter.name == name)

    @property
    def title(self) -> str:
        """The command's generic UI label, used when there are no arguments to show yet."""
        return self.marks.title

    @property
    def is_local_only(self) -> bool:
        """If True, the control API accepts this command only when it listens on a loopback address."""
        return self.marks.is_local_only

    @property
    def verb(self) -> str:
        """The first word of the text command, such as ``power-loss``."""
        return self.name.replace("_", "-")

    @property
    def usage(self) -> str:
        """The usage line that shows how to type this command."""
        shown = [parameter.usage for parameter in self.parameters if parameter.name != "timeout"]
        return " ".join([self.verb, *shown])

    def call(self, *args: Any, **named: Any) -> Call:
        """Bind arguments to the command.

        :raises TypeError: if the arguments do not match the command's signature.
        """
        inspect.signature(self.method).bind(None, *args, **named)
        return Call(self, tuple(args), MappingProxyType(named))

    def reject_text_switches(self, args: Sequence[object], named: Mapping[str, object]) -> None:
        """Raise :class:`HostError` if a switch is given as text, because Python takes ``"false"`` for true."""
        given = {**dict(zip((parameter.name for parameter in self.parameters), args, strict=False)), **named}
        switches = {parameter.name for parameter in self.parameters if parameter.kind is Kind.FLAG}
        check_types(HostError, bool, **{name: value for name, value in given.items() if name in switches and isinstance(value, str)})

    def read(self, words: Sequence[str]) -> Call:
        """Parse the arguments of a command that was entered as text, and return a :class:`Call`.

        :raises ValueError: if the arguments are invalid. The message includes the usage string and the first invalid token.
        """
        positional = [parameter for parameter in self.parameters if not parameter.is_named and parameter.kind is not Kind.SETTINGS]
        settings = next((parameter for parameter in self.parameters if parameter.kind is Kind.SETTINGS), None)
        by_word = {word: parameter for parameter in self.parameters for word in (parameter.word, parameter.name)}
        args: list[Any] = []
        named: dict[str, Any] = {}
        given: dict[str, Any] = {}
        for word in words:
            key, is_pair, value = word.partition("=")
            known = by_word.get(key)
            try:
                if known is not None and known.kind is Kind.FLAG and not is_pair:
                    named[known.name] = True
                elif known is not None and is_pair:
                    named[known.name] = known.read(value)
                elif is_pair and settings is not None:
                    given[key] = None if value == NONE_WORD else value
                elif len(args) < len(positional):
                    args.append(positional[len(args)].read(word))
                else:
                    raise ValueError(f"unexpected argument {word!r}")
            except ValueError as e:
                text = translatable("Usage: {usage}; invalid argument {word!r}.").format(usage=self.usage, word=word)
                raise ValueError(joined((text, SPELLINGS), " ") if known is not None and known.kind is Kind.FLAG else text) from e
        if settings is not None and given:
            named[settings.name] = given
        try:
            return self.call(*args, **named)
        except TypeError as e:
            raise ValueError(f"Usage: {self.usage}") from e


@dataclass(frozen=True, slots=True)
class Call:
    """A command with its arguments."""

    command: Command
    args: tuple[Any, ...]
    named: Mapping[str, Any]

    @property
    def name(self) -> str:
        """The name of the command."""
        return self.command.name

    @property
    def values(self) -> Mapping[str, Any]:
        """All argument values, including defaults, keyed by parameter name."""
        bound = inspect.signature(self.command.method).bind(None, *self.args, **self.named)
        bound.apply_defaults()
        return {name: value for name, value in bound.arguments.items() if name != "self"}

    @property
    def python(self) -> str:
        """The call formatted as Python code, such as ``lab.isolate(2, 'clients')``."""
        values = self.values
        shown: list[str] = []
        was_left_out = False
        for parameter in self.command.parameters:
            if not parameter.is_needed and values[parameter.name] == parameter.default:
                was_left_out = True
                continue
            text = _literal(values[parameter.name])
            shown.append(f"{parameter.name}={text}" if parameter.is_named or was_left_out else text)
        return f"lab.{self.name}({', '.join(shown)})"

    def text(self, name_of: NameOf = lambda node_id: translatable("node {id}").format(id=node_id)) -> str:
        """Return a human-readable description of the call, such as "Isolate broker 2 from clients"."""
        values, says = self.values, self.command.marks.says
        spoken = ArgumentTexts(values, self.command, name_of)
        if isinstance(says, str):
            return translatable(says).format(**{name: spoken[name] for name in values if f"{{{name}}}" in says})
        return says(spoken)

    def execute(self, cluster: object) -> Any:
        """Run this command on the given cluster."""
        return getattr(cluster, self.name)(*self.args, **self.named)


def command[F: Callable[..., Any]](
    says: Says, *, title: str = "", tip: str, menu: str = "Cluster", local_only: bool = False
) -> Callable[[F], F]:
    """Mark a method as a cluster command.

    :param says: a description with ``{argument}`` placeholders, or a function that returns the description.
    :param title: the label to show before the arguments are known. It is not needed if ``says`` has no placeholders.
    :param tip: one sentence that describes the command's effect.
    :param menu: the UI menu that lists the command.
    :param local_only: if True, the control API rejects the command unless the API is bound to a loopback address. Use this for
        commands that can access files or start a process.
    """

    def mark(method: F) -> F:
        method.__dict__["marks"] = Marks(says, translatable(title or str(says)), tip, menu, local_only)
        return method

    return mark


def commands_of(holder: type) -> Mapping[str, Command]:
    """Return all commands that a class defines or inherits, keyed by name and in definition order."""
    marked = ((name, value) for base in holder.__mro__ for name, value in vars(base).items() if hasattr(value, "marks"))
    return MappingProxyType({name: Command(name, method.marks, method) for name, method in marked})


def _parameter(parameter: inspect.Parameter) -> Parameter:
    kind, choices, takes_none = _kind_of(parameter.annotation)
    return Parameter(parameter.name, kind, parameter.default, parameter.kind is inspect.Parameter.KEYWORD_ONLY, choices, takes_none)


def _kind_of(hint: Any) -> tuple[Kind, tuple[str, ...], bool]:
    takes_none = False
    if get_origin(hint) is Union:
        parts = [part for part in get_args(hint) if part is not NoneType]
        takes_none = len(parts) < len(get_args(hint))
        if int in parts and len(parts) == 2:
            return Kind.PARTY, (), takes_none
        (hint,) = parts
    if get_origin(hint) is Annotated:
        meant = get_args(hint)[1]
        return (Kind.TEXT, meant, takes_none) if isinstance(meant, tuple) else (Kind(meant), (), takes_none)
    return {bool: Kind.FLAG, int: Kind.COUNT, float: Kind.NUMBER, str: Kind.TEXT}[hint], (), takes_none


def _literal(value: Any) -> str:
    """Format a value as a Python literal. Floats without a fractional part are written as integers."""
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    if isinstance(value, tuple):
        return repr(list(value))
    return repr(dict(value)) if isinstance(value, Mapping) else repr(value)
