"""Benchmarks the Streams application page. Measures the time to lay out 200 processors, and the time from when a real application joins its
group until its topology graph appears.

python -m tests.benchmarks.streams_page [--no-java]
"""

import argparse
import os
import tempfile
import time
from pathlib import Path
from random import Random
from statistics import median
from typing import Final

from PySide6.QtWidgets import QApplication

from kafkalab.ui.features.streams.described_graph import described_graph
from kafkalab.ui.features.streams.graph import PROCESSORS_MAX
from kafkalab.ui.features.streams.graph_picture import GraphPicture
from kafkalab.ui.features.streams.node_texts import NodeText
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.window.topologies import APPLICATIONS, random_topology, running_topologies, watch_joining

SEEDS: Final = 10


def measure_layouts() -> None:
    """Measure the time to turn a topology description into painted paths."""
    picture = GraphPicture(ClusterModel())
    for processors, parts in ((200, 1), (200, 10), (PROCESSORS_MAX, 1)):
        spans_ms, used = [], time.process_time()
        for seed in range(SEEDS):
            clues, began = random_topology(Random(seed), processors, parts), time.perf_counter()
            graph = described_graph(clues)
            picture.show_graph(graph, {node: NodeText((node.name,), (), "") for node in graph.successors})
            spans_ms.append((time.perf_counter() - began) * 1000)
        figures = f"median {median(spans_ms):.1f} ms, longest {max(spans_ms):.1f} ms"
        print(f"{processors} processors in {parts} sub-topologies: {figures}; CPU {(time.process_time() - used) * 1000 / SEEDS:.1f} ms")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--no-java", action="store_true")
    given = parser.parse_args()
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    QApplication([])
    measure_layouts()
    if not given.no_java:
        with tempfile.TemporaryDirectory() as folder, running_topologies(Path(folder), {}) as (live, program):
            for name in APPLICATIONS:
                print(f"{name}: drawn {watch_joining(live, program, name):.0f} ms after its join")


if __name__ == "__main__":
    main()
