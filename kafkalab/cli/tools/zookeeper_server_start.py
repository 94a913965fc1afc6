"""``zookeeper-server-start.sh``: runs a single ZooKeeper server using the ``dataDir`` from its properties file."""

from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.server_start import DAEMON, log_as_server, run_server
from kafkalab.engine.common.config import ConfigError


def _start(call: ToolCall) -> int:
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.standalone.zookeeper import single_zookeeper_spec

    if len(call.words) != 1:
        raise UsageError(f"USAGE: {call.program} [-daemon] zookeeper.properties")
    log_as_server()
    try:
        spec = single_zookeeper_spec({key: value.strip() for key, value in load_properties(call.words[0]).items()})
    except (ConfigError, HostError) as e:
        # ZooKeeper's exit status for an invalid config file.
        raise ToolError(f"Invalid config, exiting abnormally: {e}", status=2) from e
    return run_server(call, spec, ["zookeeper-server-start", "--", *call.words])


COMMAND: Final = ToolCommand(
    [DAEMON],
    _start,
    report=report_message,
    shows_progress=False,
    takes_words=True,
    words="zookeeper.properties",
    examples=["config/zookeeper.properties", "-daemon config/zookeeper.properties"],
)
