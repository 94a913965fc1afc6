"""``kafka-storage.sh``: formats and inspects a node's directories. Subcommands import their dependencies lazily, for fast startup.

Start in this file, and go on to format.py.
"""

from pathlib import Path
from random import SystemRandom
from typing import Final

from kafkalab.cli.tools.feature_levels import LOOK_UPS
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.engine.common.ids import random_uuid, uuid_to_text

_CONFIG: Final = Option("config", "The node's server.properties.", "FILE", ("c",), required=True)


def _info(call: ToolCall) -> int:
    from kafkalab.cli.tools.storage.info import print_info

    return print_info(call)


def _format(call: ToolCall) -> int:
    from kafkalab.cli.tools.storage.format import FormatOptions, run

    def fail(message: str) -> None:
        other = "The directory belongs to another cluster. Use that cluster's ID, or empty the directory."
        raise ToolError(message, hint=other if message.startswith("Invalid cluster.id") else None)

    if not (cluster_id := call.text("cluster-id", "")):
        raise ToolError(
            "The cluster id is empty.", hint="Check for an unset shell variable. Generate an ID with kafka-storage.sh random-uuid."
        )
    options = FormatOptions(
        cluster_id=cluster_id,
        config=Path(call.text("config", "")),
        standalone=call.has("standalone"),
        no_initial_controllers=call.has("no-initial-controllers"),
        initial_controllers=call.text("initial-controllers"),
        ignore_formatted=call.has("ignore-formatted"),
        features=tuple(call.texts("feature")),
        release_version=call.text("release-version"),
        scram=tuple(call.texts("add-scram")),
    )
    return run(options, tell=lambda line: call.print(line, {"message": line}), complain=fail)


def _random_uuid(call: ToolCall) -> None:
    text = uuid_to_text(random_uuid(SystemRandom()))
    call.print(text, {"uuid": text})


COMMAND: Final = ToolCommand(
    subcommands={
        "info": ToolCommand([_CONFIG], _info, "Show whether the directories are formatted, and for which cluster."),
        "format": ToolCommand(
            [
                _CONFIG,
                Option(
                    "cluster-id",
                    "Cluster ID, which must be the same on all nodes. Generate one with random-uuid.",
                    "ID",
                    ("t",),
                    required=True,
                ),
                Option("standalone", "Make this controller the only initial voter.", aliases=("s",)),
                Option("no-initial-controllers", "Format the node without initial voters, to join an existing quorum.", aliases=("N",)),
                Option("initial-controllers", "Comma-separated list of initial voters.", "ID@HOST:PORT:DIRECTORY", ("I",)),
                Option("ignore-formatted", "Skip directories that are already formatted.", aliases=("g",)),
                Option("release-version", "Initial metadata.version (default: latest).", "RELEASE", ("r",)),
                Option("feature", "Initial feature level. Can be repeated.", "NAME=LEVEL", ("f",)),
                Option(
                    "add-scram", "Initial SCRAM credential, for example SCRAM-SHA-256=[name=alice,password=secret].", "CREDENTIAL", ("S",)
                ),
            ],
            _format,
            "Format the storage directories for a KafkaLab or Apache Kafka node.",
        ),
        **LOOK_UPS,
        "random-uuid": ToolCommand((), _random_uuid, "Generate a cluster ID or directory ID."),
    },
    argparse=True,
    report=report_message,
    shows_progress=False,
    examples=["format --standalone -t $KAFKA_CLUSTER_ID -c config/server.properties"],
)
