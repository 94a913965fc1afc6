"""The ZooKeeper shell's input loop, and the commands that manage its session."""

import re
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean
from kafkalab.cli.tools.zookeeper_shell.session import ShellSession
from kafkalab.cli.tools.zookeeper_shell.znode_commands import ZNODE_COMMANDS, as_bytes, read_command
from kafkalab.common.switches import switch_value
from kafkalab.common.text_files import input_lines

NOT_FOUND_STATUS: Final = 127
HISTORY_SHOWN: Final = 11
_WORD: Final = re.compile(r""""([^"]*)"|'([^']*)'|(\S+)""")
"""Matches one shell argument. Quotes are recognized only at the start of an argument, so JSON without spaces needs no quoting."""
_USAGES: Final = {
    "addauth": "scheme auth",
    "close": "",
    "connect": "host:port",
    "history": "",
    "printwatches": "on|off",
    "quit": "",
    **{name: command.usage for name, command in ZNODE_COMMANDS.items()},
}


class ZooKeeperShell:
    """The ZooKeeper shell. It connects when it is created, and the caller must close it.

    :raises ToolError: if ``connect`` is not a valid connect string.
    """

    def __init__(self, call: ToolCall, connect: str, timeout_ms: int) -> None:
        self._call = call
        self._timeout_ms = timeout_ms
        self._history: list[str] = []
        self._prints_watches = True
        self._has_ephemerals = False
        self._session = self._connect(connect)

    def close(self) -> None:
        """Disconnect. As in ZooKeeper's shell, ephemeral znodes remain until the session times out, unless ``quit`` or ``close``
        was run.
        """
        self._session.close(ends_session=not self._has_ephemerals)

    def converse(self) -> int:
        """Run commands from stdin, and return the status of the last command."""
        status = 0
        for line in self._lines():
            if words := ["".join(parts) for parts in _WORD.findall(line)]:
                self._history.append(line.strip())
                if words[0] == "quit":
                    self._session.close()
                    break
                status = self.run(words)
                sys.stdout.flush()
        return status

    def run(self, words: Sequence[str]) -> int:
        """Run one command, and return its status."""
        try:
            self._dispatch(*words)
        except ToolError as e:
            self._call.warn(e.message)
            self._call.hint(e.hint)
            self._call.data({"error": "FAILED", "message": e.message, "hint": e.hint})
            return e.status
        return 0

    def _lines(self) -> Iterator[str]:
        self._session.wait_for_server()
        if not sys.stdin.isatty():
            yield from input_lines(sys.stdin)
            return
        with suppress(ImportError):  # readline is unavailable on Windows, where the console has built-in line editing.
            import readline  # noqa: F401
        with suppress(EOFError):
            while True:
                yield input(f"[zk: {self._session.connect}({self._session.state}) {len(self._history)}] ")

    def _dispatch(self, name: str, *arguments: str) -> None:
        call = self._call
        match (name, *arguments):
            case _ if name not in _USAGES:
                listed = (f"\t{command_name} {usage}" for command_name, usage in sorted(_USAGES.items()))
                call.warn("\n".join(["ZooKeeper host:port cmd args", *listed]), style=None)
                if name != "help":
                    hint = did_you_mean({"rmr": "deleteall", "ls2": "ls"}.get(name, name), _USAGES)
                    raise ToolError(f"Command not found: Command not found {name}", hint=hint, status=NOT_FOUND_STATUS)
            case ("connect", *given):
                self._session.close()
                self._session, self._has_ephemerals = self._connect(given[0] if given else self._session.connect), False
                self._session.wait_for_server()
            case ("close" | "quit", *_):
                self._session.close()
            case ("history", *_):
                call.print("\n".join([f"{number} - {line}" for number, line in enumerate(self._history)][-HISTORY_SHOWN:]))
            case ("printwatches",):
                call.print(f"printwatches is {'on' if self._prints_watches else 'off'}")
            case ("printwatches", switch, *_):
                if (is_on := switch_value(switch)) is None:
                    raise ToolError("printwatches on|off")
                self._prints_watches = is_on
            case _ if self._session.state in ("CLOSED", "AUTH_FAILED"):
                raise ToolError("Not connected", hint="Run connect to open a new session.")
            case ("addauth",):
                raise ToolError(f"addauth {_USAGES[name]}")
            case ("addauth", scheme, *secret):
                self._session.add_auth(as_bytes(scheme).decode(errors="replace"), as_bytes(secret[0]) if secret else None)
            case _:
                command = read_command(call, self._session, name, arguments)
                ZNODE_COMMANDS[name].run(command)
                self._has_ephemerals |= "e" in command.options

    def _connect(self, connect: str) -> ShellSession:
        try:
            return ShellSession(connect, self._timeout_ms, self._print_event)
        except ValueError as e:
            raise ToolError(str(e)) from e

    def _print_event(self, state: str, kind: str, path: str) -> None:
        if self._prints_watches:
            with suppress(OSError):  # Ignore a closed pipe here, because the main thread reports it.
                data = None if kind == "None" else {"event": kind, "path": path}
                self._call.print(f"\nWATCHER::\n\nWatchedEvent state:{state} type:{kind} path:{path}", data)
                sys.stdout.flush()
