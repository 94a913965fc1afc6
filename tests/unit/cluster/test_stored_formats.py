"""Tests that saved clusters and key directories written by commit 1897e5f load completely."""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest
from confluent_kafka.admin import AdminClient
from cryptography import x509

from kafkalab import Lab
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.saved.entry import SavedCluster
from kafkalab.cluster.saved.library import Library
from kafkalab.cluster.secure.authority import RENEWAL_MARGIN
from tests.support.archives import unpack

KEYS = Path(__file__).parent / "folders" / "keys-1897e5f.tar.xz"
"""Keys generated for this test. Client settings are omitted, because they contain the directory path and are rewritten on every start."""
OWN = r"""{"version": 1, "name": "Shop \uac00\uac8c", "preset": "", "address": "", "properties_file": "", "is_read_only": false,
"opened_ms": 1700000000000, "options": {"brokers": 2, "controllers": 1, "combined": false, "port": 19092, "host": null,
"advertised_host": null, "data_dir": FOLDER, "config": {"num.partitions": "4"}, "isolation": "thread", "racks": ["a", "b"],
"log_dirs": 1, "secure": true}}"""
ATTACHED = """{"version": 1, "name": "Staging", "preset": "", "address": "localhost:29092", "properties_file": "client.properties",
"is_read_only": true, "opened_ms": 0}"""


def test_saved_clusters_of_format_1_open_whole(tmp_path: Path) -> None:
    folder = tmp_path / "shop"
    (tmp_path / "shop.json").write_text(OWN.replace("FOLDER", json.dumps(str(folder))), encoding="utf-8")
    (tmp_path / "staging.json").write_text(ATTACHED, encoding="utf-8")
    (_, own, attached), problems = Library(tmp_path, tmp_path / "default").read()
    assert not problems
    options = ClusterOptions(
        brokers=2, controllers=1, port=19092, data_dir=folder, config={"num.partitions": "4"}, racks=("a", "b"), secure=True
    )
    assert own == SavedCluster(key="shop", name="Shop 가게", options=options, opened_ms=1_700_000_000_000)
    assert attached == SavedCluster(
        key="staging", name="Staging", address="localhost:29092", properties_file="client.properties", is_read_only=True
    )


@pytest.mark.integration
def test_a_key_directory_keeps_its_passwords_and_its_ca(tmp_path: Path) -> None:
    unpack(KEYS, tmp_path)
    folder = tmp_path / "kafkalab-security"
    password, authority = (folder / "admin.password").read_text(encoding="utf-8").strip(), (folder / "ca.pem").read_bytes()
    with Lab(brokers=1, controllers=1, data_dir=tmp_path) as lab:
        config = lab.client_config()
        assert config["sasl.password"] == password
        assert len(AdminClient(config).list_topics(timeout=30).brokers) == 1
    is_due = x509.load_pem_x509_certificate(authority).not_valid_after_utc - RENEWAL_MARGIN <= datetime.now(UTC)
    assert (folder / "ca.pem").read_bytes() == authority or is_due
    assert not list(folder.glob("*.kept-*"))
