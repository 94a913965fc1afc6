"""Tests that the built-in consumers which were added to a group are listed as one row."""

import pytest

from kafkalab.ui.itemmodels.sidebar_rows import application_rows
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.built_in_groups import row_members


@pytest.fixture
def cluster() -> ClusterModel:
    cluster = ClusterModel()
    for name, client_id, group_id in (
        ("demo-billing", "demo-consumer-1", "demo-billing"),
        ("consumer-1", "consumer-1", "readers"),
        ("consumer-2", "consumer-2", "readers"),
        ("consumer-3", "consumer-3", "demo-billing"),
        ("consumer-4", "rdkafka", "audit"),
    ):
        cluster.groups[group_id] = Group(group_id)
        cluster.applications[name] = Application(name, instances=("1",), client_ids=frozenset({client_id}), groups=(group_id,))
    return cluster


def test_the_table_has_one_row_per_group(cluster: ClusterModel) -> None:
    assert {link: [member.name for member in members] for link, members in row_members(cluster).items()} == {
        Link.application("demo-billing"): ["demo-billing", "consumer-3"],
        Link.application("consumer-4"): ["consumer-4"],
        Link.group("readers"): ["consumer-1", "consumer-2"],
    }


def test_the_sidebar_folds_the_consumers_into_their_group(cluster: ClusterModel) -> None:
    rows = application_rows(cluster, lambda _: True, hides_status=False)
    assert [row.face.key for row in rows] == [Link.group("readers"), Link.application("consumer-4"), Link.application("demo-billing")]
    assert [child.face.text for child in rows[0].children] == ["consumer-1", "consumer-2"]
    assert not rows[0].face.starts_expanded
