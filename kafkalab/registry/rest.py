"""The routes of Confluent's Schema Registry REST API, independent of any HTTP library."""

from collections.abc import Callable, Iterable, Sequence
from http import HTTPStatus
from typing import Any, Final, Protocol
from urllib.parse import unquote_to_bytes

import msgspec

from kafkalab.registry import settings, subjects
from kafkalab.registry.config import Config
from kafkalab.registry.entries import LATEST, Json, Version
from kafkalab.registry.errors import REJECTIONS, Code, RegistryError
from kafkalab.registry.notices import Accepted, Ignored, Notice, ignored_configs, ignored_fields, ignored_parameters
from kafkalab.registry.parsing import parse
from kafkalab.registry.rejections import Rejections
from kafkalab.registry.request import Request, parse_integer
from kafkalab.registry.schemas import SchemaType
from kafkalab.registry.state import DEFAULT_CONTEXT
from kafkalab.registry.store import Store

ROUTES: Final[dict[tuple[str, ...], dict[str, Callable[[RestApi, Request], object]]]] = {}
"""The handlers, keyed by path segments and then by method. A segment in braces is a placeholder."""
_ALL_CONTEXTS: Final = ":*:"


class Query(Protocol):
    """The query string of a request, as parsed by the HTTP library."""

    def multi_items(self) -> Sequence[tuple[str, str]]: ...


def _route[Handler: Callable[..., Any]](method: str, *paths: str) -> Callable[[Handler], Handler]:
    def add(handler: Handler) -> Handler:
        for path in paths:
            ROUTES.setdefault(tuple(path.strip("/").split("/")), {})[method] = handler
        return handler

    return add


