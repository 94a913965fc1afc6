"""Default configs for Connect workers and the word count demo. User configs override them."""

from collections.abc import Mapping
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.analysis.telemetry.java import JavaKind

MAIN_CLASSES: Final = {
    JavaKind.CONNECT: "org.apache.kafka.connect.cli.ConnectDistributed",
    JavaKind.WORD_COUNT: "org.apache.kafka.streams.examples.wordcount.WordCountDemo",
}
REST_PORT: Final = 8083
WORKERS_GROUP: Final = "connect-cluster"
WORD_COUNT_ID: Final = "streams-wordcount"
_STORES: Final = {"config": "configs", "offset": "offsets", "status": "status"}


def connect_folder(name: str) -> Path:
    """Return a per-user Connect directory that all clusters share. ``name`` is ``plugins`` or ``files``."""
    return Path(platformdirs.user_data_dir("kafkalab", appauthor=False), "connect", name)


def worker_settings(group: str, plugins: Path, replicas: int, security: Mapping[str, str]) -> dict[str, str]:
    """The default worker config.

    :raises OSError: if the plug-in directory cannot be read.
    """
    # Each worker group needs its own internal topics.
    stem = "connect" if group == WORKERS_GROUP else group
    return {
        "group.id": group,
        **{f"{store}.storage.topic": f"{stem}-{name}" for store, name in _STORES.items()},
        **{f"{store}.storage.replication.factor": str(replicas) for store in _STORES},
        "offset.storage.partitions": "5",
        **{f"{part}.converter": "org.apache.kafka.connect.json.JsonConverter" for part in ("key", "value")},
        **{f"{part}.converter.schemas.enable": "false" for part in ("key", "value")},
        "plugin.path": str(plugins),
        # Scanning for plugins that have no manifest takes several seconds, so skip the scan if the plugin directory is empty.
        "plugin.discovery": "hybrid_warn" if any(plugins.iterdir()) else "service_load",
        # Shorten the offset commit interval and the delay before a dead worker's tasks are reassigned, so that users see results quickly.
        # Kafka's defaults are one minute and five minutes, respectively.
        "offset.flush.interval.ms": "1000",
        "scheduled.rebalance.max.delay.ms": "10000",
        **{prefix + key: value for prefix in ("", "producer.", "consumer.", "admin.") for key, value in security.items()},
    }


def word_count_settings(protocol: str, state: Path, security: Mapping[str, str]) -> dict[str, str]:
    """Return the default config for the word count demo.

    :param protocol: ``classic`` or ``streams``. With ``streams``, the broker sets the session timeout.
    """
    session = {"session.timeout.ms": "10000"} if protocol.lower() == "classic" else {}
    return {"group.protocol": protocol, "state.dir": str(state), "commit.interval.ms": "1000", **session, **security}
