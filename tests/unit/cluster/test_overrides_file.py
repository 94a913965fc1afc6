"""Tests for the file of temporarily changed configs, and for what a cluster restores from it."""

import shutil
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.configs import own_values
from kafkalab.cluster.overrides_file import FILE_NAME, Override, read_overrides, write_overrides
from kafkalab.cluster.saved.folders import copy_cluster, delete_cluster
from tests.support.clients.administration import client_of

SAMPLE = Path(__file__).with_name("temporary-configs-format-1.json")
POLICY = "cleanup.policy"
OVERRIDES = [
    Override("stock", "", POLICY, "compact", ("compact,delete",)),
    Override(1, "", "leader.replication.throttled.rate", None, ("1000", "2000")),
]


def test_format_1_is_read() -> None:
    assert list(read_overrides(SAMPLE)) == OVERRIDES


@pytest.mark.parametrize("content", [b"", b"\xff", b"[]", b'{"version": 2, "configs": []}', b'{"version": 1, "configs": [1]}'])
def test_an_unknown_file_is_neither_overwritten_nor_deleted(tmp_path: Path, content: bytes) -> None:
    path = tmp_path / FILE_NAME
    path.write_bytes(content)
    with pytest.raises(FileExistsError):
        write_overrides(path, OVERRIDES)
    write_overrides(path, [])
    assert path.read_bytes() == content


@pytest.mark.integration
def test_the_file_is_copied_and_deleted_with_its_cluster(tmp_path: Path) -> None:
    with Lab(1, 1, data_dir=tmp_path / "original"):
        pass
    shutil.copy(SAMPLE, tmp_path / "original" / FILE_NAME)
    copy_cluster(tmp_path / "original", tmp_path / "copy", lambda done, total: None)
    delete_cluster(tmp_path / "original")
    assert list(read_overrides(tmp_path / "copy" / FILE_NAME)) == OVERRIDES
    assert not (tmp_path / "original").exists()


@pytest.mark.integration
def test_a_start_restores_only_what_nobody_has_changed_since(tmp_path: Path) -> None:
    policies = {"untouched": "compact,delete", "changed": "delete", "recreated": "compact,delete"}
    with Lab(1, 1, data_dir=tmp_path) as lab:
        ids = {name: lab.create_topic(name, 1, 1, {POLICY: policy}).topic_id for name, policy in policies.items()}
    ids |= {"recreated": "an earlier id", "deleted": "another id"}
    write_overrides(tmp_path / FILE_NAME, [Override(name, ids[name], POLICY, "compact", ("compact,delete",)) for name in ids])
    with Lab(1, 1, data_dir=tmp_path) as lab, client_of(lab) as client:
        found = {name: own_values(client, name, [POLICY])[POLICY] for name in policies}
    assert found == {**policies, "untouched": "compact"}
    assert not (tmp_path / FILE_NAME).exists()
