"""Reads the mirror URL, mirror credentials and proxies from the user's Maven settings."""

import os
import re
from fnmatch import fnmatchcase
from typing import Final, NamedTuple
from urllib.parse import urlsplit
from xml.etree import ElementTree

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.jars import maven_folder
from kafkalab.common.text_files import decode_text
from kafkalab.common.texts import translatable

CENTRAL: Final = "https://repo.maven.apache.org/maven2"


class MavenProxy(NamedTuple):
    """An active ``<proxy>`` entry in the Maven settings."""

    protocol: str
    address: str
    login: str
    non_proxy_hosts: tuple[str, ...]

    def handles(self, scheme: str) -> bool:
        """Whether this proxy handles the given URL scheme. As in Maven, an HTTP proxy is also used for HTTPS."""
        return self.protocol in (scheme, "http")


class MavenRepository(NamedTuple):
    """The Maven repository that jars are downloaded from."""

    url: str
    login: str = ""
    """The credentials, in the form ``user:password``."""
    proxies: tuple[MavenProxy, ...] = ()

    def proxy_for(self, url: str) -> MavenProxy | None:
        """Return the first proxy whose ``nonProxyHosts`` list does not match the URL's host. A proxy that is configured for the URL's exact
        protocol takes precedence.
        """
        parts = urlsplit(url)
        for proxy in sorted(self.proxies, key=lambda proxy: proxy.protocol != parts.scheme):
            if proxy.handles(parts.scheme) and not any(fnmatchcase(parts.hostname or "", pattern) for pattern in proxy.non_proxy_hosts):
                return proxy
        return None

    @property
    def host(self) -> str:
        """The repository host to show in messages. Any password in the URL is omitted."""
        return self.url.partition("//")[2].partition("/")[0].rpartition("@")[2] or self.url


def maven_repository() -> MavenRepository:
    """Return the Maven repository to download from.

    The order of precedence is ``KAFKALAB_MAVEN_URL``, the mirror of ``central`` in ``~/.m2/settings.xml``, and then Maven Central.

    :raises HostError: if ``settings.xml`` is invalid. Maven Central is not used as a fallback, because the user may want to contact
        only the mirror.
    """
    url = os.environ.get("KAFKALAB_MAVEN_URL")
    path = maven_folder() / "settings.xml"
    try:
        settings = _parse(path.read_bytes())
    except FileNotFoundError:
        return MavenRepository(url or CENTRAL)
    except (OSError, ValueError, LookupError, ElementTree.ParseError) as e:
        if url:
            return MavenRepository(url)
        raise HostError(
            translatable("{path} cannot be read: {reason}. Fix the file, or specify a Kafka installation directory.").format(
                path=path, reason=e
            )
        ) from e
    proxies = tuple(_proxy(proxy) for proxy in settings.iterfind("{*}proxies/{*}proxy") if _is_active(proxy))
    if url:
        return MavenRepository(url, proxies=proxies)
    mirrors = [(re.split(r"\s*,\s*", _text(mirror, "mirrorOf")), mirror) for mirror in settings.iterfind("{*}mirrors/{*}mirror")]
    # As in Maven, a mirror that names this exact repository takes precedence over mirrors that match it by pattern.
    for patterns, mirror in sorted(mirrors, key=lambda pair: pair[0] != ["central"]):
        if "!central" not in patterns and not {"central", "*", "external:*"}.isdisjoint(patterns):
            servers = (server for server in settings.iterfind("{*}servers/{*}server") if _text(server, "id") == _text(mirror, "id"))
            return MavenRepository(_text(mirror, "url"), next(map(_login, servers), ""), proxies)
    return MavenRepository(CENTRAL, proxies=proxies)


def _parse(data: bytes) -> ElementTree.Element:
    """Parse Maven's ``settings.xml``.

    Try the Unicode encodings first, and then the encoding in the XML declaration. The declaration can be wrong, because PowerShell saves
    files as UTF-16 without updating it.
    """
    try:
        return ElementTree.fromstring(decode_text(data).lstrip())
    except UnicodeDecodeError:
        return ElementTree.fromstring(data)


def _is_active(proxy: ElementTree.Element) -> bool:
    return _text(proxy, "active").lower() in ("", "true") and bool(_text(proxy, "host"))


def _proxy(element: ElementTree.Element) -> MavenProxy:
    return MavenProxy(
        protocol=_text(element, "protocol").lower() or "http",
        address=f"{_text(element, 'host')}:{_text(element, 'port') or 8080}",
        login=_login(element),
        non_proxy_hosts=tuple(re.findall(r"[^|,\s]+", _text(element, "nonProxyHosts").lower())),
    )


def _login(element: ElementTree.Element) -> str:
    user, password = _text(element, "username"), _text(element, "password")
    return f"{user}:{password}" if user or password else ""


def _text(element: ElementTree.Element, tag: str) -> str:
    return re.sub(r"\$\{env\.(\w+)}", lambda match: os.environ.get(match[1], ""), element.findtext(f"{{*}}{tag}", "").strip())
