"""The REST API of one worker. A call goes to that address only: through no proxy, and after no redirect."""

from __future__ import annotations

import http.client
import json
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Any, Final, Literal, TypeVar
from urllib.parse import SplitResult, quote, urlsplit

import msgspec

from kafkalab.connect.connectors import PAUSED, STOPPED, Connector, RunStatus
from kafkalab.connect.masking import PLUGIN_SETTING
from kafkalab.engine.client.errors import ClientError
from kafkalab.engine.cluster.plan.own_addresses import is_own_address
from kafkalab.engine.common.texts import translatable

T = TypeVar("T")

TIMEOUT_S: Final = 30.0
ANSWER_BYTES_MAX: Final = 16 << 20
RETRY_PAUSE_S: Final = 0.25
_PIECE_BYTES: Final = 65_536
_BUSY: Final = ("rebalance", "Cannot complete request", "Error trying to forward REST request")
"""How a worker words a refusal that ends by itself, once the workers have agreed on a leader."""


class WorkerError(ClientError):
    """A worker gave no usable answer."""


class WorkerAbsent(WorkerError):
    """No connection was made, so another worker can be asked the same."""


class WorkerRefusal(WorkerError):
    """The worker's own error message."""


class WorkerIdentity(msgspec.Struct, frozen=True):
    version: str
    kafka_cluster_id: str | None


class ConnectorPlugin(msgspec.Struct, frozen=True, rename={"name": "class"}):
    name: str
    type: str = ""
    version: str | None = None


class SettingDefinition(msgspec.Struct, frozen=True):
    """A key of a plug-in's ConfigDef."""

    name: str
    type: str = "STRING"
    required: bool = False
    default_value: str | None = None
    importance: str = "LOW"
    documentation: str | None = None


class SettingVerdict(msgspec.Struct, frozen=True):
    name: str
    errors: tuple[str | None, ...] = ()
    recommended_values: tuple[str | None, ...] = ()
    visible: bool = True


class ValidatedSetting(msgspec.Struct, frozen=True):
    """Plug-ins may judge a setting that they do not define, and the other way round."""

    definition: SettingDefinition | None = None
    value: SettingVerdict | None = None


class _Validation(msgspec.Struct):
    configs: list[ValidatedSetting]


class _Statuses(msgspec.Struct):
    connector: RunStatus = msgspec.field(default_factory=RunStatus)
    tasks: list[RunStatus] = []


class _Info(msgspec.Struct):
    config: dict[str, str | None]


class _Expanded(msgspec.Struct):
    info: _Info
    status: _Statuses = msgspec.field(default_factory=_Statuses)


class _Offset(msgspec.Struct):
    partition: Any
    offset: Any


def as_json(value: object) -> str:
    """A source's partition or offset in one line."""
    return json.dumps(value, ensure_ascii=False, sort_keys=True)


def parse_url(url: str) -> SplitResult | None:
    """None unless it is only a scheme, a host and a port, as workers advertise it. Any client can put any text into group metadata."""
    try:
        parts = urlsplit(url)
        is_plain = parts.scheme in ("http", "https") and parts.hostname and parts.port and parts.username is None
    except ValueError:
        return None
    return parts if is_plain and url.isascii() and url.removesuffix("/") == f"{parts.scheme}://{parts.netloc}" and " " not in url else None


def is_on_this_machine(url: str) -> bool:
    """Whether an address may be called without asking the user. No name is looked up for this."""
    return (parts := parse_url(url)) is not None and is_own_address(parts.hostname or "")


