"""Runs a learner's script with a short queue in each producer of confluent-kafka: ``python short_queue.py LENGTH SCRIPT…``.

It takes 100,000 records to fill a queue of the default length. This file runs in the learner's Python, so it imports nothing of KafkaLab's.
"""

from __future__ import annotations

import runpy
import sys
from pathlib import Path
from typing import Any


def _with_queue(producer_class: Any, length: int) -> type:
    def initialize(self: object, conf: dict[str, object] | None = None, **more: object) -> None:
        producer_class.__init__(self, {**(conf or {}), **more, "queue.buffering.max.messages": length})

    return type(producer_class.__name__, (producer_class,), {"__init__": initialize})


def main() -> None:
    length = int(sys.argv[1])
    del sys.argv[:2]
    script = Path(sys.argv[0]).resolve()
    # An isolated Python does not put a script's directory on the path.
    if Path(sys.path[0]).resolve() == Path(__file__).resolve().parent:
        sys.path[0] = str(script.parent)
    import confluent_kafka

    for name in ("Producer", "SerializingProducer"):
        setattr(confluent_kafka, name, _with_queue(getattr(confluent_kafka, name), length))
    runpy.run_path(str(script), run_name="__main__")


if __name__ == "__main__":
    main()
