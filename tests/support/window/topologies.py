"""Helpers for the Streams application page: real topologies in a JVM, large random topologies, and a parser for the drawn graph."""

import re
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from itertools import combinations
from pathlib import Path
from random import Random
from typing import Final, cast

from PySide6.QtCore import QRectF

from kafkalab import Lab
from kafkalab.engine.telemetry.streams import ProcessorFacts, SubtopologyFacts
from kafkalab.ui.features.streams.graph import GraphNode, TopologyInputs
from kafkalab.ui.features.streams.layout import GraphLayout
from kafkalab.ui.features.streams.tab import TopologyTab
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import GROUP
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.window.live_window import LiveWindow, open_window

APPLICATIONS: Final = ("count", "joins", "windows", "global", "processors")
CLIENT_VERSION: Final = "4.4.0"
"""The first client version that sends the topology description."""
QUICK_GROUPS: Final = {
    "offsets.topic.num.partitions": 1,
    "group.initial.rebalance.delay.ms": 0,
    "group.streams.initial.rebalance.delay.ms": 0,
    "group.streams.min.heartbeat.interval.ms": 500,
    "group.streams.heartbeat.interval.ms": 500,
}
Picture = tuple[set[GraphNode], set[tuple[GraphNode, GraphNode]]]


def topology_tab(context: WindowContext) -> TopologyTab:
    return cast("TopologyTab", context.content(GROUP, "topology"))


@contextmanager
def running_topologies(folder: Path, config: Mapping[str, int]) -> Iterator[tuple[LiveWindow, Program]]:
    """Start ``StreamsTopologies.java`` against a cluster, and yield a window that shows the cluster."""
    source = Path(__file__).parents[2] / "conformance" / "java" / "StreamsTopologies.java"
    jars = apache_kafka.classpath(CLIENT_VERSION, "streams-tests")
    with Lab(brokers=1, controllers=1, port=0, config=config) as lab, open_window(lab, folder) as live:
        for topic in (*"abcdef", "out"):
            lab.create_topic(topic, partitions=2, replication_factor=1)
        command = apache_kafka.java_client(str(source), lab.bootstrap_servers, str(folder / "state"), jars=jars)
        command.insert(1, f"-Djava.io.tmpdir={folder}")
        with Program(command, folder / "topologies.log") as program:
            yield live, program


def watch_joining(live: LiveWindow, program: Program, name: str) -> float:
    """Open an application's page as soon as the application joins its group. Returns the milliseconds from the join until the first frame
    that shows the processors.
    """
    cluster = live.context.cluster
    live.wait(lambda: name in cluster.streams.by_id or not program.is_running, 180)
    joined_ms = next(row.at_ms for row in cluster.timeline if row.link == Link.group(name))
    live.context.show_link(Link.group(name))
    picture = topology_tab(live.context).picture
    # Regions are created during painting.
    live.wait(
        lambda: (
            cluster.streams.by_id[name].facts.processors
            and {region.action.subject.kind for region in picture.regions if region.action.subject in picture.placed.boxes}
            == {"topic", "step"}
        )
    )
    return time.time() * 1000 - joined_ms


def drawn(layout: GraphLayout) -> Picture:
    """Return the graph's nodes and edges, deriving the edges from the line endpoints. Assert that only a frame overlaps other nodes."""
    rects = [QRectF(*box) for node, box in layout.boxes.items() if node.kind != "subtopology"]
    assert not any(rect.intersects(other) for rect, other in combinations(rects, 2))
    assert all(QRectF(0, 0, layout.width, layout.height).contains(rect) for rect in rects)
    starts = {box.right: node for node, box in layout.boxes.items()}
    ends = {box.left: node for node, box in layout.boxes.items()}
    return set(layout.boxes), {(starts[route[0]], ends[route[-1]]) for route in layout.routes.values()}


def described(text: str) -> tuple[ProcessorFacts, ...]:
    """Parse the output of ``Topology.describe()``."""
    processors = []
    part = None
    for line in map(str.strip, text.splitlines()):
        if found := re.match(r"Sub-topology: (\d+)( for global store)?", line):
            part = None if found[2] else found[1]
        elif found := re.fullmatch(r"(Source|Processor|Sink): (\S+) \((topics|topic|stores|extractor class): \[?(.*?)\]?\)", line):
            names = tuple(filter(None, found[4].split(", ")))
            topics = names if found[3].startswith("topic") else ()
            processors.append(ProcessorFacts(found[2], found[1].lower(), part, topics, names if found[3] == "stores" else ()))
        elif line.startswith("--> ") and line != "--> none":
            processors[-1] = processors[-1]._replace(successors=tuple(line[4:].split(", ")))
    return tuple(processors)


def random_topology(rng: Random, processors: int, parts: int) -> TopologyInputs:
    """Generate chains that branch and merge, with a store at every fifth processor. Each subtopology feeds the next, and the last feeds a
    random one.
    """
    facts, subtopologies = [], []
    for part in range(parts):
        names = [f"PROCESSOR-{part}-{number}" for number in range(processors // parts)]
        successors: dict[str, set[str]] = {name: set() for name in names}
        for number, name in enumerate(names[1:], 1):
            for parent in rng.choices(names[max(number - 6, 0) : number], k=rng.choice((1, 1, 1, 2))):
                successors[parent].add(name)
        stores = {name: (f"store-{part}-{rng.randrange(len(names))}",) for name in names[1::5] if successors[name]}
        for name, following in successors.items():
            role = "source" if name == names[0] else "processor" if following else "sink"
            topic = part if role == "source" else part + 1 if part + 1 < parts else rng.randrange(parts + 1)
            topics = () if role == "processor" else (f"topic-{topic}",)
            facts.append(ProcessorFacts(name, role, str(part), topics, stores.get(name, ()), tuple(sorted(following))))
        changelogs = tuple(sorted({f"app-{store}-changelog" for (store,) in stores.values()}))
        subtopologies.append(SubtopologyFacts(str(part), (f"topic-{part}",), changelogs=changelogs))
    return TopologyInputs("app", tuple(subtopologies), tuple(facts))
