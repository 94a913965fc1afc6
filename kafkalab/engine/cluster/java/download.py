"""Fetches pinned jars from Maven Central, or from its mirror in the user's Maven settings."""

from __future__ import annotations

import base64
import hashlib
import http.client
import os
import re
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from typing import Final, NamedTuple
from urllib.parse import urlsplit
from xml.etree import ElementTree

from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.cluster.java.jars import PinnedJar, cache_folder, maven_folder
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.common.whole_file import whole_file
from kafkalab.engine.tls.system_trust import system_context

CENTRAL: Final = "https://repo.maven.apache.org/maven2"
SILENCE_MAX_S: Final = 20.0
CHUNK_BYTES: Final = 1 << 16


class MavenRepository(NamedTuple):
    """Where jars come from."""

    url: str
    login: str = ""
    """``user:password``."""

    @property
    def host(self) -> str:
        """For messages, which must not show a password in the address."""
        return self.url.partition("//")[2].partition("/")[0].rpartition("@")[2] or self.url


def maven_repository() -> MavenRepository:
    """``KAFKALAB_MAVEN_URL``, or the mirror of ``central`` in ``~/.m2/settings.xml``, or Maven Central.

    :raises HostError: when that file is broken: the user may not want any other server to be asked.
    """
    if url := os.environ.get("KAFKALAB_MAVEN_URL"):
        return MavenRepository(url)
    path = maven_folder() / "settings.xml"
    try:
        settings = ElementTree.parse(path)
    except FileNotFoundError:
        return MavenRepository(CENTRAL)
    except (OSError, ElementTree.ParseError) as e:
        raise HostError(
            translatable("{path} cannot be read: {reason}. Correct it, or name a Kafka folder.").format(path=path, reason=e)
        ) from e
    mirrors = [(re.split(r"\s*,\s*", _text(one, "mirrorOf")), one) for one in settings.iterfind("{*}mirrors/{*}mirror")]
    # As in Maven, a mirror of exactly this repository wins over patterns.
    for patterns, mirror in sorted(mirrors, key=lambda pair: pair[0] != ["central"]):
        if "!central" not in patterns and not {"central", "*", "external:*"}.isdisjoint(patterns):
            servers = (one for one in settings.iterfind("{*}servers/{*}server") if _text(one, "id") == _text(mirror, "id"))
            return MavenRepository(
                _text(mirror, "url"), next((f"{_text(one, 'username')}:{_text(one, 'password')}" for one in servers), "")
            )
    return MavenRepository(CENTRAL)


def _text(element: ElementTree.Element, tag: str) -> str:
    return re.sub(r"\$\{env\.(\w+)}", lambda match: os.environ.get(match[1], ""), element.findtext(f"{{*}}{tag}", "").strip())


def fetch_jars(jars: Sequence[PinnedJar], progress: Callable[[int, int], object]) -> None:
    """Put jars into the cache. Each appears there only when it has its checksum, so a second attempt continues after the last good one.

    :param progress: gets the bytes done and their total. It may raise an exception to cancel the work.
    :raises HostError: with what to do.
    """
    repository, done, total = maven_repository(), 0, sum(jar.size_bytes for jar in jars)
    opener = urllib.request.build_opener(urllib.request.HTTPSHandler(context=system_context()))
    for jar in jars:
        try:
            cache_folder().mkdir(parents=True, exist_ok=True)
            with whole_file(jar.cached) as file:
                digest = hashlib.sha256()
                for chunk in _chunks(opener, repository, jar):
                    digest.update(chunk)
                    file.write(chunk)
                    done += len(chunk)
                    progress(min(done, total), total)
                if digest.hexdigest() != jar.sha256:
                    text = translatable(
                        "{jar} from {host} has the wrong checksum, and was not kept. Try again, or check your proxy and Maven mirror."
                    )
                    raise HostError(text.format(jar=jar.cached.name, host=repository.host))
        except OSError as e:
            text = translatable("Jars cannot be written to {folder}: {reason}. Free some space, or name another folder in KAFKALAB_JARS.")
            raise HostError(text.format(folder=cache_folder(), reason=e.strerror or e)) from e


def _chunks(opener: urllib.request.OpenerDirector, repository: MavenRepository, jar: PinnedJar) -> Iterator[bytes]:
    """The answer, but not much more than the jar's size."""
    try:
        if urlsplit(repository.url).username is not None:
            raise ValueError(translatable("a login belongs in the servers of settings.xml, not in the address"))
        request = urllib.request.Request(f"{repository.url.rstrip('/')}/{jar.path}")
        if repository.login:
            request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(repository.login.encode()).decode()}")
        with opener.open(request, timeout=SILENCE_MAX_S) as answer:
            left = jar.size_bytes
            while left >= 0 and (chunk := answer.read1(CHUNK_BYTES)):
                left -= len(chunk)
                yield chunk
    except (OSError, ValueError, http.client.HTTPException) as e:
        if isinstance(e, urllib.error.HTTPError):
            e.close()
        text = translatable("{jar} could not be fetched from {host}: {reason}. Check the network and try again, or name a Kafka folder.")
        raise HostError(text.format(jar=jar.cached.name, host=repository.host, reason=getattr(e, "reason", e))) from e
