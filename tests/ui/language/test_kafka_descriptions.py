"""Tests that config descriptions and state diagrams are translated in the app."""

import re

import pytest

from kafkalab.common.resources import resources_dir
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS, ZOOKEEPER_CONFIGS
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS
from kafkalab.engine.coordinator.group.epochs.states import ConsumerGroupState
from kafkalab.engine.coordinator.group.states import GroupState
from kafkalab.engine.coordinator.group.streams.states import StreamsGroupState
from kafkalab.engine.coordinator.transaction.states import TransactionState
from kafkalab.lab.workload.programs.settings import SETTINGS
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.state_diagram import state_label

HANGUL = re.compile("[가-힣]")


def test_every_config_that_a_lesson_names_has_a_korean_description(korean):
    resources = resources_dir()
    assert resources is not None
    lessons = "\n".join(path.read_text(encoding="utf-8") for path in (resources / "lessons").glob("*.md"))
    words = set(re.findall(r"\w+(?:\.\w+)*", lessons, re.ASCII))
    configs = (*BROKER_CONFIGS.values(), *ZOOKEEPER_CONFIGS.values(), *TOPIC_CONFIGS.values())
    # Internal broker configs have no description in any language.
    descriptions = [(config.name, config.doc) for config in configs if config.doc or not config.is_internal]
    descriptions += [(name, setting.meaning) for settings in SETTINGS.values() for name, setting in settings.items()]
    named = [(name, text) for name, text in descriptions if name in words]

    assert {"broker.session.timeout.ms", "zookeeper.connect", "retention.ms", "acks"} <= {name for name, _ in named}
    assert [name for name, text in named if not HANGUL.search(tr(text))] == []
    assert [name for name, text in named if HANGUL.search(text)] == [], "DescribeConfigs sends the English text"


@pytest.mark.parametrize("states", [GroupState, ConsumerGroupState, StreamsGroupState, TransactionState])
def test_every_state_in_a_diagram_has_a_distinct_korean_label(korean, states):
    labels = {state_label(str(state)) for state in states}
    assert len(labels) == len(states)
    assert [label for label in labels if not HANGUL.search(label)] == []
