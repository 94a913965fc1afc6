"""Tests that a server's data directory loads completely in every storage format."""

import shutil
from pathlib import Path

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError

from tests.support.clusters.ensemble import BareEnsemble
from tests.support.waiting import WAIT_S


@pytest.mark.integration
def test_format_1_has_its_znodes_sessions_and_acls_from_the_snapshot_and_from_the_log(tmp_path: Path) -> None:
    shutil.copytree(Path(__file__).with_name("format-1"), tmp_path / "zookeeper-201")
    with BareEnsemble(tmp_path, 1) as ensemble:
        client = KazooClient(ensemble.connect, timeout=WAIT_S)
        client.start(WAIT_S)
        try:
            assert sorted(client.get_children("/")) == ["in-log", "in-snapshot", "zookeeper"]
            for path in ("/in-snapshot", "/in-log"):
                data, stat = client.get(path)
                assert (data, stat.version, stat.mzxid >> 32) == (b"second", 1, 1)
                assert sorted(client.get_children(path)) == ["e", "n-0000000000", "secret"]
                assert client.exists(f"{path}/e").ephemeralOwner == 0x100_0001_0000_0001
                assert client.create(f"{path}/n-", sequence=True) == f"{path}/n-0000000003"
                with pytest.raises(NoAuthError):
                    client.get(f"{path}/secret")
            client.add_auth("digest", "ann:secret")
            assert client.get("/in-log/secret")[0] == b"hidden"
            assert client.set("/in-log", b"third").mzxid >> 32 == 2
        finally:
            client.stop()
            client.close()
