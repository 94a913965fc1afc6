"""Tests that Java accepts a secure cluster's key stores, and that KafkaLab reads key stores created by keytool."""

import subprocess
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from kafkalab import Lab
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.tls.certificates import subject_of
from kafkalab.engine.tls.stores import read_key
from kafkalab.ui.features.clients.snippets import LANGUAGES, Sample
from tests.support.apache import apache_kafka

pytestmark = [pytest.mark.needs_java, pytest.mark.timeout(600)]


def run(*command: str) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_java_connects_with_the_copied_program_and_each_store(tmp_path: Path) -> None:
    def topics(address: str, properties: Path) -> str:
        arguments = ("--list", "--bootstrap-server", address, "--command-config", str(properties))
        return run(*apache_kafka.java_client("org.apache.kafka.tools.TopicCommand", *arguments))

    with Lab(1, 1, tmp_path / "my cluster", secure=True) as lab:
        lab.create_topic("orders", 1)
        program, changed, login = tmp_path / "Produce.java", tmp_path / "changed.properties", lab._own_access().login
        program.write_text(LANGUAGES["Java"](Sample(lab.bootstrap_servers, "orders", access=lab._own_access())), encoding="utf-8")
        assert "written to orders-0@0" in run(*apache_kafka.java_client(str(program)))
        for name, kind in (("truststore.p12", "PKCS12\nssl.truststore.password=changeit"), ("ca.pem", "PEM")):
            changed.write_text(
                login.properties_file.read_text(encoding="utf-8").replace("truststore.jks", name).replace("=JKS", f"={kind}"),
                encoding="utf-8",
            )
            assert "orders" in topics(lab.bootstrap_servers, changed)
        assert "orders" in topics(lab._own_bootstrap_servers, login.folder / "kafkalab-node.properties")


@pytest.mark.parametrize(("kind", "algorithm"), [("JKS", "RSA"), ("JKS", "EC"), ("PKCS12", "RSA"), ("PKCS12", "EC")])
def test_a_key_store_of_keytool_is_read(tmp_path: Path, kind: str, algorithm: str) -> None:
    path = str(tmp_path / "store")
    options = f"-genkeypair -keyalg {algorithm} -storetype {kind} -storepass of-store -keypass of-the-key -dname CN=a,O=b,EMAILADDRESS=c@d"
    run("keytool", *options.split(), "-keystore", path)
    settings = {"ssl.keystore.location": path, "ssl.keystore.password": "of-store"}
    entry = read_key({**settings, "ssl.key.password": "of-the-key"})
    assert subject_of(entry.chain[0].public_bytes(Encoding.DER)) == "CN=a,O=b,1.2.840.113549.1.9.1=#1603634064"
    if kind == "JKS":
        with pytest.raises(ConfigError, match=r"Set ssl\.key\.password"):
            read_key(settings)
