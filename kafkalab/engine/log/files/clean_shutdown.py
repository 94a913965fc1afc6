"""The clean shutdown marker file. At startup, recovery is skipped for any log directory that contains this file."""

import json
from typing import Final

CLEAN_SHUTDOWN_FILE: Final = ".kafka_cleanshutdown"
NO_BROKER_EPOCH: Final = -1


def marker_content(broker_epoch: int) -> bytes:
    """Build the contents of the clean shutdown marker file."""
    return json.dumps({"version": 0, "brokerEpoch": broker_epoch}, separators=(",", ":")).encode()


def parse_broker_epoch(content: bytes) -> int | None:
    """Return the broker epoch stored in a clean shutdown marker, or -1 if the epoch was unknown at shutdown. Return None if the marker has
    no epoch, as in older Kafka versions.
    """
    try:
        fields = json.loads(content)
    except ValueError:
        return None
    if not isinstance(fields, dict):
        return None
    epoch = fields.get("brokerEpoch", NO_BROKER_EPOCH)
    return epoch if isinstance(epoch, int) else NO_BROKER_EPOCH
