"""A tool invocation: its arguments, output and client.

The output on stdout matches Kafka's tool. With ``--json``, it is one JSON object per line instead. Any additional output goes to stderr.
Errors and hints often end up in a CI log, so their secrets are masked. Results are not.
"""

import sys
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.frame.errors import CONFIG_EXCEPTION, ToolError, UsageError
from kafkalab.cli.tools.frame.options import Arguments
from kafkalab.cli.tools.frame.terminal import Style, Terminal, printed_name

if TYPE_CHECKING:
    from kafkalab.cli.tools.frame.client import ToolClient

_MASKED_STYLES: Final = ("bad", "hint")
_ERROR_FIELDS: Final = ("message", "hint", "failure")


class ToolCall(Arguments):
    """The context passed to a tool's ``run`` function."""

    def __init__(self, program: str, *, argparse: bool = False) -> None:
        super().__init__(argparse=argparse)
        self.program = program
        self.terminal = Terminal()
        self._hints: set[str] = set()

    def close(self) -> None:
        """Close the client, if it was used, and clear the progress line."""
        if "client" in vars(self):
            self.client.close()
        self.terminal.close()

    @cached_property
    def is_json(self) -> bool:
        """Whether results are printed as JSON."""
        return self.has("json")

    def print(self, text: str = "", data: Mapping[str, object] | None = None, *, style: Style | None = None, end: str = "\n") -> None:
        """Print a line of Kafka-compatible output.

        With ``--json``, ``data`` is printed instead. If there is no ``data`` in that mode, the text goes to stderr.
        """
        if style in _MASKED_STYLES:
            text = masked(text)
        if not self.is_json:
            self.terminal.write(sys.stdout, text, style, end)
        elif data is not None:
            self.data(data)
        elif text.strip():
            self.terminal.write(sys.stderr, text, style, end)

    def layout(self, text: str = "", *, style: Style | None = "bold") -> None:
        """Print a line that is only for presentation, such as a heading. It is omitted with ``--json``."""
        if not self.is_json:
            self.print(text, style=style)

    def data(self, data: Mapping[str, object]) -> None:
        """Print a result as JSON. Does nothing unless ``--json`` is given."""
        if self.is_json:
            import json

            errors = {name: masked(text) for name in _ERROR_FIELDS if isinstance(text := data.get(name), str)}
            self.terminal.write(sys.stdout, json.dumps({**data, **errors}, default=str))

    def table(
        self, header: Sequence[str], rows: Sequence[Sequence[object]], *, widths: Sequence[int] = (), separator: str = " ", end: str = ""
    ) -> None:
        """Print a table with left-aligned columns, sized to their content by default.

        None is printed as ``-``, and ``end`` is appended to the last cell in each row. With ``--json``, each row is printed as an object
        whose keys are the column titles in snake case. For example, LOG-END-OFFSET and LogEndOffset both become ``log_end_offset``.
        """
        import re

        cells = [header, *(["-" if value is None else printed_name(str(value)) for value in row] for row in rows)]
        widths = widths or [max(map(len, column)) for column in zip(*cells, strict=True)]
        title, *lines = (separator.join(map(str.ljust, row, widths, strict=False)) + end for row in cells)
        keys = [re.sub(r"\W+|(?<=[a-z])(?=[A-Z])", "_", title).strip("_").lower() for title in header]
        self.layout(title)
        for line, row in zip(lines, rows, strict=True):
            self.print(line, dict(zip(keys, row, strict=True)))

    def warn(self, text: str, *, style: Style | None = "bad") -> None:
        """Print a line to stderr."""
        self.terminal.write(sys.stderr, masked(text) if style in _MASKED_STYLES else text, style)

    def hint(self, text: str | None) -> None:
        """Print a hint about the cause of a problem or how to fix it. Kafka's tool prints no such hints. Each hint is printed only once."""
        if text and text not in self._hints:
            self._hints.add(text)
            self.warn(f"Hint: {text}", style="hint")

    def progress(self, activity: str) -> None:
        """Set the progress message. On a terminal, the message appears after one second without output."""
        self.terminal.activity = activity

    @cached_property
    def command_config(self) -> dict[str, str]:
        """The raw properties from the ``--command-config`` file."""
        path = self.text("command-config")
        return {} if path is None else load_properties(path)

    @cached_property
    def properties(self) -> dict[str, str]:
        """The client properties. Values from ``--command-property`` override values from the ``--command-config`` file.

        A tool may change the properties before it first uses :attr:`client`.
        """
        return self.fill_variables({**self.command_config, **self.pairs("command-property")})

    def fill_variables(self, properties: dict[str, str]) -> dict[str, str]:
        """Substitute variables in client properties. Fail if a variable that is needed for authentication cannot be resolved."""
        if not any("${" in value or key.startswith("config.providers") for key, value in properties.items()):
            return properties
        # Imported lazily, because importing the config package loads all config definitions.
        from kafkalab.client.config_providers import fill_variables
        from kafkalab.client.security import is_security_setting
        from kafkalab.engine.common.config.definition import ConfigError

        def on_unfilled(error: ConfigError) -> None:
            if is_security_setting(error.key):
                raise ToolError(str(error), exception=CONFIG_EXCEPTION)
            self.hint(f"{error} The value is used literally.")

        return fill_variables(properties, on_unfilled)

    @cached_property
    def client(self) -> ToolClient:
        """The client for ``--bootstrap-server`` or ``--bootstrap-controller``."""
        from kafkalab.cli.tools.frame.client import ControllerClient, ToolClient

        brokers, controllers = self.text("bootstrap-server"), self.text("bootstrap-controller")
        if brokers is not None and controllers is not None:
            raise UsageError("You cannot specify both --bootstrap-controller and --bootstrap-server.")
        if controllers:
            return ControllerClient(controllers, self.properties, self.hint)
        if brokers := self.properties.get("bootstrap.servers") if brokers is None else brokers:
            return ToolClient(brokers, self.properties, self.hint)
        hint = "The address is empty. Check for an unset shell variable." if "" in (brokers, controllers) else None
        raise UsageError("You must specify either --bootstrap-controller or --bootstrap-server.", hint=hint)


def masked(text: str) -> str:
    """Mask the secrets in an error."""
    # Imported lazily, because compiling its patterns would slow down every start.
    from kafkalab.common.known_secrets import own_secrets

    return own_secrets().mask(text)


def load_properties(path: str) -> dict[str, str]:
    """Load a Java properties file."""
    from pathlib import Path

    from kafkalab.engine.common.config.definition import ConfigError
    from kafkalab.engine.common.config.properties import read_properties

    try:
        return {key: value for key, value, _ in read_properties(Path(path))}
    except ConfigError as e:
        raise ToolError(str(e)) from e
