"""Checks that an installed copy of KafkaLab names a Python and a Java client after their processes.

Usage: ``python packaging/try_clients.py PATH/TO/kafkalab``. The script requires kafka-python, a JDK and Maven, which fetches the Java
client. Each system has its own way to find the process behind a connection, so run it on Windows, macOS and Linux.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Final
from urllib.request import ProxyHandler, Request, build_opener

TIMEOUT_S: Final = 300
IN_CLUSTER: Final = "--in-cluster"
JARS: Final = ("org.apache.kafka:kafka-clients:4.4.0", "org.slf4j:slf4j-api:1.7.36")
EXPECTED: Final = {"billing.py": ["process"], "ShippingApplication": ["process"]}
"""How each instance of each application must be known. Neither client sets a client ID."""

PYTHON_CLIENT: Final = """
import os
from kafka import KafkaProducer

producer = KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"])
producer.send("orders", b"from Python").get(60)
producer.close()
"""
JAVA_CLIENT: Final = """
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

public class ShippingApplication {
    public static void main(String[] arguments) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "from Java")).get();
        }
    }
}
"""


def run(program: str, *arguments: str, directory: Path | None = None) -> None:
    """Run a program from the PATH, and exit with an error message if it fails."""
    # On Windows, only the search adds the extension of mvn.cmd.
    path = shutil.which(program)
    if path is None:
        raise SystemExit(f"FAILED: {program} was not found")
    status = subprocess.run([os.path.abspath(path), *arguments], cwd=directory, timeout=TIMEOUT_S, check=False).returncode
    if status != 0:
        raise SystemExit(f"FAILED: {program} exited with status {status}")


def main(program: str, *arguments: str) -> None:
    """Build the clients, and run this script again in a cluster.

    :param program: the command that starts KafkaLab, followed by any ``arguments`` that it needs.
    """
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        (directory / "billing.py").write_text(PYTHON_CLIENT, encoding="utf-8")
        (directory / "ShippingApplication.java").write_text(JAVA_CLIENT, encoding="utf-8")
        for jar in JARS:
            run(
                "mvn",
                "-q",
                "-B",
                "--strict-checksums",
                "dependency:copy",
                f"-Dartifact={jar}",
                f"-DoutputDirectory={name}",
                directory=directory,
            )
        run("javac", "-cp", class_path(directory), "ShippingApplication.java", directory=directory)
        script = str(Path(__file__).resolve())
        run(program, *arguments, "exec", "--topic", "orders", "--", sys.executable, script, IN_CLUSTER, directory=directory)
    print("A Python and a Java client were identified by their processes.")


def class_path(directory: Path) -> str:
    return os.pathsep.join(map(str, (directory, *directory.glob("*.jar"))))


def try_in_cluster() -> None:
    run(sys.executable, "billing.py")
    run("java", "-cp", class_path(Path.cwd()), "ShippingApplication")
    request = Request(f"{os.environ['KAFKALAB_URL']}/v1/applications", headers={"Authorization": f"Bearer {os.environ['KAFKALAB_TOKEN']}"})
    with build_opener(ProxyHandler({})).open(request, timeout=TIMEOUT_S) as response:
        found = {summary["name"]: [instance["known_by"] for instance in summary["instances"]] for summary in json.load(response)}
    if found != EXPECTED:
        raise SystemExit(f"FAILED: expected the applications {EXPECTED}, but found {found}")


if __name__ == "__main__":
    if sys.argv[1] == IN_CLUSTER:
        try_in_cluster()
    else:
        main(*sys.argv[1:])
