"""Tests that compare the ensemble with Apache ZooKeeper 3.8.4, and run ZooKeeper's shell against it."""

import re
from pathlib import Path

import pytest

from tests.conformance.zookeeper import same_answers
from tests.support.apache.apache_zookeeper import apache_zookeeper, zk_cli
from tests.support.clusters.ensemble import BareEnsemble

pytestmark = pytest.mark.needs_java

SHELL_SCRIPT = """
create /app hello; create /app again; create -s /app/job- 1; create -e /app/here; create /app/here/below; create /no/parent
ls /app; ls -s /app; ls -R /app; get -s /app; stat /missing; set /app world; set -v 0 /app late; get /app; sync /app
getAllChildrenNumber /app; getEphemerals /app; delete /app; create -t 1000 /ttl; removewatches /app -d
addauth digest alice:secret; create /locked x auth::cdrwa; getAcl /locked; setAcl /locked digest:bob:x:r; get /locked; getAcl /locked
deleteall /app; ls /; get -w /zookeeper; set /zookeeper fired; sync /
"""


def test_random_operations_get_the_same_responses(tmp_path: Path) -> None:
    compared = same_answers.run(tmp_path, seed=1, count=2_000)
    assert min(compared[outcome] for outcome in ("OK", "NO_AUTH", "BAD_VERSION", "MARSHALLING_ERROR", "events", "close_session")) > 0


def test_zk_cli_prints_the_same(tmp_path: Path) -> None:
    def printed(address: str) -> list[str]:
        text = zk_cli(address, *re.split(r"; |\n", SHELL_SCRIPT.strip())).replace(address, "")
        # Events are printed by another thread.
        return sorted(re.sub(r"(?m)^(\w+(?:Zxid|time|Owner)) = .*", r"\1", text).split())

    with apache_zookeeper(tmp_path / "apache") as (apache,), BareEnsemble(tmp_path / "kafkalab") as ensemble:
        ours = printed(ensemble.addresses[201])
        assert ours == printed(apache.address)
    assert {"/app/job-0000000000", "type:NodeDataChanged"} <= set(ours)
