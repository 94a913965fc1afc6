"""A client for Confluent's schema registry REST API. Encoding and decoding records never registers or changes a schema."""

import base64
import http.client
import json
import re
import ssl
import threading
import time
from collections import deque
from collections.abc import Sequence
from contextlib import closing
from functools import lru_cache
from http import HTTPStatus
from typing import Any, Final
from urllib.error import HTTPError
from urllib.parse import quote, unquote, urlsplit

from kafkalab.analysis.schema_ids import SchemaId, SchemaSource
from kafkalab.common.texts import translatable
from kafkalab.engine.tls.http_responses import BUSY_STATUSES, TruncatedResponse, body_chunks, retry_while_busy
from kafkalab.engine.tls.system_trust import explain_untrusted, system_context
from kafkalab.records.formats.base import FormatError, RegistryAddress
from kafkalab.records.formats.languages import parse_source
from kafkalab.records.formats.schema import SCHEMA_BYTES_MAX, Schema, brief

TIMEOUT_S: Final = 5.0
RETRY_AFTER_S: Final = 15.0
"""How long a failed registry request is cached before it is retried. Without the cache, each record on a page would wait for its own
request to time out.
"""
MISSES_MAX: Final = 50
"""The maximum number of lookups for unknown schema ids within RETRY_AFTER_S. Any binary value that starts with a zero byte looks as if it
has a schema id. Without a limit, such values could cause any number of lookups.
"""
REFERENCES_MAX: Final = 500
"""A schema with more direct and indirect references is rejected."""
REFERENCES_TIMEOUT_S: Final = 60.0
_ERROR_BYTES_MAX: Final = 65_536
_CONTENT_TYPE: Final = "application/vnd.schemaregistry.v1+json"
_CONTEXT: Final = re.compile(r":\.[^:]*:")
"""The context prefix of a subject, as in ``:.staging:orders-value``. Each context has its own id space."""


class RegistryUnavailable(FormatError):
    """A failure that affects the whole registry rather than a single schema."""


class _NotFound(FormatError):
    pass


def parse_address(url: str, user: str = "", password: str = "") -> RegistryAddress:
    """Parse a user-entered registry address. The URL is displayed and stored, so any credentials are removed from it."""
    url = url.strip()
    try:
        parts = urlsplit(url if "://" in url else f"http://{url}")
        is_valid = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0 and " " not in parts.hostname
    except ValueError:
        is_valid = False
    if not is_valid:
        raise FormatError(translatable("Enter a registry URL such as http://host:8081."))
    bare = f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}{parts.path.rstrip('/')}"
    return RegistryAddress(bare, user.strip() or unquote(parts.username or ""), password or unquote(parts.password or ""))


