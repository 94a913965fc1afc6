"""Resolves the jars for Kafka Connect and the WordCount example with Maven, and writes the jar lists and checksums to ``resources/java``.

python packaging/generators/pin_jars.py 4.4.0
"""

import argparse
import hashlib
from pathlib import Path

from tests.support.apache.maven import ARTIFACTS, REPOSITORY, resolve

LOGGER = "org.slf4j:slf4j-simple:2.0.20"
NEWER = {"word-count": ("com.fasterxml.jackson.core:jackson-databind:2.23.1",)}
"""Artifacts that are pinned to a newer version than Kafka's, because the exercises' Java starters use them directly."""


def line_of(jar: Path) -> str:
    *group, artifact, version, _ = jar.relative_to(REPOSITORY).parts
    assert jar.name == f"{artifact}-{version}.jar", "the list has no column for a classifier"
    return f"{'.'.join(group)}:{artifact}:{version} {jar.stat().st_size} {hashlib.sha256(jar.read_bytes()).hexdigest()}\n"


def main(version: str) -> None:
    # Resolve all lists before writing any, so that a failure cannot leave them at different versions.
    lists = {}
    for name, artifacts in ARTIFACTS.items():
        # Of two versions at the same depth, Maven takes the first. So the logger comes first, to get its own version of slf4j-api.
        jars = resolve([LOGGER, *NEWER.get(name, ()), *(f"org.apache.kafka:{artifact}:{version}" for artifact in artifacts)])
        head = f"# Coordinates, bytes and SHA-256. Written by: python packaging/generators/pin_jars.py {version}\n"
        lists[name] = head + "".join(map(line_of, jars))
    for name, text in lists.items():
        (Path(__file__).parents[2] / "resources" / "java" / f"{name}.txt").write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    main(parser.parse_args().version)
