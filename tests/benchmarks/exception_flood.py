"""Measures how many of a hot loop's exceptions are counted. Accepts a command whose last line is ``TOTAL`` and the true number.

Without a command, it runs a Java program that throws and prints as fast as it can. This needs a JDK.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path
from typing import Final

from kafkalab.runner.reading import OutputReading

PROGRAM: Final = """
public class Hot {
    static void fail(int depth, long offset) {
        if (depth > 0) fail(depth - 1, offset);
        if (offset == 20_000) throw new ArithmeticException("the rare one");
        throw new IllegalStateException("Error deserializing value for partition orders-0 at offset " + offset);
    }

    public static void main(String[] arguments) {
        long count = 0;
        for (long end = System.currentTimeMillis() + 8_000; System.currentTimeMillis() < end; count++) {
            try {
                fail(30, count);
            } catch (RuntimeException e) {
                System.err.println("ERROR skipping order " + java.util.UUID.randomUUID());
                new RuntimeException("Listener failed", e).printStackTrace();
            }
        }
        System.err.println("TOTAL " + count);
    }
}
"""


def measure(command: list[str]) -> None:
    counts: Counter[str] = Counter()
    losses = []
    last_lines = [""]

    def take(lines, exceptions) -> None:
        last_lines[:] = [line.text for line in lines[-1:]] or last_lines
        for each in exceptions:
            counts[each.exception.short_type] += each.repeats

    reading = OutputReading(["stdout"], take, lambda: losses.append(True))
    size = 0
    began_s = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        while data := os.read(process.stdout.fileno(), 65_536):
            reading.buffers["stdout"].append(data)
            size += len(data)
    seconds = time.monotonic() - began_s
    reading.close()
    print(f"{size / seconds / 1e6:.1f} MB/s, {counts.total() / seconds:,.0f} exceptions/s")
    print(f"{last_lines[0]}, counted {counts.total()}, {'a lower bound' if losses else 'complete'}: {dict(counts)}")


def main(command: list[str]) -> None:
    with tempfile.TemporaryDirectory() as directory:
        source = Path(directory, "Hot.java")
        source.write_text(PROGRAM, encoding="utf-8")
        measure(command or ["java", str(source)])


if __name__ == "__main__":
    main(sys.argv[1:])
