"""Tests that, under random faults, each rewound page matches what it showed live at that moment."""

import logging
import os
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from random import Random
from typing import Final

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.lab.workload.traffic import Workload
from tests.support.window.live_window import WindowHost
from tests.support.window.rewinding import RewindJudge, feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

_log = logging.getLogger(__name__)
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

FAULTS: Final = int(os.environ.get("KAFKALAB_REWIND_FAULTS", "10"))
SEED: Final = int(os.environ.get("KAFKALAB_REWIND_SEED", "1"))
CONFIG: Final = {"broker.session.timeout.ms": 1_500, "broker.heartbeat.interval.ms": 300, "offsets.topic.num.partitions": 4}
PAGES_MIN: Final = 20


@pytest.mark.integration
def test_rewind_reproduces_every_page_of_a_sample_cluster(qapp: QApplication, tmp_path: Path) -> None:
    rng, cluster = Random(SEED), SampleCluster(topics=[TopicSpec("orders", 2)], session_timeout_ms=1_000)
    with hand_fed_window(NotingHost(), tmp_path) as window:
        judge = RewindJudge(window)
        feed(window, cluster, 1_000)
        for damage, repair in rng.sample([(cluster.kill, cluster.restart), (cluster.pause, cluster.resume)], 2):
            damage(broker := rng.randint(1, 3))
            cluster.begin_transaction("payments", ("orders", 0))
            feed(window, cluster, rng.uniform(500, 2_500))
            judge.watch()
            window.history.take_checkpoint()
            repair(broker)
            cluster.end_transaction("payments")
            feed(window, cluster, 1_000)
        cluster.delete_topic("orders")
        feed(window, cluster, 500)
        assert judge.compare(rng) >= 2 * PAGES_MIN


def _fault(lab: Lab, rng: Random) -> tuple[Callable[[], object], Callable[[], object]]:
    """Return functions that inject and repair a random fault."""
    node, other = rng.sample([*lab.broker_ids, *lab.controller_ids], 2)
    name = f"topic-{rng.randrange(10**6)}"
    return rng.choice(
        [
            (partial(lab.kill, node), partial(lab.restart, node)),
            (partial(lab.kill, node), partial(lab.restart, node)),
            (partial(lab.pause, node), partial(lab.resume, node)),
            (partial(lab.isolate, node), lab.heal),
            (partial(lab.delay, node, other, 300), lab.heal),
            (partial(lab.add_rule, api="Produce", error="NOT_ENOUGH_REPLICAS", times=20), lab.clear_rules),
            (partial(lab.create_topic, name, partitions=2, replication_factor=1), partial(lab.delete_topic, name)),
        ]
    )


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.timeout(1200 + 30 * FAULTS)
def test_rewind_reproduces_every_page_of_a_real_cluster(qapp: QApplication, tmp_path: Path) -> None:
    rng = Random(SEED)
    with (
        Lab(brokers=3, controllers=3, port=0, config=CONFIG, schema_registry=True) as lab,
        hand_fed_window(WindowHost(lab), tmp_path) as window,
        ThreadPoolExecutor() as pool,
    ):
        reader, traffic, judge = lab.hub.open_reader(), Workload(lab.bootstrap_servers), RewindJudge(window)

        def pump_while(is_going: Callable[[], object]) -> None:
            while is_going():
                reader.wait_changed(0.05)
                window.apply(window.history.apply(*reader.drain(), time.time() * 1000))
                QApplication.processEvents()

        def execute(act: Callable[[], object]) -> None:
            # A command may fail while nodes are down. Rewinding must reproduce that too.
            done, until_s = pool.submit(act), time.monotonic() + rng.uniform(0.2, 3)
            pump_while(lambda: not done.done() or time.monotonic() < until_s)

        try:
            execute(traffic.start)
            pump_while(lambda: not window.cluster.groups)
            for _ in range(FAULTS):
                for act in _fault(lab, rng):
                    execute(act)
                    judge.watch()
        finally:
            traffic.close()
            reader.close()
        pages = judge.compare(rng)
        _log.info("%d moments, %d pages", len(judge.seen), pages)
        assert pages >= 2 * FAULTS * PAGES_MIN
