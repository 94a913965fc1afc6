"""Stores the cluster's schema registry settings and each topic's key and value formats."""

from typing import Protocol

from PySide6.QtCore import QObject, Signal

from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, automatic
from kafkalab.ui.bridge.jobs import Jobs


class Settings(Protocol):
    def text(self, key: str, default: str) -> str: ...

    def put(self, key: str, value: object) -> None: ...


class FormatStore(QObject):
    """Stores topic formats and the schema registry settings. A ``part`` argument is "key" or "value".

    The registry password is kept only in memory. It is not saved with the other values, because they are stored in a plain-text file.
    """

    changed = Signal()

    def __init__(self, parent: QObject | None, settings: Settings, jobs: Jobs, cluster: str) -> None:
        super().__init__(parent)
        self.jobs = jobs
        self._settings = settings
        self._prefix = f"formats/{cluster}"
        self._password = ""
        self.own_registry: RegistryAddress | None = None
        """The cluster's built-in schema registry, or a recording's schemas. None if there is neither."""
        self._prefers_entered = False

    @property
    def registry(self) -> RegistryAddress | None:
        """The schema registry used to decode records. This is normally the cluster's built-in registry. An address entered by the user
        takes precedence if it was entered after the built-in registry started.
        """
        if self.own_registry is not None and not self._prefers_entered:
            return self.own_registry
        url = self._read("registry")
        return RegistryAddress(url, self._read("user"), self._password) if url else None

    def set_own_registry(self, address: RegistryAddress | None) -> None:
        if address != self.own_registry:
            self.own_registry, self._prefers_entered = address, False
            self.changed.emit()

    def set_registry(self, address: RegistryAddress | None) -> None:
        is_own = address is not None and self.own_registry is not None and address.url == self.own_registry.url
        self._prefers_entered = address is not None and not is_own
        if is_own:
            # Do not save the address. It is valid only while this cluster is running.
            self.changed.emit()
            return
        address = address or RegistryAddress("")
        self._password = address.password
        self._write({"registry": address.url, "user": address.user})

    def choice(self, topic: str, part: str) -> FormatChoice:
        stored, schema_file, message, subject = (self._read(key) for key in _keys(topic, part))
        kind = next((kind for kind in FormatKind if kind == stored), FormatKind.AUTO)
        if kind is FormatKind.AUTO:
            return automatic(self.registry, topic, part)
        registry = self.registry if kind is FormatKind.REGISTRY or kind.is_streams else None
        return FormatChoice(kind, schema_file, message, registry, subject)

    def remember(self, topic: str, part: str, choice: FormatChoice) -> None:
        self._write(dict(zip(_keys(topic, part), (choice.kind.value, choice.schema_file, choice.message, choice.subject), strict=True)))

    def _read(self, key: str) -> str:
        return self._settings.text(f"{self._prefix}/{key}", "")

    def _write(self, values: dict[str, str]) -> None:
        for key, value in values.items():
            if value != self._read(key):
                self._settings.put(f"{self._prefix}/{key}", value)
        self.changed.emit()


def _keys(topic: str, part: str) -> list[str]:
    return [f"topics/{topic}/{part}/{name}" for name in ("kind", "file", "message", "subject")]