class WorkerApi:
    """All methods block, and raise :class:`WorkerError`. Any worker passes a request on to the one that is in charge of it."""

    def __init__(self, url: str, timeout_s: float = TIMEOUT_S) -> None:
        self.url = url
        self._timeout_s = timeout_s

    def identity(self) -> WorkerIdentity:
        """Its version, and the Kafka cluster that it works for."""
        return self._ask("GET", "/", WorkerIdentity)

    def plugins(self) -> list[ConnectorPlugin]:
        """The sources and sinks that it has loaded."""
        return self._ask("GET", "/connector-plugins", list[ConnectorPlugin])

    def definitions(self, plugin: str) -> list[SettingDefinition]:
        """The settings of a plug-in. Unlike :meth:`validate`, this does not make the plug-in connect to anything."""
        return self._ask("GET", f"/connector-plugins/{quote(plugin, safe='')}/config", list[SettingDefinition])

    def validate(self, settings: Mapping[str, str]) -> list[ValidatedSetting]:
        """The definitions that apply with these settings, and their errors."""
        path = f"/connector-plugins/{quote(settings[PLUGIN_SETTING], safe='')}/config/validate"
        return self._ask("PUT", path, _Validation, settings).configs

    def connectors(self) -> list[Connector]:
        """Without topics and offsets, and with their passwords."""
        listed = self._ask("GET", "/connectors?expand=status&expand=info", dict[str, _Expanded])
        return [
            Connector(name, _given(one.info.config), one.status.connector, {task.id: task for task in one.status.tasks})
            for name, one in sorted(listed.items())
        ]

    def settings(self, name: str) -> dict[str, str]:
        """Of a connector, with its passwords."""
        return _given(self._ask("GET", _path(name, "config"), dict[str, str | None]))

    def topics(self, name: str) -> tuple[str, ...]:
        """Those that a connector has used."""
        used = self._ask("GET", _path(name, "topics"), dict[str, dict[str, list[str]]])
        return tuple(sorted(used.get(name, {}).get("topics", ())))

    def offsets(self, name: str) -> tuple[tuple[str, str], ...]:
        """Each partition of a connector with its offset."""
        offsets = self._ask("GET", _path(name, "offsets"), dict[str, list[_Offset]]).get("offsets", [])
        return tuple(sorted((as_json(one.partition), as_json(one.offset)) for one in offsets))

    def create(self, settings: Mapping[str, str]) -> None:
        """Fails if the name is taken."""
        self._change("POST", "/connectors", {"name": settings["name"], "config": settings})

    def update(self, name: str, settings: Mapping[str, str]) -> None:
        """Replace all settings."""
        self._change("PUT", _path(name, "config"), settings)

    def set_target(self, name: str, target: Literal["pause", "resume", "stop"]) -> None:
        """The workers follow a moment later."""
        self._change("PUT", _path(name, target))

    def restart(self, name: str, *, only_failed: bool = False) -> None:
        """The connector and its tasks."""
        self._change("POST", _path(name, f"restart?includeTasks=true&onlyFailed={str(only_failed).lower()}"))

    def delete(self, name: str) -> None:
        """Its offsets and topics stay."""
        self._change("DELETE", _path(name))

    def reset_offsets(self, name: str) -> None:
        """Connect resets only a stopped connector, so it is stopped for that, and then runs or pauses as before."""

        def statuses() -> _Statuses:
            return self._ask("GET", _path(name, "status"), _Statuses)

        before = statuses().connector.state
        self.set_target(name, "stop")
        # A task commits its offsets once more while it ends.
        if not self._soon(lambda: (now := statuses()).connector.state == STOPPED and not now.tasks):
            raise WorkerError(translatable("{name} has not stopped yet, so its offsets were not reset. Try again.").format(name=name))
        self._change("DELETE", _path(name, "offsets"))
        if before != STOPPED:
            self.set_target(name, "pause" if before == PAUSED else "resume")

    def _soon(self, is_done: Callable[[], bool]) -> bool:
        deadline = time.monotonic() + self._timeout_s
        while not is_done():
            if time.monotonic() >= deadline:
                return False
            time.sleep(RETRY_PAUSE_S)
        return True

    def _change(self, method: str, path: str, body: object = None) -> None:
        def attempt() -> bool:
            try:
                self._exchange(method, path, body)
            except WorkerRefusal as refusal:
                if not any(words in str(refusal) for words in _BUSY):
                    raise
                return False
            return True

        if not self._soon(attempt):
            raise WorkerError(translatable("The workers are still rebalancing. Try again when their group is stable."))

    def _ask(self, method: str, path: str, shape: type[T], body: object = None) -> T:
        try:
            return msgspec.json.decode(self._exchange(method, path, body), type=shape)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            raise WorkerError(translatable("{url} does not answer as a Connect worker does.").format(url=self.url)) from None

    def _exchange(self, method: str, path: str, body: object) -> bytes:
        if (parts := parse_url(self.url)) is None:
            raise WorkerAbsent(translatable("{url} is not the address of a worker.").format(url=self.url))
        kind = http.client.HTTPSConnection if parts.scheme == "https" else http.client.HTTPConnection
        with closing(kind(parts.hostname or "", parts.port, timeout=self._timeout_s)) as connection:
            try:
                connection.connect()
            except (OSError, UnicodeError) as error:
                text = translatable("{url} cannot be reached ({reason}). Check the worker's listeners and rest.advertised settings.")
                raise WorkerAbsent(text.format(url=self.url, reason=getattr(error, "strerror", None) or error)) from None
            try:
                headers = {"Accept": "application/json", "Content-Type": "application/json"}
                connection.request(method, path, None if body is None else json.dumps(body), headers)
                with connection.getresponse() as response:
                    status, content = response.status, self._content(response)
            except (OSError, http.client.HTTPException):
                raise WorkerError(translatable("{url} did not answer. Look at the worker's log.").format(url=self.url)) from None
        if not 200 <= status < 300:
            raise self._refusal(status, content)
        return content

    def _content(self, response: http.client.HTTPResponse) -> bytes:
        content, deadline = bytearray(), time.monotonic() + self._timeout_s
        while piece := response.read1(_PIECE_BYTES):
            content += piece
            if time.monotonic() > deadline:
                raise TimeoutError
            if len(content) > ANSWER_BYTES_MAX:
                raise WorkerError(translatable("The answer of {url} is too large.").format(url=self.url))
        return bytes(content)

    def _refusal(self, status: int, content: bytes) -> WorkerRefusal:
        if status in (401, 403):
            return WorkerRefusal(translatable("{url} asks for a login, which KafkaLab cannot give.").format(url=self.url))
        try:
            return WorkerRefusal(str(json.loads(content)["message"])[:2_000])
        except (ValueError, KeyError, TypeError, RecursionError):
            return WorkerRefusal(translatable("{url} answered with HTTP status {status}.").format(url=self.url, status=status))


def _path(name: str, rest: str = "") -> str:
    return f"/connectors/{quote(name, safe='')}/{rest}".removesuffix("/")


def _given(settings: Mapping[str, str | None]) -> dict[str, str]:
    return {name: value for name, value in settings.items() if value is not None}
