"""Kills the app before each step of starting and resetting the demo, and checks that the next start has one demo topic."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from kafkalab.cluster.data_dir.traffic_state import TrafficStore, read_traffic_state
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.cluster import ClusterHost
from kafkalab.lab.workload.app_demo import TOPIC_CONFIG, AppDemo
from kafkalab.lab.workload.traffic import TOPIC
from tests.support.kills import kills
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

CONFIG = {"offsets.topic.num.partitions": "1", "group.initial.rebalance.delay.ms": "0"}


@contextmanager
def cluster(folder: Path) -> Iterator[ClusterHost]:
    with closing(ClusterHost(ClusterOptions(brokers=1, controllers=1, port=0, data_dir=folder, config=CONFIG))) as lab:
        lab.start()
        lab.wait_until_ready()
        yield lab


def is_complete(demo: AppDemo) -> bool:
    return len(demo.status().clients) == 4


def check_next_start(folder: Path) -> None:
    with cluster(folder) as lab, closing(AppDemo(lab)) as demo:
        demo.start_if_unused()
        assert demo.is_running
        wait_for(lambda: is_complete(demo), "the demo's clients")
        topics = {name: topic.topic_id for name, topic in lab.describe().topics.items() if not name.startswith("__")}
        assert topics == {TOPIC: demo.status().topic_id}
        assert read_traffic_state(folder).expiring_topic_id == topics[TOPIC]


def test_the_first_start(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab, closing(AppDemo(lab)) as demo:
            kill.arm()
            demo.start_if_unused()
            wait_for(lambda kill=kill, demo=demo: kill.has_happened or is_complete(demo), "the demo's clients")
        check_next_start(kill.folder)


def test_a_reset(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab, closing(AppDemo(lab)) as demo:
            demo.start()
            wait_for(lambda demo=demo: is_complete(demo), "the demo's clients")
            kill.arm()
            demo.reset((), ())
            wait_for(lambda kill=kill, demo=demo: kill.has_happened or is_complete(demo), "the demo's clients")
        check_next_start(kill.folder)


@pytest.mark.parametrize(("config", "records"), [({}, 0), (TOPIC_CONFIG, 1)])
def test_a_topic_that_the_user_created_after_the_kill_is_left_alone(tmp_path: Path, config: dict[str, str], records: int) -> None:
    TrafficStore(tmp_path).update(requested_topic=TOPIC)
    with cluster(tmp_path) as lab, closing(AppDemo(lab)) as demo:
        topic_id = lab.create_topic(TOPIC, 3, config=config).topic_id
        for _ in range(records):
            lab.produce(TOPIC, "mine")
        demo.reset((), ())
        wait_for(lambda: is_complete(demo), "the demo's clients")
        assert demo.status().topic_id != topic_id
        assert lab.describe().topics[TOPIC].topic_id == topic_id
