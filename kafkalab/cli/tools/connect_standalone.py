"""``connect-standalone.sh``: runs the real Apache Kafka Connect worker with the connectors defined in the given files."""

from typing import Final

from kafkalab.cli.tools.connect_distributed import worker_command

COMMAND: Final = worker_command(
    "standalone",
    "connect-standalone.properties [CONNECTOR.properties …]",
    "config/connect-standalone.properties config/connect-file-source.properties config/connect-file-sink.properties",
)
