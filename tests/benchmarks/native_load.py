"""Runs the workloads of throughput.py with librdkafka's C clients, which use less CPU than a Python client."""

import re
import subprocess
import tempfile
import time
from itertools import cycle, islice
from pathlib import Path
from typing import Any

from tests.benchmarks.load import BATCH_SETTINGS, CONSUME_SETTINGS, PIPELINED_SETTINGS, varied_sizes
from tests.benchmarks.storage import Load

_TOTALS = re.compile(r"^% (\d+) messages.*?(?:(\d+) failed.*)?: (\d+) msgs/s (?:and |\()([\d.]+) MB/s", re.MULTILINE)


def run(program: str, otherwise: Load, kind: str, bootstrap: str, topic: str, *arguments: str) -> dict[str, Any]:
    """Take the same arguments as load.py, and delegate unsupported workloads to ``otherwise``."""
    match kind, *arguments:
        case "batch", records, size, acks:
            words, settings = ["-P", "-s", size], {**BATCH_SETTINGS, "acks": acks}
        case "pipelined", records, acks:
            words, settings = ["-P", "-s", "100", "-p", "0"], {**PIPELINED_SETTINGS, "acks": acks}
        case "single", records, acks:
            words, settings = ["-P", "-s", "100", "-p", "0"], {**PIPELINED_SETTINGS, "acks": acks, "max.in.flight": 1}
        case "consume", records:
            words, settings = ["-C", "-p", "0", "-o", "beginning"], CONSUME_SETTINGS
        case "varied", records, size, acks:
            return _produce_varied(bootstrap, topic, int(records), int(size), acks)
        case _:
            return otherwise(kind, bootstrap, topic, *arguments)
    command = [program, "-b", bootstrap, "-t", topic, "-c", records, *words, *(f"-X{key}={value}" for key, value in settings.items())]
    printed = subprocess.run(command, check=True, capture_output=True, text=True, timeout=600).stdout
    count, failed, rate, megabytes = _TOTALS.findall(printed)[-1]
    assert int(count) >= int(records) and not int(failed or 0), printed
    return {"records_per_second": int(rate), "requests_per_second": int(rate), "mb_per_second": float(megabytes)}


def _produce_varied(bootstrap: str, topic: str, records: int, size: int, acks: str) -> dict[str, Any]:
    """Send a file's lines with kcat, because all records of ``rdkafka_performance`` have one size. The time includes kcat's start."""
    settings = {**BATCH_SETTINGS, "acks": acks}
    lines = [b"x" * each + b"\n" for each in varied_sizes(size)]
    with tempfile.TemporaryDirectory() as directory:
        path = Path(directory, "records.txt")
        path.write_bytes(b"".join(islice(cycle(lines), records)))
        command = ["kcat", "-P", "-b", bootstrap, "-t", topic, *(f"-X{key}={value}" for key, value in settings.items()), "-l", str(path)]
        began_s = time.perf_counter()
        subprocess.run(command, check=True, timeout=600)
        return {"records_per_second": records / (time.perf_counter() - began_s)}
