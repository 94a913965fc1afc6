"""Resolves the jars for Kafka Connect and the WordCount example with Maven, and writes the jar lists and checksums to ``resources/java``.

python packaging/generators/pin_jars.py 4.3.1
"""

import argparse
import hashlib
from pathlib import Path

from tests.support.apache.maven import ARTIFACTS, REPOSITORY, resolve

LOGGER = "org.slf4j:slf4j-simple:1.7.36"
NEWER = {"word-count": ("org.apache.kafka:kafka-streams:4.4.0", "org.apache.kafka:kafka-clients:4.4.0")}
"""Artifacts that are pinned to a newer version. Kafka Streams sends its topology description only in 4.4 and later, but the 4.4 examples
are not on Maven Central.
"""


def line_of(jar: Path) -> str:
    *group, artifact, version, _ = jar.relative_to(REPOSITORY).parts
    assert jar.name == f"{artifact}-{version}.jar", "the list has no column for a classifier"
    return f"{'.'.join(group)}:{artifact}:{version} {jar.stat().st_size} {hashlib.sha256(jar.read_bytes()).hexdigest()}\n"


def main(version: str) -> None:
    # Resolve all lists before writing any, so that a failure cannot leave them at different versions.
    lists = {}
    for name, artifacts in ARTIFACTS.items():
        jars = resolve([*NEWER.get(name, ()), *(f"org.apache.kafka:{artifact}:{version}" for artifact in artifacts), LOGGER])
        head = f"# Coordinates, bytes and SHA-256. Written by: python packaging/generators/pin_jars.py {version}\n"
        lists[name] = head + "".join(map(line_of, jars))
    for name, text in lists.items():
        (Path(__file__).parents[2] / "resources" / "java" / f"{name}.txt").write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    main(parser.parse_args().version)
