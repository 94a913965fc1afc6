"""``zookeeper-shell.sh``: a ZooKeeper shell that works with any ensemble. Runs a single command given as arguments, or reads commands from
stdin.

Start in this file, and go on to shell.py.
"""

import sys
from contextlib import closing
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.options import Option

SESSION_TIMEOUT_MS: Final = 30_000


def _shell(call: ToolCall) -> int:
    from kafkalab.cli.tools.zookeeper_shell.shell import ZooKeeperShell

    words = [*call.texts("server"), *call.words]
    if not words:
        raise UsageError(f"USAGE: {call.program} zookeeper_host:port[/path] [args...]")
    connect, *command = words
    if "-zk-tls-config-file" in command[:1]:
        raise UsageError("This shell does not support TLS. Remove -zk-tls-config-file and use a plaintext port.")
    if (timeout_ms := call.number("timeout", SESSION_TIMEOUT_MS)) <= 0:
        raise UsageError("--timeout must be above 0.")
    call.print(f"Connecting to {connect}")
    if not command:
        call.print("Welcome to ZooKeeper!")
        if not sys.stdin.isatty():
            # Scripts that parse the output expect this line.
            call.print("JLine support is disabled")
    with closing(ZooKeeperShell(call, connect, timeout_ms)) as shell:
        return shell.run(command) if command else shell.converse()


COMMAND: Final = ToolCommand(
    [
        Option("server", "ZooKeeper connection string, as in zkCli.sh. Replaces the first argument. Alias: -server.", "HOST:PORT"),
        Option("timeout", "Session timeout in milliseconds (default: 30000).", "MS"),
    ],
    _shell,
    report=report_message,
    shows_progress=False,
    takes_words=True,
    passes_rest=True,
    words="HOST:PORT[/CHROOT] [COMMAND]",
    examples=["localhost:2181", "localhost:2181 ls /brokers/ids", "localhost:2181 get -s /controller"],
)
