"""``connect-distributed.sh``: runs the real Apache Kafka Connect worker."""

from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.java_programs import JAR_OPTIONS, run_java
from kafkalab.cli.tools.server_start import DAEMON
from kafkalab.common.endpoints import LOCALHOST, LOOPBACK
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.properties import properties_text, read_properties


def worker_command(mode: str, words: str, example: str) -> ToolCommand:
    """Build the tool definition for a Connect worker in ``distributed`` or ``standalone`` mode."""
    return ToolCommand(
        [DAEMON, *JAR_OPTIONS],
        partial(_run_worker, mode),
        report=report_message,
        shows_progress=False,
        takes_words=True,
        words=words,
        examples=[example],
    )


def _run_worker(mode: str, call: ToolCall) -> int:
    from kafkalab.cluster.java.guard import with_guard
    from kafkalab.cluster.java.listeners import loopback_listeners
    from kafkalab.cluster.java.runtime import find_java
    from kafkalab.cluster.java.settings import REST_PORT
    from kafkalab.cluster.plan.ports import is_port_free

    if not call.words:
        raise UsageError(f"USAGE: {call.program} [-daemon] connect-{mode}.properties")
    file, *connectors = call.words
    try:
        settings = {key: value for key, value, _ in read_properties(Path(file))}
    except ConfigError as e:
        raise ToolError(
            str(e),
            hint="See the config directory of the Kafka distribution for examples, or use kafkalab serve --connect, which needs no file.",
        ) from e
    if "listeners" not in settings:
        settings = with_guard(settings, None)
        if not is_port_free(LOCALHOST, REST_PORT):
            hint = f"Stop that process, or add listeners=http://{LOOPBACK}:{REST_PORT + 1} to {file}."
            raise ToolError(f"Port {REST_PORT} is in use by another process.", hint=hint)

    def words_in(folder: Path) -> list[str]:
        if "listeners" not in settings:
            # Listen on loopback only. By default, Connect's REST API listens on all interfaces without authentication, so anyone could read
            # the user's files through a file connector.
            settings["listeners"] = loopback_listeners(find_java(), REST_PORT)
        (folder / "worker.properties").write_text(properties_text(settings), encoding="ascii")
        return [str(folder / "worker.properties"), *connectors]

    main_class = f"org.apache.kafka.connect.cli.Connect{mode.title()}"
    return run_java(call, JavaKind.CONNECT, main_class, words_in, [f"connect-{mode}", "--", *call.words])


COMMAND: Final = worker_command("distributed", "connect-distributed.properties", "config/connect-distributed.properties")
