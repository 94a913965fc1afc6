"""Tests that the textbook failover does what its text says."""

from unittest.mock import Mock

import pytest

from kafkalab import Lab
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.learn.lessons.catalogue import figure
from tests.support.timeouts import expire_session
from tests.support.waiting import wait_for


def leaders(lab: Lab) -> dict[str, list[int]]:
    return {name: [partition.leader for partition in topic.partitions] for name, topic in lab.describe().topics.items()}


def test_the_failover_figure_is_translated() -> None:
    assert figure("textbook-failover", "ko").read().title != figure("textbook-failover", "en").read().title


@pytest.mark.integration
def test_killing_broker_3_moves_the_leaders_as_described() -> None:
    lesson = figure("textbook-failover", "en").read()
    with Lab(brokers=lesson.options.brokers, controllers=1, port=0) as lab:
        for order in lesson.head.prepare:
            if (asked := order.call(Mock())).name in COMMANDS:
                asked.execute(lab)
        assert [topic.replication_factor for _, topic in sorted(lab.describe().topics.items())] == [2, 2, 3]
        wait_for(lambda: leaders(lab) == {"topic-a": [1], "topic-b": [3, 3], "topic-c": [3, 2, 1]}, "the first leaders")
        lab.kill(3)
        expire_session(lab, 3)
        wait_for(lambda: leaders(lab) == {"topic-a": [1], "topic-b": [1, 1], "topic-c": [2, 2, 1]}, "the new leaders")
