"""Tests for logging to a pipe that is not being read."""

import subprocess
import sys

import pytest

from kafkalab.common.processes.log_format import LINES_WAITING_MAX

pytestmark = pytest.mark.integration

PROGRAM = """
import logging, sys
from kafkalab.common.processes.log_format import log_to_stderr
log_to_stderr("%(message)s")
for number in range(int(sys.argv[1])):
    logging.warning("line %d %s", number, "x" * 100)
print("logged", flush=True)
if sys.stdin.readline():
    logging.warning("last")
"""


def start(lines: int) -> subprocess.Popen[str]:
    pipe = subprocess.PIPE
    return subprocess.Popen([sys.executable, "-c", PROGRAM, str(lines)], stdin=pipe, stdout=pipe, stderr=pipe, text=True)


def test_a_program_whose_log_is_never_read_works_and_ends() -> None:
    with start(3 * LINES_WAITING_MAX) as program:
        assert program.stdout.readline() == "logged\n"
        program.stdin.close()
        assert program.wait(60) == 0


def test_a_late_reader_gets_the_first_lines_in_order_and_the_count_of_the_others() -> None:
    total = 3 * LINES_WAITING_MAX
    with start(total) as program:
        assert program.stdout.readline() == "logged\n"
        first = [program.stderr.readline() for _ in range(LINES_WAITING_MAX)]
        program.stdin.write("go on\n")
        program.stdin.close()
        *lines, last = [*first, *program.stderr]
    assert [int(line.split()[1]) for line in first] == list(range(LINES_WAITING_MAX))
    assert sum(int(line.split()[0]) if "were dropped" in line else 1 for line in lines) == total
    assert last == "last\n"
