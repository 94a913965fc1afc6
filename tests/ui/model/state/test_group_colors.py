"""Tests for the colors of groups."""

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.state.group_colors import GroupColors
from tests.support.window.telemetry_samples import SampleCluster


def colored(colors: GroupColors, group_id: str, topic: str) -> Group:
    group = Group(group_id)
    colors.give(group, topic)
    return group


def test_a_reported_group_gets_a_color() -> None:
    model = ClusterModel()
    SampleCluster().run(model, 500, 250)
    assert model.groups["billing"].color_index == 0


def test_groups_of_different_topics_differ_while_there_are_enough_colors() -> None:
    colors = GroupColors()
    assert [colored(colors, name, name).color_index for name in "abc"] == [0, 1, 2]


def test_groups_of_one_topic_differ_among_many_others() -> None:
    colors = GroupColors()
    first = colored(colors, "first", "orders")
    for name in "abcde":
        colored(colors, name, "other")
    assert colored(colors, "second", "orders").color_index != first.color_index


def test_a_color_stays_until_its_group_is_deleted() -> None:
    colors = GroupColors()
    first = colored(colors, "first", "orders")
    second = colored(colors, "second", "orders")
    colors.release(first)
    colors.give(second, "other")
    assert second.color_index == 1
    assert colored(colors, "third", "orders").color_index == 0
