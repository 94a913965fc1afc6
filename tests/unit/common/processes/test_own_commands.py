"""Tests that find this installation's commands."""

import subprocess
import sys

import pytest

from kafkalab.common.processes.own_commands import commands_directory

FROM_THREADS = """
import sys, threading
from concurrent.futures import ThreadPoolExecutor
from kafkalab.common.processes.own_commands import commands_directory

THREADS = 8
barrier = threading.Barrier(THREADS)

def find(_):
    barrier.wait()
    return commands_directory()

sys.setswitchinterval(1e-6)
with ThreadPoolExecutor(THREADS) as pool:
    print(*{ascii(str(directory)) for directory in pool.map(find, range(THREADS))})
"""


@pytest.mark.integration
def test_services_that_start_together_find_the_commands() -> None:
    # Only the first use of sysconfig in a process can go wrong.
    result = subprocess.run([sys.executable, "-c", FROM_THREADS], capture_output=True, encoding="utf-8", check=False)
    assert result.returncode == 0, result.stderr
    assert result.stdout.strip() == ascii(str(commands_directory()))
