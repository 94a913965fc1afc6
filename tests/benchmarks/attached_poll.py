"""Measures how the cost of polling grows with the size of a synthetic cluster. Decoding the responses is not included.

python -m tests.benchmarks.attached_poll
"""

from __future__ import annotations

import time
import tracemalloc

from tests.support.fakes.large_cluster_client import PARTITIONS, SyntheticAttachment

ROUNDS = 6


def measure(topics: int) -> None:
    tracemalloc.start()
    attached = SyntheticAttachment(topics, topics // 5)
    attached.run(1)
    size_bytes = tracemalloc.get_traced_memory()[0]
    tracemalloc.stop()
    poller_s = window_s = 0.0
    attached.client.now_s += 1
    for _ in range(ROUNDS):
        began_s = time.thread_time()
        attached.client.now_s += attached.poller.step()
        polled_s = time.thread_time()
        attached.model.apply(*attached.reader.drain(), attached.client.now_s * 1000)
        poller_s += polled_s - began_s
        window_s += time.thread_time() - polled_s
    print(
        f"{topics * PARTITIONS} partitions: {size_bytes / 1e6:.0f} MB; CPU time per round of all offsets: "
        f"{poller_s / ROUNDS * 1000:.0f} ms in the poller, {window_s / ROUNDS * 1000:.0f} ms in the window's model"
    )


if __name__ == "__main__":
    measure(500)
    measure(5_000)
