"""Measures the time to rewind and repaint the map with 1,000 partitions of 3 replicas.

    python -m tests.benchmarks.rewind [SECONDS]

The app records a real cluster for SECONDS (default 20), while a client writes to all partitions and a group reads them. A broker is killed
halfway through. On a busy machine only the CPU times are meaningful.
"""

import statistics
import sys
import time
from functools import partial
from random import Random
from typing import TYPE_CHECKING

from tests.benchmarks.window_figures import Steps, run_program, until, until_ready

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp

PARTITIONS, JUMPS, SECONDS = 1_000, 30, 20


def course(seconds: int, program: DesktopApp) -> Steps:
    from kafkalab.ui.bridge.calls import call
    from kafkalab.ui.model.rewind.checkpoints import Checkpoint
    from kafkalab.ui.model.rewind.history import PACK_S

    window, gateway, history = program.window, program.gateway, program.window.history
    yield from until_ready(program)
    gateway.start_workload()
    yield from until(lambda: "demo-orders" in program.cluster.topics)
    gateway.set_workload_rate(200)
    gateway.do(call("add_partitions", "demo-orders", PARTITIONS))
    yield from until(lambda: any(len(group.partitions) == PARTITIONS for group in program.cluster.groups.values()))
    start_ms = history.end_ms
    yield seconds / 2
    gateway.do(call("kill", 2))
    yield seconds / 2
    end_ms, rng, wall_ms, used_ms = history.end_ms, Random(1), [], []
    for _ in range(JUMPS):
        began, used = time.perf_counter(), time.thread_time()
        window.context.player.show(rng.uniform(start_ms, end_ms))
        window.repaint()
        wall_ms.append((time.perf_counter() - began) * 1000)
        used_ms.append((time.thread_time() - used) * 1000)
        yield 0.2
    window.context.player.go_live()
    taking_ms, packing_ms = [], []
    for _ in range(JUMPS):
        used = time.thread_time()
        checkpoint, is_packed = Checkpoint(history.live, 0), False
        taking_ms.append((time.thread_time() - used) * 1000)
        while not is_packed:
            used = time.thread_time()
            is_packed = checkpoint.pack(PACK_S)
            packing_ms.append((time.thread_time() - used) * 1000)
        yield 0.1
    figures = {"a jump": wall_ms, "its CPU time": used_ms, "taking a checkpoint": taking_ms, "packing, in one frame": packing_ms}
    for name, times in figures.items():
        print(f"{name}: median {statistics.median(times):.0f} ms, longest {max(times):.0f} ms")
    print(f"{len(history.checkpoints)} checkpoints: {sum(saved.size_bytes for saved in history.checkpoints) / 1e6:.1f} MB")
    assert history.recording is not None
    print(f"frames of {(history.end_ms - history.start_ms) / 1000:.0f} s: {history.recording.size_bytes / 1e6:.1f} MB")
    program.host.kill_all()
    window.leave()


if __name__ == "__main__":
    if sys.argv[2:] or not all(map(str.isdecimal, sys.argv[1:])):
        sys.exit(__doc__)
    run_program(partial(course, int(sys.argv[1]) if sys.argv[1:] else SECONDS))
