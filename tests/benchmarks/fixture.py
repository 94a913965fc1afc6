"""Measures the pytest fixture's overhead between tests: ``python -m tests.benchmarks.fixture``."""

import statistics
import time
from collections.abc import Callable
from contextlib import closing

from kafkalab import Lab
from kafkalab.testing.pool import LabPool

ROUNDS = 15


def use(lab: Lab) -> None:
    lab.create_topic("orders", 3)
    lab.set_offsets("billing", {"orders-0": 0})


TESTS: dict[str, Callable[[Lab], None]] = {
    "nothing": lambda lab: None,
    "a topic and a group": use,
    "a killed broker (new cluster)": lambda lab: lab.kill(1),
}


def main() -> None:
    for brokers in (1, 3):
        options = {"brokers": brokers, "controllers": 1}
        with closing(LabPool()) as pool:
            pool.give_back(options, lab := pool.take(options))
            for name, test in TESTS.items():
                wall_ms, processor_ms = [], []
                for _ in range(ROUNDS):
                    test(lab)
                    began, used = time.perf_counter(), time.process_time()
                    pool.give_back(options, lab := pool.take(options))
                    wall_ms.append((time.perf_counter() - began) * 1000)
                    processor_ms.append((time.process_time() - used) * 1000)
                figures = f"median {statistics.median(wall_ms):.1f} ms, slowest {max(wall_ms):.1f} ms"
                print(f"brokers={brokers}, after {name}: {figures}, CPU {statistics.median(processor_ms):.1f} ms")


if __name__ == "__main__":
    main()
