"""Provides the Connect and word count jars for tests. Maven fetches them, so KafkaLab itself contacts only the test's own server."""

import shutil
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.java.jars import pinned_jars
from tests.support.apache.maven import ARTIFACTS, REPOSITORY, resolve

LOG4J = [f"org.apache.logging.log4j:log4j-{name}:2.26.1" for name in ("core", "slf4j-impl")]


def provide_jars(kind: JavaKind) -> list[Path]:
    """Ensure that the pinned jars are in the local Maven repository, where KafkaLab looks for them."""
    if missing := [jar.coordinates for jar in pinned_jars(kind) if not (REPOSITORY / jar.path).exists()]:
        resolve(missing)
    return [REPOSITORY / jar.path for jar in pinned_jars(kind)]


def fill_libs(kafka_home: Path) -> None:
    """Populate ``libs`` as in Kafka's distribution. All jars come from a single release, and logging goes through Log4j."""
    (libs := kafka_home / "libs").mkdir()
    for jar in resolve([*(f"org.apache.kafka:{name}:4.4.0" for names in ARTIFACTS.values() for name in names), *LOG4J]):
        shutil.copy(jar, libs)


@contextmanager
def mirror_for(home: Path) -> Iterator[list[str]]:
    """Serve the local Maven repository on loopback, and set it as the mirror in the Maven settings under ``home``. Yield the requested
    paths.
    """
    asked: list[str] = []

    class Handler(SimpleHTTPRequestHandler):
        def log_request(self, *_: object) -> None:
            asked.append(self.path)

    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=REPOSITORY)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        mirror = f"<id>own</id><mirrorOf>central</mirrorOf><url>http://127.0.0.1:{server.server_port}</url>"
        (home / ".m2").mkdir()
        (home / ".m2" / "settings.xml").write_text(f"<settings><mirrors><mirror>{mirror}</mirror></mirrors></settings>", encoding="utf-8")
        try:
            yield asked
        finally:
            server.shutdown()