class SchemaRegistry:
    """A blocking, thread-safe schema registry client."""

    def __init__(self, address: RegistryAddress, timeout_s: float = TIMEOUT_S, *, user_agent: str = "kafkalab") -> None:
        self._user_agent = user_agent
        self._address = parse_address(address.url, address.user, address.password)
        self._timeout_s = timeout_s
        self._lock = threading.Lock()
        self._schemas: dict[tuple[SchemaId, str], Schema] = {}
        """Cached schemas, keyed by schema id and subject."""
        self._failures: dict[tuple[SchemaId, str] | None, str] = {}
        """Cached lookup errors, keyed by schema id and subject. An error under the key None affects the whole registry, and applies to
        every schema that is not loaded yet.
        """
        self._retry_at_s = 0.0

    def subjects(self) -> list[str]:
        listed = self._get("/subjects", str(self._no_registry()))
        if not isinstance(listed, list):
            raise self._no_registry()
        self._retry_at_s = 0.0
        return sorted(map(str, listed))

    def latest_id(self, subject: str) -> int:
        schema_id = self._version(subject, "latest").get("id")
        if not isinstance(schema_id, int) or not 0 <= schema_id < 2**31:
            raise self._no_registry()
        self._retry_at_s = 0.0
        return schema_id

    def has_subject(self, subject: str) -> bool:
        try:
            self.latest_id(subject)
        except _NotFound:
            return False
        return True

    def schema(self, schema_id: SchemaId, subject: str = "") -> Schema:
        """Fetch a schema by GUID, or by id from the subject's context.

        If the subject has no context prefix, the registry picks a context that contains both the subject and the id.
        """
        key = schema_id, subject
        if key not in self._schemas:
            with self._lock:
                if key not in self._schemas:
                    self._schemas[key] = self._load_unless_failed(key)
        return self._schemas[key]

    def source(self, schema_id: SchemaId, subject: str) -> SchemaSource:
        """Fetch the text of a schema and of its references. Unlike :meth:`schema`, this caches nothing."""
        entry = self._by_id(schema_id, subject)
        try:
            references = self._references(entry, self._context_of(entry, schema_id, subject))
        except KeyError, TypeError:
            raise self._no_registry() from None
        return SchemaSource(
            schema_id=str(schema_id),
            subject=subject,
            schema_type=str(entry.get("schemaType") or "AVRO"),
            text=entry["schema"],
            references={str(name): text for name, text in references.items()},
        )

    def version_with_references(self, subject: str, version: int) -> tuple[dict[str, Any], dict[str, str]]:
        """Fetch a schema version, even if it has been soft-deleted. Also return the text of each referenced schema, keyed by name."""
        entry = self._version(subject, str(version))
        try:
            return entry, self._references(entry, _context(subject))
        except KeyError, TypeError:
            raise self._no_registry() from None

    def referenced_texts(self, subject: str, references: Sequence[object]) -> dict[str, str]:
        """Fetch the text of each schema that a new schema of a subject references, directly or not, keyed by name."""
        try:
            return self._references({"references": references}, _context(subject))
        except KeyError, TypeError:
            raise self._no_registry() from None

    def register(self, subject: str, schema: str, schema_type: str = "AVRO", references: Sequence[object] = ()) -> dict[str, Any]:
        """Add a version to a subject, unless it already has this schema. Return the registry's response.

        :raises FormatError: if the schema is rejected. The message is the registry's own.
        """
        body = {"schema": schema, "schemaType": schema_type, "references": references}
        try:
            return dict(self._call("POST", f"/subjects/{_quoted(subject)}/versions", body))
        except HTTPError as error:
            raise FormatError(brief(error.reason, 1000)) from None

    def version_of(self, subject: str, schema: str, schema_type: str, references: Sequence[object]) -> int | None:
        """Return the number of the subject's version that has this schema, if any."""
        found = self.request(
            "POST", f"/subjects/{_quoted(subject)}", {"schema": schema, "schemaType": schema_type, "references": references}
        )
        version = found.get("version") if isinstance(found, dict) else None
        return version if isinstance(version, int) else None

    def request(self, method: str, path: str, body: object = None) -> Any:
        """Send an arbitrary request to the registry. Return the parsed response, or None for status 404.

        :raises FormatError: if the request fails. The message includes the registry's error message.
        """
        try:
            return self._call(method, path, body)
        except HTTPError as error:
            if error.code == HTTPStatus.NOT_FOUND:
                return None
            text = translatable("The registry at {url} returned HTTP status {status} for {request}: {reason}")
            reason = brief(error.reason, 500)
            raise FormatError(text.format(url=self._address.url, status=error.code, request=f"{method} {path}", reason=reason)) from None

    def _load_unless_failed(self, key: tuple[SchemaId, str]) -> Schema:
        if time.monotonic() >= self._retry_at_s:
            self._failures.clear()
        if failure := self._failures.get(key) or self._failures.get(None):
            raise FormatError(failure)
        try:
            return parse_source(self.source(*key))
        except FormatError as error:
            self._retry_at_s = time.monotonic() + RETRY_AFTER_S
            self._failures[None if isinstance(error, RegistryUnavailable) else key] = str(error)
            if len(self._failures) >= MISSES_MAX:
                self._failures[None] = translatable(
                    "KafkaLab stopped looking up schemas because many of the schema IDs were not found in the registry. Choose "
                    "another format for these records."
                )
            raise

    def _by_id(self, schema_id: SchemaId, subject: str) -> dict[str, Any]:
        def ask(scope: str) -> dict[str, Any]:
            return self._entry(f"/schemas/ids/{schema_id}" + (f"?subject={_quoted(scope)}" if scope else ""), missing)

        missing = translatable("The registry has no schema with id {id}.").format(id=schema_id)
        if not isinstance(schema_id, int):
            return self._entry(f"/schemas/guids/{schema_id}", missing)
        try:
            return ask(subject)
        except _NotFound:
            # Retry without the subject name. Some registries find a schema id only if it belongs to the given subject, but a topic can also
            # hold records whose schemas belong to other subjects.
            if subject == _context(subject):
                raise
            return ask(_context(subject))

    def _context_of(self, entry: dict[str, Any], schema_id: SchemaId, subject: str) -> str:
        """Return the Schema Registry context (namespace) in which a schema was found. The context is needed only to resolve references."""
        if context := _context(subject) or _context(entry.get("subject") or ""):
            return context
        if not subject or entry.get("subject") or not entry.get("references") or not isinstance(schema_id, int):
            return ""
        # Older registries do not report which schema context they used for a subject that has no context prefix. Infer the context from the
        # subjects that use this schema id.
        try:
            subjects = self._get(f"/schemas/ids/{schema_id}/subjects?subject={_quoted(subject)}", "")
        except FormatError:
            return ""
        return next(map(_context, subjects), "")

    def _references(self, entry: dict[str, Any], context: str) -> dict[str, str]:
        """Return the source of each referenced schema, keyed by name. A reference without a context prefix is resolved in the same registry
        context as the schema that contains it.
        """
        references: dict[str, str] = {}
        waiting = deque((reference, context) for reference in entry.get("references") or ())
        deadline_s, characters = time.monotonic() + REFERENCES_TIMEOUT_S, 0
        while waiting:
            reference, context = waiting.popleft()
            if reference["name"] in references:
                continue
            if len(references) >= REFERENCES_MAX or characters > SCHEMA_BYTES_MAX or time.monotonic() > deadline_s:
                text = translatable(
                    "The schema's references could not be loaded. The limits are {count} references, {megabytes} MB and {seconds} s of "
                    "loading time."
                )
                raise FormatError(text.format(count=REFERENCES_MAX, megabytes=SCHEMA_BYTES_MAX // 10**6, seconds=int(REFERENCES_TIMEOUT_S)))
            subject = reference["subject"] if _context(reference["subject"]) else context + reference["subject"]
            found = self._version(subject, str(reference["version"]))
            references[reference["name"]] = found["schema"]
            characters += len(found["schema"])
            waiting += ((inner, _context(subject)) for inner in found.get("references") or ())
        return references

    def _version(self, subject: str, version: str) -> dict[str, Any]:
        missing = translatable("The registry has no subject {subject} (version {version}).").format(subject=subject, version=version)
        # Old records may refer to a schema version that has since been soft-deleted.
        query = "" if version in ("latest", "-1") else "?deleted=true"
        return self._entry(f"/subjects/{_quoted(subject)}/versions/{_quoted(version)}{query}", missing)

    def _entry(self, path: str, missing: str) -> dict[str, Any]:
        entry = self._get(path, missing)
        if not isinstance(entry, dict) or not isinstance(entry.get("schema"), str):
            raise self._no_registry()
        return entry

    def _get(self, path: str, missing: str) -> Any:
        try:
            return self._call("GET", path, None)
        except HTTPError as error:
            raise self._status_error(error.code, missing) from None

    def _call(self, method: str, path: str, content: object) -> Any:
        url = self._address.url
        try:
            body = retry_while_busy(lambda: self._exchange(method, path, content), self._timeout_s)
        except HTTPError:
            raise
        except TruncatedResponse as error:
            raise RegistryUnavailable(error.explain(url)) from None
        except ssl.SSLCertVerificationError as error:
            raise RegistryUnavailable(explain_untrusted(url, error)) from None
        except ssl.SSLError as error:
            message = translatable("The TLS connection to {url} failed ({reason}). Check whether the URL should start with http://.")
            raise RegistryUnavailable(message.format(url=url, reason=getattr(error, "reason", None) or "TLS")) from None
        except UnicodeError:
            raise RegistryUnavailable(translatable("Enter a registry URL such as http://host:8081.")) from None
        except OSError as error:
            reason = translatable("timed out") if isinstance(error, TimeoutError) else error.strerror or translatable("connection closed")
            message = translatable(
                "The registry at {url} is not responding ({reason}). Check the URL and make sure that the registry is running."
            )
            raise RegistryUnavailable(message.format(url=url, reason=brief(reason))) from None
        except http.client.HTTPException:
            raise self._no_registry() from None
        try:
            return json.loads(body)
        except ValueError, RecursionError:
            raise self._no_registry() from None

    def _status_error(self, status: int, missing: str) -> FormatError:
        url = self._address.url
        if status == HTTPStatus.NOT_FOUND:
            return _NotFound(missing)
        if status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
            message = translatable("The registry at {url} denied access. Enter a username and password under Schema registry.")
            return (RegistryUnavailable if status == HTTPStatus.UNAUTHORIZED else FormatError)(message.format(url=url))
        if status in BUSY_STATUSES or status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            message = translatable("The registry at {url} is busy or unavailable (HTTP status {status}). Try again later.")
        else:
            # Redirects are not followed, so that the password is sent only to this address.
            message = translatable("The registry at {url} returned HTTP status {status}. Check the URL.")
        return RegistryUnavailable(message.format(url=url, status=status))

    def _exchange(self, method: str, path: str, content: object) -> bytearray:
        address, parts = self._address, urlsplit(self._address.url)
        headers = {"Accept": f"{_CONTENT_TYPE}, application/json", "User-Agent": self._user_agent}
        if content is not None:
            headers["Content-Type"] = _CONTENT_TYPE
        if address.user:
            headers["Authorization"] = "Basic " + base64.b64encode(f"{address.user}:{address.password}".encode()).decode()
        connection: http.client.HTTPConnection
        if parts.scheme == "https":
            connection = http.client.HTTPSConnection(parts.netloc, timeout=self._timeout_s, context=system_context())
        else:
            connection = http.client.HTTPConnection(parts.netloc, timeout=self._timeout_s)
        with closing(connection):
            connection.request(method, parts.path + path, None if content is None else json.dumps(content).encode(), headers)
            with connection.getresponse() as response:
                if response.status != HTTPStatus.OK:
                    raise HTTPError(address.url, response.status, _explanation(response), response.headers, response)
                deadline_s = time.monotonic() + self._timeout_s
                body = bytearray()
                for chunk in body_chunks(response):
                    body += chunk
                    if len(body) > SCHEMA_BYTES_MAX:
                        raise self._no_registry()
                    if time.monotonic() > deadline_s:
                        raise TimeoutError("timed out")
                return body

    def _no_registry(self) -> FormatError:
        return RegistryUnavailable(
            translatable("{url} does not appear to be a schema registry. Check the URL.").format(url=self._address.url)
        )


def _explanation(response: http.client.HTTPResponse) -> str:
    """Return the message from an error response. This makes only one read call, so that a slow server cannot delay the error
    indefinitely.
    """
    try:
        return str(json.loads(response.read1(_ERROR_BYTES_MAX))["message"])
    except OSError, http.client.HTTPException, ValueError, LookupError, TypeError, RecursionError:
        return response.reason


def _quoted(part: str) -> str:
    return quote(part, safe="", errors="replace")


def _context(subject: str) -> str:
    found = _CONTEXT.match(subject)
    return found[0] if found else ""


@lru_cache(maxsize=8)
def registry_at(address: RegistryAddress) -> SchemaRegistry:
    """Return the client for a registry address. All views share this client and its schema cache."""
    return SchemaRegistry(address)
