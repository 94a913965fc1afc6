"""Measures what reading its output costs a program that prints 1 GB under ``kafkalab exec``. Accepts the number of megabytes.

The program writes blocks of 64 kB to the null device as fast as it can, so the times are the worst case. It ends with an exception, which
the summary must show.
"""

import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

import psutil

MEGABYTES: Final = 1_000
SAMPLE_S: Final = 0.1
PROGRAM: Final = """
import sys, time
shape, megabytes, result = sys.argv[1:]
block = (b"x" * 79 + (b"\\n" if shape == "lines" else b"x")) * 800
began = time.monotonic()
for _ in range(int(megabytes) * 1_000_000 // len(block)):
    sys.stdout.buffer.write(block)
sys.stdout.flush()
with open(result, "w") as file:
    file.write(str(time.monotonic() - began))
{}["last words"]
"""


class Result(NamedTuple):
    printing_s: float
    cpu_s: float
    """The CPU time of KafkaLab's process, including the cluster's start."""
    peak_mb: float
    is_exception_reported: bool


def measure(shape: str, megabytes: int, option: str) -> Result:
    with tempfile.TemporaryDirectory() as directory:
        result = Path(directory, "seconds")
        command = [
            sys.executable,
            "-m",
            "kafkalab",
            "exec",
            option,
            "--",
            sys.executable,
            "-c",
            PROGRAM,
            shape,
            str(megabytes),
            str(result),
        ]
        peak_bytes = 0
        cpu_s = 0.0
        with open(os.devnull, "wb") as null, psutil.Popen(command, stdout=null, stderr=subprocess.PIPE, text=True) as process:
            while process.poll() is None:
                with suppress(psutil.Error):
                    peak_bytes = max(peak_bytes, process.memory_info().rss)
                    times = process.cpu_times()
                    cpu_s = times.user + times.system
                time.sleep(SAMPLE_S)
            summary = process.stderr.read().partition("kafkalab exec:")[2]
        return Result(float(result.read_text(encoding="utf-8")), cpu_s, peak_bytes / 1e6, "last words" in summary)


def main(megabytes: int = MEGABYTES) -> None:
    for shape, option in (("lines", "--no-read-output"), ("lines", "--read-output"), ("endless", "--read-output")):
        result = measure(shape, megabytes, option)
        print(
            f"{shape:8}{option:18}printing {result.printing_s:6.2f} s, CPU {result.cpu_s:5.1f} s, peak {result.peak_mb:4.0f} MB, "
            f"exception reported: {result.is_exception_reported}"
        )


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
