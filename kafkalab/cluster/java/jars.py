"""Locates the jars for each Java application.

The jars come from a Kafka installation if one is used. Otherwise, pinned versions are taken from the download cache or the local Maven
repository.
"""

import hashlib
import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

import platformdirs

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.errors import HostError, JarsMissing
from kafkalab.common.resources import resources_dir
from kafkalab.common.texts import translatable
from kafkalab.common.whole_file import whole_file

KAFKA_MAJOR_MIN: Final = 4
"""The minimum Kafka major version. Kafka 4 is the first release with both Connect's ``/health`` endpoint and Log4j 2."""
_MAIN_ARTIFACTS: Final = {JavaKind.CONNECT: "connect-runtime", JavaKind.WORD_COUNT: "kafka-streams-examples"}
_NAMED_FOLDER: Final = "kafka-home.txt"


class PinnedJar(NamedTuple):
    """A jar with a pinned version and checksum, as listed in ``resources/java``."""

    coordinates: str
    """The Maven coordinates, in the form ``group:artifact:version``."""
    size_bytes: int
    sha256: str

    @property
    def path(self) -> str:
        """The jar's relative path in a Maven repository."""
        group, artifact, version = self.coordinates.split(":")
        return f"{group.replace('.', '/')}/{artifact}/{version}/{artifact}-{version}.jar"

    @property
    def cached(self) -> Path:
        """The jar's path in the cache."""
        return cache_folder() / self.path.rpartition("/")[2]

    def find(self) -> Path | None:
        """Return the path of a local copy that matches the pinned checksum, or None if there is no such copy."""
        for path in (self.cached, maven_folder() / "repository" / self.path):
            try:
                with path.open("rb") as file:
                    if hashlib.file_digest(file, "sha256").hexdigest() == self.sha256:
                        return path
            except OSError:
                continue
        return None


def cache_folder() -> Path:
    """Return the cache directory for downloaded jars."""
    return Path(os.environ.get("KAFKALAB_JARS") or Path(platformdirs.user_cache_dir("kafkalab", appauthor=False), "jars")).absolute()


def maven_folder() -> Path:
    """Return the directory that holds the user's Maven settings and local repository. The directory may not exist."""
    return Path(os.path.expanduser("~"), ".m2")


def pinned_jars(kind: JavaKind) -> list[PinnedJar]:
    """An application's class path, as resolved by Maven."""
    if (resources := resources_dir()) is None:
        raise HostError(
            translatable(
                "KafkaLab cannot download the JARs because its download list is missing. Specify a Kafka installation directory instead."
            )
        )
    lines = (resources / "java" / f"{kind}.txt").read_text(encoding="ascii").splitlines()
    return [PinnedJar(name, int(size), sha256) for name, size, sha256 in (line.split() for line in lines if not line.startswith("#"))]


def missing_jars(kind: JavaKind, kafka_home: str | None = None) -> list[PinnedJar]:
    """The jars that must be downloaded before an application can run.

    :raises HostError: if the given Kafka installation does not include the application.
    """
    return [] if _jars_in_kafka_home(kind, kafka_home) else [jar for jar in pinned_jars(kind) if jar.find() is None]


def megabytes_of(jars: Sequence[PinnedJar]) -> int:
    """Return the total size of the jars in megabytes, rounded up."""
    return -(-sum(jar.size_bytes for jar in jars) // 2**20)


def class_path(kind: JavaKind, kafka_home: str | None = None) -> list[Path]:
    """Return the paths of all jars that an application needs.

    :raises JarsMissing: if some jars have to be downloaded first.
    :raises HostError: if the given Kafka installation does not include the application.
    """
    if jars := _jars_in_kafka_home(kind, kafka_home):
        return jars
    found = {jar: jar.find() for jar in pinned_jars(kind)}
    if missing := [jar for jar, path in found.items() if path is None]:
        text = translatable(
            "Apache Kafka JARs ({size} MB) must be downloaded first. Pass the download argument to allow this one-time download, or set "
            "kafka_home to a Kafka installation directory."
        )
        raise JarsMissing(text.format(size=megabytes_of(missing)))
    return list(filter(None, found.values()))


def remember_kafka_folder(kind: JavaKind, folder: Path) -> None:
    """Save this Kafka installation as the default source of jars. It remains the default as long as it contains the jars.

    :raises HostError: if the installation does not include the required jars.
    :raises OSError: if the setting cannot be saved.
    """
    _jars_in(folder, kind)
    cache_folder().mkdir(parents=True, exist_ok=True)
    with whole_file(cache_folder() / _NAMED_FOLDER) as file:
        file.write(os.fsencode(folder.absolute()))


def _jars_in_kafka_home(kind: JavaKind, kafka_home: str | None) -> list[Path]:
    if named := kafka_home or os.environ.get("KAFKALAB_KAFKA_HOME"):
        return _jars_in(Path(named), kind)
    try:
        return _jars_in(Path(os.fsdecode((cache_folder() / _NAMED_FOLDER).read_bytes())), kind)
    except OSError, ValueError, HostError:
        return []


def _jars_in(folder: Path, kind: JavaKind) -> list[Path]:
    jars = sorted((folder.absolute() / "libs").glob("*.jar"))
    artifact = _MAIN_ARTIFACTS[kind]
    majors = [int(match[1]) for jar in jars if (match := re.match(rf"{artifact}-(\d+)\.", jar.name))]
    if max(majors, default=0) < KAFKA_MAJOR_MIN:
        text = translatable("{folder} does not contain {jar}. Specify the installation directory of Apache Kafka {major} or newer.")
        raise HostError(text.format(folder=folder, jar=f"libs/{artifact}-{KAFKA_MAJOR_MIN}.*.jar", major=KAFKA_MAJOR_MIN))
    return jars
