"""Option definitions and parsed arguments. Option names have no leading dashes."""

from collections.abc import Sequence
from typing import Final, NamedTuple, overload

from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.java import parse_int


class Option(NamedTuple):
    """The definition of a command-line option."""

    name: str
    help: str
    value: str = ""
    """The placeholder for the option's value, or empty for a flag. ``[X]`` marks an optional value, and ``X...`` one or more values.
    ``FILE``, ``TOPIC`` and ``GROUP`` values support shell completion.
    """
    aliases: Sequence[str] = ()
    choices: Sequence[str] = ()
    """The valid values, used only for help text and tab completion. The tool validates the value itself, so that it can print Kafka's error
    message.
    """
    required: bool = False


BOOTSTRAP_SERVER: Final = Option("bootstrap-server", "Brokers to connect to, separated by commas.", "HOST:PORT")
BOOTSTRAP_CONTROLLER: Final = Option("bootstrap-controller", "Controllers to connect to, in place of brokers.", "HOST:PORT")
COMMAND_CONFIG: Final = Option("command-config", "Properties file with client configs, for example for TLS and SASL.", "FILE")


class Arguments:
    """A parsed command line."""

    def __init__(self, *, argparse: bool) -> None:
        self.argparse = argparse
        self.given: list[tuple[str, str | None]] = []
        """The given options and their values, in command-line order."""
        self.words: list[str] = []
        """Positional arguments."""
        self.subcommand = ""

    def has(self, *names: str) -> bool:
        """Whether any of these options is given."""
        return any(name in names for name, _ in self.given)

    def which(self, *names: str) -> list[str]:
        """Filter the given option names, keeping only the ones that appear on the command line."""
        return [name for name in names if self.has(name)]

    def texts(self, name: str) -> list[str]:
        """Return all values given for a repeatable option."""
        return [value for given_name, value in self.given if given_name == name and value is not None]

    @overload
    def text(self, name: str) -> str | None: ...
    @overload
    def text(self, name: str, default: str) -> str: ...
    def text(self, name: str, default: str | None = None) -> str | None:
        """The value of a single-valued option."""
        values = self.texts(name)
        if len(values) > 1 and not self.argparse:
            raise ToolError(f"Found multiple arguments for option {name}, but you asked for only one", hint=f"Specify --{name} only once.")
        return values[-1] if values else default

    @overload
    def number(self, name: str, *, bits: int = 32) -> int | None: ...
    @overload
    def number(self, name: str, default: int, *, bits: int = 32) -> int: ...
    def number(self, name: str, default: int | None = None, *, bits: int = 32) -> int | None:
        """The value of a single-valued option, as a signed integer of ``bits`` bits."""
        text = self.text(name)
        try:
            return default if text is None else parse_int(text, bits)
        except ToolError as e:
            if self.argparse:
                raise UsageError(f"argument --{name}: could not convert '{text}' to integer ({bits} bits)", hint=e.hint) from e
            raise ToolError(f"Cannot parse argument '{text}' of option {name}", hint=e.hint) from e

    def pairs(self, name: str) -> dict[str, str]:
        """Parse a repeated ``KEY=VALUE`` option into a dict. A key without ``=`` maps to an empty string."""
        return dict(text.partition("=")[::2] for text in self.texts(name))

    def require(self, *names: str) -> None:
        """Raise a usage error if any of the given options is missing."""
        for name in names:
            if not self.has(name):
                raise UsageError(f"argument --{name} is required" if self.argparse else f'Missing required argument "[{name}]"')

    def forbid(self, used: str, *others: str) -> None:
        """Raise a usage error if the option ``used`` is combined with any of the options in ``others``."""
        if self.has(used) and (found := self.which(*others)):
            if self.argparse:
                raise UsageError(f"argument --{found[0]}: not allowed with argument --{used}")
            raise UsageError(f'Option "[{used}]" can\'t be used with option "[{found[0]}]"')

    def one_of(self, *names: str, message: str | None = None) -> str:
        """Require exactly one of these options, and return its name."""
        found = self.which(*names)
        if len(found) == 1:
            return found[0]
        if message is None and self.argparse:
            if found:
                self.forbid(*found)
            message = f"one of the arguments {' '.join(f'--{name}' for name in names)} is required"
        raise UsageError(message or f"Exactly one of the following arguments is required: {', '.join(f'[{name}]' for name in names)}")
