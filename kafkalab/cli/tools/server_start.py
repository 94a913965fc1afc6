"""``kafka-server-start.sh``: runs a single node using the directories configured in its ``server.properties``. The engine is imported only
when a node is actually started.
"""

import logging
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.engine.common.config import ZOOKEEPER_CONFIGS, ConfigError

if TYPE_CHECKING:
    from kafkalab.engine.server.node_spec import NodeSpec

DAEMON: Final = Option("daemon", "Run in the background and write the output to a file. Alias: -daemon.")


def _start(call: ToolCall) -> int:
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.plan.settings import read_settings
    from kafkalab.cluster.standalone.node import NotFormatted, single_node_spec

    if not call.words:
        raise UsageError(f"USAGE: {call.program} [-daemon] server.properties [--override property=value]*")
    file, *others = call.words
    if others:
        raise UsageError(f"Found non argument parameters: {len(others)}", hint="Use a separate --override for each config.")
    log_as_server()
    try:
        spec = single_node_spec(read_settings(call.texts("override"), Path(file), owned_keys=(), zookeeper_keys=ZOOKEEPER_CONFIGS))
    except NotFormatted as e:
        hint = f"Format log.dirs first; for a single node: kafka-storage.sh format --standalone -t ID -c {file}"
        raise ToolError(str(e), hint=f"{hint} (kafka-storage.sh random-uuid generates an ID).") from e
    except (ConfigError, HostError) as e:
        raise ToolError(str(e)) from e
    return run_server(call, spec, ["server-start", *(f"--override={pair}" for pair in call.texts("override")), "--", file])


def log_as_server() -> None:
    """Send log messages and the node's events to stderr."""
    from kafkalab.common.processes.log_format import log_to_stderr

    log_to_stderr()
    logging.getLogger("kafkalab").setLevel(logging.INFO)


def run_server(call: ToolCall, spec: NodeSpec, words: Sequence[str]) -> int:
    """Run a node until it exits, and return the exit status. With ``-daemon``, start ``kafkalab`` in the background instead, passing
    ``words`` as its arguments.
    """
    from kafkalab.cli.tools.servers import daemon, foreground

    foreground.warn_of_settings(spec)
    if not call.has("daemon"):
        return foreground.run_node(spec, lambda line: _say(call, line))
    output = daemon.output_file(spec.node_id, "zookeeper" if spec.is_zookeeper else "kafkaServer")
    daemon.start_daemon(words, output, foreground.node_line_start(spec))
    call.warn(f"Node {spec.node_id} is running and logs to {output}. Stop it with {foreground.stop_script(spec)}.", style=None)
    call.data({"node_id": spec.node_id, "output": output})
    return 0


def _say(call: ToolCall, line: str) -> None:
    with suppress(OSError):  # Keep the node running even if the reader has closed the output pipe.
        call.print(line, {"message": line})
        sys.stdout.flush()


COMMAND: Final = ToolCommand(
    [
        DAEMON,
        Option("override", "Config that overrides the value in the file. Can be repeated.", "KEY=VALUE"),
    ],
    _start,
    report=report_message,
    shows_progress=False,
    takes_words=True,
    words="server.properties",
    examples=["config/server.properties", "-daemon config/server.properties --override num.partitions=3"],
)
