"""Shared code for the ``kafka-verifiable-*`` tools. It prints their JSON events and handles deprecated options."""

import json
import sys
import time
from typing import Any, Final

from kafkalab.cli.tools.clients.options import HAS_BEEN_DEPRECATED, accept_older
from kafkalab.cli.tools.frame.call import ToolCall

compact_json: Final = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False).encode


def print_event(name: str, **fields: object) -> None:
    """Print a JSON event and flush it immediately. A test harness may kill the tool at any time, and needs all events up to that point."""
    sys.stdout.write(compact_json({"timestamp": int(time.time() * 1000), "name": name, **fields}) + "\n")
    sys.stdout.flush()


def content_of(message: Any) -> dict[str, str | None]:
    """The key and value of a message, as strings."""
    parts = {"key": message.key(), "value": message.value()}
    return {name: None if data is None else data.decode(errors="replace") for name, data in parts.items()}


def accept_config(call: ToolCall, old: str) -> None:
    """Accept the option ``old`` as a deprecated alias for ``--command-config``."""
    accept_older(call, {old: "command-config"}, notice=HAS_BEEN_DEPRECATED, conflict="Options --{old} and --{new} are mutually exclusive.")