class RestApi:
    """Handles requests for one registry. It is thread-safe."""

    def __init__(self, store: Store, cluster_id: str) -> None:
        self._store = store
        self._cluster_id = cluster_id
        self._rejections = Rejections()

    def handle(
        self, method: str, raw_path: bytes, query: Query, body: bytes, notify: Callable[[Notice], object] = lambda notice: None
    ) -> object:
        """Handle a request and return the response body. A string is sent unchanged, and any other value is serialized as JSON.

        :param raw_path: the path before percent-decoding.
        :param notify: called for each part of the request that is not handled as in Confluent's registry.
        :raises RegistryError: if the request fails.
        """
        try:
            segments = [unquote_to_bytes(segment).decode() for segment in raw_path.strip(b"/").split(b"/")]
            # Also accept the /apis/ccompat/VERSION prefix, under which Apicurio Registry serves this API.
            if segments[:2] == ["apis", "ccompat"]:
                segments = segments[3:] or [""]
        except UnicodeError:
            raise RegistryError(HTTPStatus.BAD_REQUEST, "The path is not valid UTF-8.") from None
        for pattern, handlers in ROUTES.items():
            if (values := _match(pattern, segments)) is not None:
                if (handler := handlers.get("GET" if method == "HEAD" else method)) is None:
                    raise RegistryError(HTTPStatus.METHOD_NOT_ALLOWED, f"This path supports only {', '.join(handlers)}.")
                # An alias has its own config and mode, so those routes do not follow it.
                if "subject" in values and "subjects" in pattern:
                    values["subject"] = self._store.read().target_of(values["subject"])
                request = Request(values, query.multi_items(), body, notify)
                _note_ignored(request, ignored_parameters(request.query))
                response = handler(self, request)
                if method in ("PUT", "DELETE") or handler is RestApi._register:
                    self._note_acceptable(request)
                return response
        # Recent serializers first request /associations. When they receive this 404 response, they fall back to the subject TOPIC-key or
        # TOPIC-value.
        raise RegistryError(HTTPStatus.NOT_FOUND, "HTTP 404 Not Found")

    # --- schemas ---------------------------------------------------------------------------------

    @_route("GET", "/schemas/ids/{id}", "/schemas/guids/{guid}")
    def _get_schema(self, request: Request) -> Json:
        versions = self._versions_of_schema(request)
        subject = self._store.read().target_of(request.query.get("subject", ""))
        version = next((version for version in versions if version.subject == subject), versions[0])
        return self._describe(request, version) | ({"maxId": self._store.read().max_id} if request.flag("fetchMaxId") else {})

    @_route("GET", "/schemas/ids/{id}/schema")
    def _get_schema_text(self, request: Request) -> str:
        return self._text(request, self._versions_of_schema(request)[0])

    @_route("GET", "/schemas/ids/{id}/subjects")
    def _list_schema_subjects(self, request: Request) -> list[str]:
        return request.page(sorted({version.subject for version in _visible(request, self._versions_of_schema(request))}))

    @_route("GET", "/schemas/ids/{id}/versions")
    def _list_schema_versions(self, request: Request) -> list[Json]:
        versions = _visible(request, self._versions_of_schema(request))
        return request.page([{"subject": version.subject, "version": version.version} for version in versions])

    @_route("GET", "/schemas/guids/{guid}/ids")
    def _list_schema_ids(self, request: Request) -> list[Json]:
        # An imported schema can have several ids. Like Confluent, return one for each context, and no error for an unknown GUID.
        return [{"context": ".", "id": version.id} for version in self._store.read().with_guid(request.path["guid"].lower())[:1]]

    @_route("GET", "/schemas")
    def _list_schemas(self, request: Request) -> list[Json]:
        state, first = self._store.read(), -1 if request.flag("latestOnly") else 0
        aliases = self._aliases(request) if request.flag("aliases") else {}
        names = sorted({*self._subjects(request), *aliases})
        versions = [version for name in names for version in _visible(request, state.versions(name, deleted=True))[first:]]
        if rule_type := request.query.get("ruleType"):
            versions = [version for version in versions if rule_type in _rule_types(version)]
        return [
            self._describe(request, version) | ({"aliases": aliases[version.subject]} if version.subject in aliases else {})
            for version in request.page(versions)
        ]

    @_route("GET", "/schemas/types")
    def _list_types(self, request: Request) -> list[str]:
        return list(SchemaType)

    # --- subjects --------------------------------------------------------------------------------

    @_route("GET", "/subjects")
    def _list_subjects(self, request: Request) -> list[str]:
        return request.page(self._subjects(request))

    @_route("POST", "/subjects/{subject}")
    def _look_up(self, request: Request) -> Json:
        state, normalize = self._store.read(), self._normalizes(request)
        version = subjects.look_up(state, request.subject, request.content, normalize=normalize, deleted=request.flag("deleted"))
        self._note_accepted(request)
        return self._describe(request, version)

    @_route("GET", "/subjects/{subject}/metadata")
    def _look_up_by_metadata(self, request: Request) -> Json:
        wanted = dict(zip(request.values("key"), request.values("value"), strict=False))
        version = subjects.latest_with_metadata(self._store.read(), request.subject, wanted, deleted=request.flag("deleted"))
        return self._describe(request, version)

    @_route("DELETE", "/subjects/{subject}")
    def _delete_subject(self, request: Request) -> list[int]:
        return subjects.delete_subject(self._store, request.subject, permanent=request.flag("permanent"))

    @_route("GET", "/subjects/{subject}/versions")
    def _list_versions(self, request: Request) -> list[int]:
        deleted = any(map(request.flag, ("deleted", "deletedOnly", "deletedAsNegative")))
        versions = self._store.read().require_versions(request.subject, deleted=deleted)
        if request.flag("deletedAsNegative"):
            return request.page([-version.version if version.deleted else version.version for version in versions])
        return request.page([version.version for version in _visible(request, versions)])

    @_route("POST", "/subjects/{subject}/versions")
    def _register(self, request: Request) -> Json:
        content = request.content
        try:
            version = subjects.register(
                self._store,
                request.subject,
                content,
                normalize=self._normalizes(request),
                schema_id=request.number("id"),
                number=request.number("version"),
                guid=request.guid,
                notify=request.notify,
            )
        except RegistryError as error:
            if error.code in REJECTIONS:
                self._rejections.add(request.subject, content)
            raise
        self._note_accepted(request)
        _note_ignored(request, ignored_fields(request.json))
        return self._describe(request, version)

    @_route("GET", "/subjects/{subject}/versions/{version}")
    def _get_version(self, request: Request) -> Json:
        return self._describe(request, self._version(request))

    @_route("DELETE", "/subjects/{subject}/versions/{version}")
    def _delete_version(self, request: Request) -> int:
        return subjects.delete_version(self._store, request.subject, request.version, permanent=request.flag("permanent"))

    @_route("GET", "/subjects/{subject}/versions/{version}/schema")
    def _get_version_text(self, request: Request) -> str:
        return self._text(request, self._version(request))

    @_route("GET", "/subjects/{subject}/versions/{version}/referencedby")
    def _list_referrers(self, request: Request) -> list[int]:
        referrers = self._store.read().referrers(self._version(request), deleted=request.flag("deleted"))
        return request.page(sorted({version.id for version in referrers}))

    @_route("POST", "/compatibility/subjects/{subject}/versions", "/compatibility/subjects/{subject}/versions/{version}")
    def _test_compatibility(self, request: Request) -> Json:
        state = self._store.read()
        earlier = state.versions(request.subject)
        if "version" in request.path:
            # If the subject does not exist yet, a compatibility check against its latest version succeeds. Build plugins rely on this.
            earlier = earlier[-1:] if request.version == LATEST else [version for version in earlier if version.version == request.version]
            if not earlier and request.version != LATEST:
                raise RegistryError(Code.VERSION_NOT_FOUND, f"Version {request.version} not found.")
        content, is_verbose = request.content, request.flag("verbose")
        try:
            problems = subjects.incompatibilities(state, request.subject, content, earlier, normalize=self._normalizes(request))
            messages = list(map(str, problems))
        except RegistryError as error:
            # A verbose check gives an invalid schema as the reason for its verdict.
            if not is_verbose:
                raise
            messages = [str(error)]
        return {"is_compatible": not messages, **({"messages": messages} if is_verbose else {})}

    # --- configs and modes -----------------------------------------------------------------------

    @_route("GET", "/config", "/config/{subject}")
    def _get_config(self, request: Request) -> Json:
        return settings.get_config(self._store.read(), request.scope, inherited=request.flag("defaultToGlobal"))

    @_route("PUT", "/config", "/config/{subject}")
    def _set_config(self, request: Request) -> Json:
        settings.set_config(self._store, request.scope, request.json_with_nulls)
        _note_ignored(request, ignored_configs(request.json, request.scope))
        return request.json

    @_route("DELETE", "/config", "/config/{subject}")
    def _delete_config(self, request: Request) -> Json:
        return settings.delete_config(self._store, request.scope)

    @_route("GET", "/mode", "/mode/{subject}")
    def _get_mode(self, request: Request) -> Json:
        return {"mode": settings.get_mode(self._store.read(), request.scope, inherited=request.flag("defaultToGlobal"))}

    @_route("PUT", "/mode", "/mode/{subject}")
    def _set_mode(self, request: Request) -> Json:
        mode = str(request.json.get("mode")).upper()
        settings.set_mode(self._store, request.scope, mode, force=request.flag("force"))
        return {"mode": mode}

    @_route("DELETE", "/mode", "/mode/{subject}")
    def _delete_mode(self, request: Request) -> Json:
        return {"mode": settings.delete_mode(self._store, request.scope, recursive=request.flag("recursive"))}

    # --- the server ------------------------------------------------------------------------------

    @_route("GET", "/")
    def _get_root(self, request: Request) -> Json:
        return {}

    @_route("GET", "/kafkalab/rejected/{subject}")
    def _get_rejected(self, request: Request) -> Json:
        if (content := self._rejections.get(request.subject)) is None:
            raise RegistryError(Code.SCHEMA_NOT_FOUND, f"No schema was rejected for subject '{request.subject}'.")
        return dict(msgspec.to_builtins(content))

    @_route("GET", "/contexts")
    def _list_contexts(self, request: Request) -> list[str]:
        return request.page(["."] if ".".startswith(request.query.get("contextPrefix", "")) else [])

    @_route("GET", "/v1/metadata/id")
    def _get_cluster_id(self, request: Request) -> Json:
        return {"scope": {"path": [], "clusters": {"kafka-cluster": self._cluster_id, "schema-registry-cluster": "schema-registry"}}}

    # --- shared by several routes ----------------------------------------------------------------

    def _versions_of_schema(self, request: Request) -> list[Version]:
        state = self._store.read()
        if (name := request.path.get("guid")) is not None:
            versions = state.with_guid(name.lower())
        else:
            name = request.path["id"]
            versions = [] if (schema_id := parse_integer(name)) is None else state.with_id(schema_id)
        if not versions:
            raise RegistryError(Code.SCHEMA_NOT_FOUND, f"Schema {name} not found.")
        return sorted(versions, key=lambda version: version.deleted)

    def _subjects(self, request: Request) -> list[str]:
        state, deleted_only = self._store.read(), request.flag("deletedOnly")
        prefix = _subject_prefix(request)
        names = state.subjects(deleted=deleted_only or request.flag("deleted"))
        return [name for name in names if name.startswith(prefix) and not (deleted_only and state.versions(name))]

    def _aliases(self, request: Request) -> dict[str, list[str]]:
        """Return the aliases that start with the requested prefix, keyed by the subject that they stand for."""
        state, prefix = self._store.read(), _subject_prefix(request)
        aliases: dict[str, list[str]] = {}
        for name in sorted(filter(None, state.configs.copy())):
            if name.startswith(prefix) and (target := state.target_of(name)) != name:
                aliases.setdefault(target, []).append(name)
        return aliases

    def _version(self, request: Request) -> Version:
        return self._store.read().version(request.subject, request.version, deleted=request.flag("deleted"))

    def _note_accepted(self, request: Request) -> None:
        if self._rejections.get(request.subject) is not None:
            request.notify(Accepted(request.subject))

    def _note_acceptable(self, request: Request) -> None:
        if (state := self._store.loaded) is not None:
            for subject in self._rejections.take_acceptable(state):
                request.notify(Accepted(subject, is_for_all=True))

    def _normalizes(self, request: Request) -> bool:
        return request.flag("normalize") or Config.of(self._store.read().config(request.subject)).normalize

    def _describe(self, request: Request, version: Version) -> Json:
        return {**version.to_json(), "schema": self._text(request, version), **({"deleted": True} if version.deleted else {})}

    def _text(self, request: Request, version: Version) -> str:
        format_name = request.query.get("format")
        return parse(self._store.read(), version.content).formatted(format_name) if format_name else version.content.schema


def _match(pattern: Sequence[str], segments: Sequence[str]) -> dict[str, str] | None:
    """Return the values of a route's placeholders, or None if the path does not match the route."""
    if len(pattern) != len(segments):
        return None
    values = {}
    for expected, segment in zip(pattern, segments, strict=True):
        if expected.startswith("{") and segment:
            values[expected.strip("{}")] = segment.removeprefix(DEFAULT_CONTEXT)
        elif expected != segment:
            return None
    return values


def _note_ignored(request: Request, names: Iterable[str]) -> None:
    for name in names:
        request.notify(Ignored(request.scope or "", name))


def _subject_prefix(request: Request) -> str:
    return request.query.get("subjectPrefix", "").removeprefix(_ALL_CONTEXTS).removeprefix(DEFAULT_CONTEXT)


def _rule_types(version: Version) -> list[object]:
    lists = (rules for rules in (version.content.rule_set or {}).values() if isinstance(rules, list))
    return [rule.get("type") for rules in lists for rule in rules if isinstance(rule, dict)]


def _visible(request: Request, versions: list[Version]) -> list[Version]:
    if request.flag("deletedOnly"):
        return [version for version in versions if version.deleted]
    return [version for version in versions if request.flag("deleted") or not version.deleted]
