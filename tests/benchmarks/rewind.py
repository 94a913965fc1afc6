"""How long a jump into the past takes with 1,000 partitions of 3 replicas, until the map is painted.

python -m tests.benchmarks.rewind

The real program records 20 s of its real cluster, in which a client writes to all partitions, a group reads them, and a broker is
killed. On a busy machine only the processor times say something.
"""

from __future__ import annotations

import statistics
import sys
import time
from random import Random
from typing import TYPE_CHECKING

from tests.benchmarks.window_figures import Steps, run_program, until, until_ready

if TYPE_CHECKING:
    from kafkalab.app import DesktopApp

PARTITIONS, JUMPS, HALF_S = 1_000, 30, 10.0


def course(program: DesktopApp) -> Steps:
    from kafkalab.ui.bridge.calls import call
    from kafkalab.ui.model.checkpoints import Checkpoint

    window, gateway, history = program.window, program.gateway, program.window.history
    yield from until_ready(program)
    # The sample traffic takes the topic as it finds it.
    gateway.do(call("create_topic", "orders", PARTITIONS, 3))
    yield from until(lambda: not gateway.under_way)
    gateway.start_workload()
    yield from until(lambda: any(len(group.partitions) == PARTITIONS for group in program.cluster.groups.values()))
    start_ms = history.end_ms
    yield HALF_S
    gateway.do(call("kill", 2))
    yield HALF_S
    end_ms, rng, wall_ms, used_ms = history.end_ms, Random(1), [], []
    for _ in range(JUMPS):
        began, used = time.perf_counter(), time.thread_time()
        window.context.player.show(rng.uniform(start_ms, end_ms))
        window.repaint()
        wall_ms.append((time.perf_counter() - began) * 1000)
        used_ms.append((time.thread_time() - used) * 1000)
        yield 0.2
    for name, times in (("a jump", wall_ms), ("its processor time", used_ms)):
        print(f"{name}: median {statistics.median(times):.0f} ms, longest {max(times):.0f} ms")
    used = time.thread_time()
    size_bytes = Checkpoint(history.live, 0).size_bytes
    print(f"a checkpoint: {(time.thread_time() - used) * 1000:.0f} ms, {size_bytes / 1e6:.2f} MB; {len(history.checkpoints)} were taken")
    assert history.recording is not None
    print(f"frames of {(history.end_ms - history.start_ms) / 1000:.0f} s: {history.recording.size_bytes / 1e6:.1f} MB")
    program.host.kill_all()
    window.leave()


if __name__ == "__main__":
    if sys.argv[1:]:
        sys.exit(__doc__)
    run_program(course)
