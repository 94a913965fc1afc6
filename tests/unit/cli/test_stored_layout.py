"""Tests that omitted layout options are taken from the cluster in the data directory. No node is started."""

from pathlib import Path
from random import Random
from typing import Any

import pytest

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.layout import FILE_NAME, ClusterPlan, plan, with_broker
from kafkalab.cluster.plan.nodes import NodeOptions
from kafkalab.cluster.saved.library import folder_for
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, log_directories

pytestmark = pytest.mark.integration


def read(folder: Path, **given: Any) -> ClusterOptions:
    return read_options("serve", {**NOTHING_GIVEN, "port": 0, "data_dir": folder, **given})


def start(folder: Path, options: ClusterOptions) -> ClusterPlan:
    """Lay out the cluster and mark its log directories as formatted, as a start does."""
    folder.mkdir(exist_ok=True)
    cluster = plan(
        folder,
        brokers=options.brokers,
        controllers=options.controllers,
        combined=options.combined,
        listeners=options.check(),
        rng=Random(1),
        log_dirs=options.log_dirs,
        ensemble=options.ensemble,
        node_options=options.nodes,
    )
    for node in cluster.brokers:
        for directory in log_directories(folder / node.directory_name, options.log_dirs):
            directory.mkdir(parents=True, exist_ok=True)
            (directory / META_PROPERTIES_FILE).touch()
    return cluster


def roles(cluster: ClusterPlan) -> dict[int, frozenset[str]]:
    return {node.node_id: node.roles for node in cluster.nodes}


@pytest.mark.parametrize(
    "first",
    [
        {"controllers": 1},
        {"brokers": 1},
        {"brokers": 5},
        {"combined": True},
        {"brokers": 1, "controllers": 3, "combined": True},
        {"brokers": 2, "zookeeper": 1},
        {"log_dirs": 2},
    ],
    ids=str,
)
def test_a_plain_start_has_the_nodes_of_the_first(first: dict[str, Any], tmp_path: Path) -> None:
    created = start(tmp_path, read(tmp_path, **first))
    assert roles(start(tmp_path, read(tmp_path))) == roles(created)


def test_a_plain_start_keeps_added_brokers_and_unusual_ids(tmp_path: Path) -> None:
    options = ClusterOptions(brokers=1, controllers=1, port=0, nodes=(NodeOptions(7, ("broker",)), NodeOptions(40, ("controller",))))
    grown = with_broker(tmp_path, start(tmp_path, options), options.check(), ())
    assert roles(start(tmp_path, read(tmp_path))) == roles(grown)


def test_one_given_option_leaves_the_others_as_stored(tmp_path: Path) -> None:
    start(tmp_path, read(tmp_path, brokers=1, controllers=1))
    assert list(roles(start(tmp_path, read(tmp_path, brokers=2)))) == [1, 2, 101]


@pytest.mark.parametrize(
    ("first", "second", "advice"),
    [
        ({"controllers": 1}, {"controllers": 3}, "Start with 1 controllers"),
        ({"controllers": 1}, {"combined": True}, "not combined"),
        ({"combined": True}, {"zookeeper": 1}, "Start without --zookeeper"),
        ({"zookeeper": 1}, {"zookeeper": 3}, "Use --zookeeper 1"),
        ({"zookeeper": 1}, {"zookeeper": 0}, "Start with --zookeeper 1"),
        ({"log_dirs": 2}, {"log_dirs": 1}, "Set it to 2 or more"),
    ],
)
def test_a_conflicting_option_is_refused_and_changes_nothing(
    first: dict[str, Any], second: dict[str, Any], advice: str, tmp_path: Path
) -> None:
    start(tmp_path, read(tmp_path, **first))
    stored = (tmp_path / FILE_NAME).read_bytes()
    with pytest.raises(HostError, match=advice):
        start(tmp_path, read(tmp_path, **second))
    assert (tmp_path / FILE_NAME).read_bytes() == stored


@pytest.mark.parametrize(
    ("name", "first", "second"),
    [
        ("cluster", {"controllers": 1}, {}),
        ("cluster", {"zookeeper": 1}, {}),
        ("zookeeper", {"brokers": 1, "zookeeper": 1}, {"zookeeper": 1}),
    ],
)
def test_the_app_reads_its_default_directory(name: str, first: dict[str, Any], second: dict[str, Any], tmp_path: Path) -> None:
    folder = tmp_path / name
    created = start(folder, read(folder, **first))
    options = read_options("app", {**NOTHING_GIVEN, "port": 0, **second}, default_folder=tmp_path / "cluster")
    assert folder_for(options, tmp_path / "cluster") == folder
    assert roles(start(folder, options)) == roles(created)


def test_a_damaged_layout_is_left_for_the_start_to_report(tmp_path: Path) -> None:
    (tmp_path / FILE_NAME).write_text("{", encoding="utf-8")
    options = read(tmp_path)
    with pytest.raises(HostError, match="is invalid"):
        start(tmp_path, options)
