"""Tests for the order of the topics and partitions on an application's Overview tab."""

from collections.abc import Mapping

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, PartitionReads, TopicReads, TopicWrites
from kafkalab.ui.features.clients.partitions import read_rows, write_rows
from kafkalab.ui.features.clients.path import application_route
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Topic

CHANGELOG = "app-counts-changelog"
REPARTITION = "app-counts-repartition"
READ = (CHANGELOG, REPARTITION, "pulses", "temperatures")
WRITTEN = {CHANGELOG: 90, REPARTITION: 80, "vitals": 1, "warnings": 2}


def streams_model(lags: Mapping[str, int]) -> ClusterModel:
    model = ClusterModel()
    for name in (*READ, *WRITTEN):
        model.topics[name] = Topic(name, partitions={0: Partition(name, 0)})
    reads = []
    for name in READ:
        lag = lags.get(name, 0)
        partition = PartitionReads(0, position=500 - lag, committed=500 - lag, lag=lag, end_offset=500)
        reads.append(TopicReads(name, "app", 500, lag=lag, partitions=(partition,)))
    writes = tuple(TopicWrites(name, records, by_partition=(records,)) for name, records in WRITTEN.items())
    summary = ApplicationSummary(name="app", status="ok", groups=("app",), reads=tuple(reads), writes=writes)
    model.apply([], {ApplicationKey("app"): summary}, 0, 1_000.0)
    return model


def test_the_diagram_shows_the_users_topics_first() -> None:
    model = streams_model({})
    application = model.applications["app"]
    route = application_route(model, application, application.shown_status(is_hidden=False))
    assert [stop.name for stop in route.reads] == ["pulses", "temperatures", CHANGELOG, REPARTITION]
    assert [stop.name for stop in route.writes] == ["warnings", "vitals", CHANGELOG, REPARTITION]


@pytest.mark.parametrize(
    ("lags", "topics"),
    [
        ({}, ["pulses", "temperatures", CHANGELOG, REPARTITION]),
        ({"temperatures": 2}, ["pulses", "temperatures", CHANGELOG, REPARTITION]),
        ({"temperatures": 66, REPARTITION: 70}, ["temperatures", REPARTITION, "pulses", CHANGELOG]),
        ({"pulses": 20, REPARTITION: 400}, [REPARTITION, "pulses", "temperatures", CHANGELOG]),
    ],
    ids=["no lag", "between commits", "similar lags", "a far higher lag"],
)
def test_lagging_partitions_come_first_and_then_the_users(lags: dict[str, int], topics: list[str]) -> None:
    model = streams_model(lags)
    assert [row.partition.topic for row in read_rows(model, model.applications["app"], None)] == topics


def test_the_users_topics_come_first_among_the_writes() -> None:
    model = streams_model({})
    rows = write_rows(model, model.applications["app"])
    assert [row.partition.topic for row in rows] == ["vitals", "warnings", CHANGELOG, REPARTITION]
