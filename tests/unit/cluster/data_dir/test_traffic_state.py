"""Tests for the sample traffic state stored in a cluster's data directory."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cluster.data_dir.traffic_state import (
    FILE_NAME,
    TrafficState,
    TrafficStore,
    delete_traffic_state,
    read_traffic_state,
)
from kafkalab.cluster.saved.folders import copy_cluster, delete_cluster

FORMAT_1 = b'{"version": 1, "enabled": false, "topic_id": "OgLrkZkJTLeUch8fo8jvKA", "group_id": "demo-billing"}'


@pytest.mark.integration
def test_the_state_is_copied_and_deleted_with_its_cluster(tmp_path: Path) -> None:
    source, copy = tmp_path / "source", tmp_path / "copy"
    with Lab(1, 1, source, combined=True):
        (source / FILE_NAME).write_bytes(FORMAT_1)
    copy_cluster(source, copy, lambda done, total: None)
    assert read_traffic_state(copy) == TrafficState(False, "OgLrkZkJTLeUch8fo8jvKA", "demo-billing")
    delete_cluster(copy)
    assert not copy.exists()


def test_the_expiring_topic_and_the_first_brokers_are_stored(tmp_path: Path) -> None:
    TrafficStore(tmp_path).update(expiring_topic_id="its-id", broker_ids=(1, 2, 3))
    assert read_traffic_state(tmp_path) == TrafficState(expiring_topic_id="its-id", broker_ids=(1, 2, 3))


@pytest.mark.expects_warnings
@pytest.mark.parametrize("content", [b"\xff", b"[1]", FORMAT_1.replace(b": 1", b": 2"), FORMAT_1.replace(b"false", b'"no"')])
def test_a_file_in_another_format_is_neither_replaced_nor_deleted(tmp_path: Path, content: bytes) -> None:
    (tmp_path / FILE_NAME).write_bytes(content)
    store = TrafficStore(tmp_path)
    store.update(enabled=True)
    assert store.state == TrafficState(enabled=True)
    delete_traffic_state(tmp_path)
    assert (tmp_path / FILE_NAME).read_bytes() == content
