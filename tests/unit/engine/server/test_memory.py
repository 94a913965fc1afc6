"""Tests that memory freed by threads is returned to the OS."""

import subprocess
import sys

import pytest

from kafkalab.engine.server.memory import limit_retained_memory

THREADS = 6
SCRIPT = f"""
import os, sys, threading
from kafkalab.engine.server.memory import limit_retained_memory

if sys.argv[1] == "given back":
    assert limit_retained_memory()
b"x" * int("30000000")  # From now on the C library keeps more than before.
before = int(open("/proc/self/statm").read().split()[1])
barrier = threading.Barrier({THREADS})

def work():
    barrier.wait()
    blocks = [b"x" * (1_000_000 + number) for number in range(20)]
    blocks.clear()
    if barrier.wait() == 0:
        print((int(open("/proc/self/statm").read().split()[1]) - before) * os.sysconf("SC_PAGE_SIZE"))
    barrier.wait()

threads = [threading.Thread(target=work) for _ in range({THREADS})]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
"""


def left_behind(how: str) -> int:
    return int(subprocess.run([sys.executable, "-c", SCRIPT, how], capture_output=True, text=True, check=True).stdout)


@pytest.mark.integration
@pytest.mark.skipif(not limit_retained_memory(), reason="the C library is not glibc")
def test_threads_retain_little_freed_memory() -> None:
    kept, given_back = left_behind("kept"), left_behind("given back")
    assert given_back < THREADS * 5_000_000 < kept
