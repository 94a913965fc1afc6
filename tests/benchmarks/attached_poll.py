"""Measures how the cost of polling grows with the size of a synthetic cluster. Decoding the responses is not included.

python -m tests.benchmarks.attached_poll
"""

import time
import tracemalloc

from tests.support.fakes.large_cluster_client import PARTITIONS, SyntheticAttachment

SECONDS = 12


def measure(topics: int) -> None:
    tracemalloc.start()
    attached = SyntheticAttachment(topics, topics // 5)
    attached.run(1)
    size_bytes = tracemalloc.get_traced_memory()[0]
    tracemalloc.stop()
    attached.updates.clear()
    attached.rounds.clear()
    began_s = time.thread_time()
    attached.run(SECONDS)
    window_s = sum(update.cpu_s for update in attached.updates)
    poller_s = time.thread_time() - began_s - window_s
    rounds = len(attached.rounds)
    print(
        f"{topics * PARTITIONS} busy partitions: {size_bytes / 1e6:.0f} MB; CPU time per round: {poller_s / rounds * 1000:.0f} ms in the "
        f"poller, {window_s / rounds * 1000:.0f} ms in the window's model, "
        f"at most {max(update.cpu_s for update in attached.updates) * 1000:.0f} ms at a time"
    )


if __name__ == "__main__":
    measure(500)
    measure(5_000)
