"""Reads the services in a Compose project. Supports override files, ``include``, ``extends``, ``.env`` and ``env_file``."""

import os
import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.dockerfile import copied_files
from kafkalab.cluster.containers.compose.document import ComposeError, Override, as_list, as_mapping, load_document, untagged
from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.mounts import ContainerFiles, Mount, is_on_other_share
from kafkalab.cluster.containers.compose.scalars import Unquoted, variable_text
from kafkalab.cluster.containers.compose.shell import Trace, Tracer
from kafkalab.cluster.containers.compose.shell_syntax import split_command
from kafkalab.cluster.containers.env_file import parse_variables, read_text
from kafkalab.cluster.containers.interpolation import interpolate
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.switches import switch_value
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError

FILE_NAMES: Final = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")
_OVERRIDE_NAMES: Final = ("compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml")
SERVICES_MAX: Final = 1000
REFERENCE_DEPTH_MAX: Final = 20
TEXT_LENGTH_MAX: Final = 8 << 20
"""The maximum total length of all fields, counted once as they are loaded and again as they are expanded. A limit is needed because YAML
anchors and variables can repeat a value any number of times.
"""
_VALUE_LENGTH_MIN: Final = 10
_BITNAMI_SCRIPTS: Final = "/docker-entrypoint-initdb.d"
_VOLUME: Final = re.compile(r"(?P<source>(?:[A-Za-z]:(?=[/\\]))?[^:]+):(?P<target>/[^:]*)(?::.*)?")
_PORT: Final = re.compile(r"(?:(?:.*:)?(?P<host>\d{0,5})(?:-\d{1,5})?:)?(?P<first>\d{1,5})(?:-(?P<last>\d{1,5}))?(?:/tcp)?", re.ASCII)


@dataclass(eq=False, slots=True)
class Service:
    """A Compose service, with its variables expanded.

    Errors are stored rather than raised, because they matter only if KafkaLab starts this service.
    """

    name: str
    image: str = ""
    environment: dict[str, str] = field(default_factory=dict)
    """The variables exactly as the container receives them."""
    variables: dict[str, str] = field(default_factory=dict)
    """The variables as config values, without surrounding whitespace or accidental quotes."""
    ports: list[tuple[range, int]] = field(default_factory=list)
    """The published ports, as (container port range, first host port) pairs."""
    host_names: set[str] = field(default_factory=set)
    """The lowercase host names that other containers use to reach this service."""
    commands: list[list[str]] = field(default_factory=list)
    """The service's command lines. The first combines ``entrypoint`` and ``command``, and the rest are the ``post_start`` commands."""
    mounts: list[str] = field(default_factory=list)
    """The service's ``volumes`` entries, as strings."""
    anonymous_volumes: list[str] = field(default_factory=list)
    """The targets of the ``volumes`` entries that have no source."""
    files: ContainerFiles = field(default_factory=ContainerFiles)
    trace: Trace = field(default_factory=Trace)
    profiles: list[str] = field(default_factory=list)
    uses_host_network: bool = False
    replicas: str = ""
    fields: tuple[str, ...] = ()
    """The names of all fields in the service's definition."""
    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def published(self, port: int) -> list[int]:
        """Return the host ports that forward to a container port."""
        if self.uses_host_network:
            return [port]
        return [first + ports.index(port) for ports, first in self.ports if port in ports]


@dataclass(frozen=True, slots=True)
class Project:
    """The services defined in one or more Compose files."""

    files: list[Path]
    services: list[Service]
    profiles: set[str]
    """The profiles that ``COMPOSE_PROFILES`` enables."""
    warnings: list[str]
    name: str = ""


def read_project(
    paths: Sequence[Path],
    env_files: Sequence[Path],
    environment: Mapping[str, str],
    root: Path | None = None,
    directory: Path | None = None,
) -> Project:
    """Read and merge Compose files. If a path is a directory, read the files that ``docker compose`` would read in that directory.

    :param env_files: env files to read instead of the project's ``.env`` file.
    :param root: the directory in which mounted files may be read. The default is the project directory.
    :param directory: the project directory. The default is the first file's.
    :raises ConfigError: if a file cannot be read or is invalid.
    """
    reader = _Reader()
    start = directory or (paths[0] if os.path.isdir(paths[0]) else paths[0].parent)
    if not env_files:
        env_files = [start / name for name in environment.get("COMPOSE_ENV_FILES", "").split(",") if name]
    known = reader.variables({"PWD": os.path.abspath(start), **environment}, env_files, start)
    files = [file for path in paths for file in (_files_in(path, known) if os.path.isdir(path) else [path])]
    directory = directory or files[0].parent
    if directory != start:
        known = reader.variables(known, env_files, directory)
    scope = _Scope(directory, known)
    scope = scope._replace(known={**known, "COMPOSE_PROJECT_NAME": known.get("COMPOSE_PROJECT_NAME") or reader.project_name(files, scope)})
    for file in files:
        reader.add_file(file, scope, 0)
    root = Path(os.path.realpath(root or scope.directory))
    services = [reader.service(name, layers, root) for name, layers in reader.definitions.items()]
    profiles = set(known.get("COMPOSE_PROFILES", "").replace(",", " ").split())
    return Project(files, services, profiles, reader.warnings, scope.known["COMPOSE_PROJECT_NAME"])


def find_files(start: Path, env_files: Sequence[Path], environment: Mapping[str, str]) -> list[Path]:
    """Return the default files of ``docker compose``: those in ``COMPOSE_FILE``, or the nearest ones in or above ``start``."""
    known = _Reader().variables(environment, env_files, start)
    if known.get("COMPOSE_FILE"):
        return _files_in(Path.cwd(), known)
    found = (directory for directory in (start, *start.parents) if any(os.path.isfile(directory / name) for name in FILE_NAMES))
    return _files_in(next(found, start), known)


def override_file(path: Path) -> Path | None:
    """Return the override file next to a Compose file, if there is one."""
    names = _OVERRIDE_NAMES if path.name in FILE_NAMES else (f"{path.stem}.override{suffix}" for suffix in (".yml", ".yaml"))
    return next(filter(os.path.isfile, (path.parent / name for name in names)), None)


def _files_in(directory: Path, known: Mapping[str, str]) -> list[Path]:
    if names := list(filter(None, known.get("COMPOSE_FILE", "").split(known.get("COMPOSE_PATH_SEPARATOR") or os.pathsep))):
        for name in names:
            if not _is_local_file(directory / name, directory):
                raise ComposeError(f"COMPOSE_FILE refers to {directory / name}, which is not a file on this machine.")
        return [directory / name for name in names]
    for name in FILE_NAMES:
        if os.path.isfile(path := directory / name):
            return [path, override] if (override := override_file(path)) else [path]
    raise ComposeError(f"{directory} has no Compose file. Expected one of {', '.join(FILE_NAMES)}.")


class _Scope(NamedTuple):
    """The base directory for a file's relative paths, and the variables that it can refer to. Each included project has its own."""

    directory: Path
    known: Mapping[str, str]


_Layer = tuple[_Scope, Mapping[str, object]]
"""A definition from one Compose file."""


class _MissingFile(ComposeError):
    """Raised when a file referenced by ``include`` or ``extends`` does not exist. This is not necessarily fatal, because the Kafka services
    may not need the file.
    """


class _Reader:
    """Collects variables and service definitions from a Compose project's files."""

    def __init__(self) -> None:
        self.definitions: dict[str, list[_Layer]] = {}
        self.warnings: list[str] = []
        self._resources: dict[tuple[str, str], _Layer] = {}
        """The top-level ``secrets`` and ``configs``, keyed by section and name."""
        self._errors: dict[str, list[str]] = {}
        self._documents: dict[Path, dict[str, object]] = {}
        self._included: set[str] = set()
        self._length = 0
        self._tracer = Tracer()

    def variables(self, known: Mapping[str, str], env_files: Sequence[Path], directory: Path) -> dict[str, str]:
        """Add the given env files to the known variables, or the directory's ``.env`` file if none are given. Known variables win."""
        is_disabled = known.get("COMPOSE_DISABLE_ENV_FILE", "").lower() in ("1", "t", "true")
        found: dict[str, str] = {}
        for path in env_files or filter(os.path.isfile, [] if is_disabled else [directory / ".env"]):
            found |= self._read_env_file(path, known, found, Service(""))
        self._count(len(known))
        return {**found, **known}

    def project_name(self, files: Sequence[Path], scope: _Scope) -> str:
        """Return the last top-level ``name``, or the name that Compose derives from the directory."""
        names = [os.path.basename(os.path.abspath(scope.directory))]
        names += filter(None, (self._text(self._document(file).get("name"), scope, Service("")) for file in files))
        return re.sub(r"[^a-z0-9_-]", "", names[-1].lower()).lstrip("_-")

    def add_file(self, path: Path, scope: _Scope, depth: int) -> None:
        """Add the definitions from a Compose file and from any files that it includes."""
        for entry in as_list(self._document(path).get("include")):
            try:
                self._include(as_mapping(entry) or {"path": entry}, scope, depth)
            except _MissingFile as e:
                self.warnings.append(str(e))
        for section in ("secrets", "configs"):
            for name, resource in as_mapping(self._document(path).get(section)).items():
                self._resources[section, name] = scope, as_mapping(untagged(resource))
        for name, definition in self._services_in(path).items():
            if isinstance(definition, Override):
                self.definitions.pop(name, None)
            if as_mapping(untagged(definition)):
                try:
                    layers = list(self._layers(path, scope, name, 0))
                except _MissingFile as e:
                    layers, self._errors[name] = [(scope, as_mapping(untagged(definition)))], [str(e)]
                self.definitions.setdefault(name, []).extend(layers)
            if len(self.definitions) > SERVICES_MAX:
                raise ComposeError(f"{path} defines more than {SERVICES_MAX} services.")

    def _include(self, options: Mapping[str, object], scope: _Scope, depth: int) -> None:
        env_files = [self._referenced(scope, name, depth) for name in as_list(options.get("env_file"))]
        paths = [self._referenced(scope, name, depth) for name in as_list(options.get("path"))]
        if paths and os.path.realpath(paths[0]) not in self._included:
            self._included.add(os.path.realpath(paths[0]))
            directory = paths[0].parent
            if name := self._text(options.get("project_directory"), scope, Service("")):
                if is_on_other_share(directory := scope.directory / name, scope.directory):
                    raise _MissingFile(f"The Compose file refers to {directory}, which is not a directory on this machine.")
            own = _Scope(directory, self.variables(scope.known, env_files, directory))
            for path in paths:
                self.add_file(path, own, depth + 1)

    def _document(self, path: Path) -> dict[str, object]:
        if path not in self._documents:
            self._documents[path] = load_document(path)
            self._count_fields(self._documents[path])
        return self._documents[path]

    def _services_in(self, path: Path) -> Mapping[str, object]:
        document = self._document(path)
        if "services" in document:
            return as_mapping(document["services"])
        # In version 1 of the format, the services are at the top level.
        return {
            name: value
            for name, value in document.items()
            if as_mapping(value).keys() & {"image", "build", "extends"} and not name.startswith("x-")
        }

    def _layers(self, path: Path, scope: _Scope, name: str, depth: int) -> Iterator[_Layer]:
        """Yield the base definitions that a service inherits through ``extends``, followed by the service's own definition."""
        if name not in self._services_in(path):
            raise ComposeError(f"{path} does not define the service {name!r}, which another service extends.")
        if depth > REFERENCE_DEPTH_MAX:
            raise ComposeError(f"{path}: the service {name!r} extends itself, or too many other services.")
        definition = as_mapping(untagged(self._services_in(path)[name]))
        if extends := definition.get("extends"):
            options = as_mapping(extends) or {"service": extends}
            file = self._referenced(scope, options["file"], depth) if options.get("file") else path
            base = scope if file is path else scope._replace(directory=file.parent)
            yield from self._layers(file, base, self._text(options.get("service"), scope, Service(name)), depth + 1)
        if depth:
            self._count_fields(definition)
        yield scope, definition

    def _referenced(self, scope: _Scope, name: object, depth: int) -> Path:
        path = scope.directory / self._text(name, scope, Service(""))
        if not _is_local_file(path, scope.directory):
            raise _MissingFile(f"The Compose file refers to {path}, which is not a file on this machine.")
        if depth > REFERENCE_DEPTH_MAX:
            raise ComposeError(f"{path}: files are included more than {REFERENCE_DEPTH_MAX} levels deep.")
        return path

    def service(self, name: str, layers: Sequence[_Layer], root: Path) -> Service:
        """Merge the definitions of a service, and expand their variables."""
        fields = {key: untagged(value) for _, definition in layers for key, value in definition.items()}
        scopes = {key: scope for scope, definition in layers for key in definition}
        service = Service(name, fields=tuple(fields), errors=self._errors.get(name, []))

        def texts(key: str, value: object = None) -> list[str]:
            return [self._text(item, scopes[key], service) for item in as_list(fields.get(key) if value is None else value)]

        def command_line(key: str, value: object) -> list[str]:
            words = texts(key, value or [])
            return split_command(words[0]) if words and isinstance(value, str) else words

        service.image = "".join(texts("image", [fields["image"]])) if "image" in fields else ""
        service.profiles = [self._text(entry, scope, service) for scope, entry in _appended(layers, "profiles")]
        service.uses_host_network = texts("network_mode") == ["host"]
        replicas = ((scope, as_mapping(entry).get("replicas")) for scope, entry in _appended(layers, "deploy"))
        counts = texts("scale") or [self._text(count, scope, service) for scope, count in replicas if count is not None]
        service.replicas = "".join(counts[-1:])
        networks = (network for _, entry in _appended(layers, "networks") for network in as_mapping(entry).values())
        aliases = (alias for network in networks for alias in texts("networks", as_mapping(network).get("aliases") or []))
        service.host_names = {text.lower() for text in (name, *texts("hostname"), *texts("container_name"), *aliases)}
        service.commands = [command_line("entrypoint", fields.get("entrypoint")) + command_line("command", fields.get("command"))]
        service.commands += [command_line("post_start", as_mapping(hook).get("command")) for hook in as_list(fields.get("post_start"))]
        self._add_variables(service, layers)
        for scope, entry in _appended(layers, "ports"):
            self._add_port(service, scope, entry)
        volumes = (as_mapping(entry).get("target", entry) for _, entry in _appended(layers, "volumes"))
        service.mounts = [volume for volume in volumes if isinstance(volume, str)]
        service.anonymous_volumes = [target for _, entry in _appended(layers, "volumes") if (target := _anonymous_target(entry))]
        service.files = ContainerFiles(self._mounts(service, layers, root), root, "".join(texts("working_dir")))
        scripts = service.files.files_in(_BITNAMI_SCRIPTS) if Image.parse(service.image).is_bitnami else []
        command_lines = [*service.commands, *(["sh", path] for path in scripts if path.endswith(".sh"))]
        service.trace = self._tracer.trace(command_lines, service.environment, service.files)
        return service

    def _mounts(self, service: Service, layers: Sequence[_Layer], root: Path) -> list[Mount]:
        """Return the files that a container gets from this machine. A later mount replaces an earlier one with the same target."""
        sources: dict[str, Path | str | None] = {}
        # Errors are dropped: a path with a missing variable matters only if a file behind it is needed.
        lenient = Service(service.name, warnings=service.warnings)
        for scope, entry in _appended(layers, "build")[-1:]:
            options = as_mapping(entry) or {"context": entry}
            context = scope.directory / self._text(options.get("context"), scope, lenient)
            for mount in copied_files(context, self._text(options.get("dockerfile"), scope, lenient) or "Dockerfile", root):
                self._count(len(mount.target) + _VALUE_LENGTH_MIN)
                sources[mount.target] = mount.source
        for scope, entry in _appended(layers, "volumes"):
            target, source = self._volume(entry, scope, lenient)
            if "PWD" in str(entry) and (source is None or is_on_other_share(source, root) or not os.path.exists(source)):
                # Compose is usually run in the project directory, but KafkaLab may not be.
                target, source = self._volume(
                    entry, scope._replace(known={**scope.known, "PWD": os.path.abspath(scope.directory)}), lenient
                )
            sources[target.rstrip("/")] = source
        for section, directory in (("configs", "/"), ("secrets", "/run/secrets")):
            for scope, entry in _appended(layers, section):
                options = as_mapping(entry) or {"source": entry}
                name = self._text(options.get("source"), scope, lenient)
                target = posixpath.join(directory, self._text(options.get("target"), scope, lenient) or name)
                sources[target] = self._resource(*self._resources.get((section, name), (scope, {})), lenient)
        return [Mount(target, source) for target, source in sources.items() if source is not None]

    def _volume(self, entry: object, scope: _Scope, service: Service) -> tuple[str, Path | None]:
        """Return a volume's target, and its source if it is a bind mount."""
        if isinstance(entry, dict):
            kind, source, target = (self._text(entry.get(key), scope, service) for key in ("type", "source", "target"))
            is_bind = kind == "bind"
        else:
            match = _VOLUME.fullmatch(self._text(entry, scope, service))
            source, target = match.group("source", "target") if match else ("", "")
            is_bind = bool(re.search(r"^[.~]|[/\\]", source))
        return target, scope.directory / os.path.expanduser(source.replace("\0", "")) if is_bind else None

    def _resource(self, scope: _Scope, options: Mapping[str, object], service: Service) -> Path | str | None:
        if "file" in options:
            return scope.directory / self._text(options["file"], scope, service)
        if "content" in options:
            return self._text(options["content"], scope, service)
        return scope.known.get(self._text(options.get("environment"), scope, service))

    def _add_variables(self, service: Service, layers: Sequence[_Layer]) -> None:
        own: dict[str, str | None] = {}
        listed: dict[str, bool] = {}
        for scope, entry in _appended(layers, "environment"):
            values = self._environment_entry(service, scope, entry)
            own |= values
            listed |= dict.fromkeys(values, not isinstance(entry, dict))
        defined = {name: value for name, value in own.items() if value is not None}
        for scope, entry in _appended(layers, "env_file"):
            self._add_env_file(service, scope._replace(known={**defined, **scope.known}), entry)
        service.environment = {name: value for name, value in (service.environment | own).items() if value is not None}
        for name, value in service.environment.items():
            service.variables[name] = (_without_quotes(name, value) if listed.get(name) else value).strip()

    def _add_env_file(self, service: Service, scope: _Scope, entry: object) -> None:
        options = as_mapping(entry) or {"path": entry}
        path = scope.directory / self._text(options.get("path"), scope, service)
        if _is_local_file(path, scope.directory):
            try:
                if options.get("format") == "raw":
                    service.environment |= self._read_raw_env_file(path, scope.known)
                else:
                    service.environment |= self._read_env_file(path, scope.known, service.environment, service)
            except ConfigError as e:
                service.errors.append(str(e))
        elif switch_value(self._text(options.get("required"), scope, service)) is not False:
            service.warnings.append(translatable("The env file {path} does not exist.").format(path=path))

    def _environment_entry(self, service: Service, scope: _Scope, entry: object) -> dict[str, str | None]:
        """Return the variables of an ``environment`` mapping or list item. None means that a variable is unset."""
        values: dict[str, str | None] = {}
        if isinstance(entry, dict):
            for name, tagged in entry.items():
                value = untagged(tagged)
                if isinstance(value, Unquoted):
                    value = variable_text(value)
                values[name] = None if value is None else self._text(value, scope, service)
        else:
            name, sign, text = self._text(entry, scope, service).partition("=")
            values[name.strip()] = text if sign else None
        inherited = {name: scope.known[name] for name, value in values.items() if value is None and name in scope.known}
        self._count(sum(map(len, inherited.values())))
        return values | inherited

    def _add_port(self, service: Service, scope: _Scope, entry: object) -> None:
        if isinstance(entry, dict) and entry.get("protocol") == "udp":
            return
        parts = (entry.get("published"), entry.get("target")) if isinstance(entry, dict) else (entry,)
        text = ":".join(self._text(part, scope, service) for part in parts).strip()
        if match := _PORT.fullmatch(text):
            ports, first = range(int(match["first"]), int(match["last"] or match["first"]) + 1), int(match["host"] or 0)
            if ports and max(ports[-1], first + len(ports) - 1) <= PORT_MAX:
                if first:
                    service.ports.append((ports, first))
                return
        # A port mapping may be incomplete if it refers to an unset variable. Do not treat this as an error, because unset variables are
        # reported in a separate warning.
        if text and not text.endswith((":", "/udp")):
            service.errors.append(f"Service {service.name}: {text!r} is not a valid port mapping. Use HOST_PORT:CONTAINER_PORT.")

    def _read_raw_env_file(self, path: Path, known: Mapping[str, str]) -> dict[str, str]:
        text = read_text(path)
        self._count(len(text))
        lines = (line.lstrip().partition("=") for line in text.split("\n") if not line.lstrip().startswith("#"))
        found = {name: value if sign else known[name] for name, sign, value in lines if sign or name in known}
        self._count(sum(map(len, found.values())))
        return found

    def _read_env_file(self, path: Path, known: Mapping[str, str], earlier: Mapping[str, str], service: Service) -> dict[str, str]:
        text = read_text(path)
        self._count(len(text) + len(known) + len(earlier))
        found = parse_variables(text, path, known, lambda value, scope, place: self._expand(value, scope, place, service), earlier)
        self._count(sum(len(variable.value) for variable in found))
        return {variable.key: variable.value for variable in found}

    def _text(self, value: object, scope: _Scope, service: Service) -> str:
        if not isinstance(value, str | None):
            service.errors.append(f"Service {service.name} has a list or mapping where a single value is expected. Check the indentation.")
        return self._expand(value if isinstance(value, str) else "", scope.known, f"Service {service.name}", service)

    def _expand(self, text: str, known: Mapping[str, str], place: str, service: Service) -> str:
        def warn(name: str) -> None:
            warning = translatable("{name} is not set in the environment or in .env, so an empty string is used.")
            service.warnings.append(warning.format(name=name))

        result = ""
        try:
            result = interpolate(text, known, place, warn)
        except ConfigError as e:
            service.errors.append(str(e))
        self._count(max(len(text), len(result), _VALUE_LENGTH_MIN))
        return result

    def _count_fields(self, value: object) -> None:
        """Count every key and value, including each repetition that an alias causes."""
        pending = [value]
        while pending:
            value = untagged(pending.pop())
            children = [*value, *value.values()] if isinstance(value, dict) else value if isinstance(value, list) else []
            self._count(len(value) if isinstance(value, str) else _VALUE_LENGTH_MIN * len(children))
            pending += children

    def _count(self, length: int) -> None:
        self._length += length
        if self._length > TEXT_LENGTH_MAX:
            raise ComposeError("The Compose file is too large after its anchors and variables are expanded.")


def _appended(layers: Sequence[_Layer], name: str) -> list[tuple[_Scope, object]]:
    """Concatenate the values of a list field for a service that is defined more than once.

    Each entry is paired with the scope of the definition that it came from.
    """
    entries: list[tuple[_Scope, object]] = []
    for scope, definition in layers:
        if isinstance(value := definition.get(name), Override):
            entries.clear()
        entries += [(scope, entry) for entry in as_list(untagged(value))]
    return entries


def _without_quotes(name: str, value: str) -> str:
    """Strip the quotes from ``- NAME="value"``. Compose keeps them, but only in a password can they be intended."""
    return value if "PASSWORD" in name else re.sub(r"""^(["'])([^"']*)\1$""", r"\2", value)


def _is_local_file(path: Path, directory: Path) -> bool:
    return not is_on_other_share(path, directory) and os.path.isfile(path)


def _anonymous_target(entry: object) -> str:
    """Return the path of a ``volumes`` entry that is an anonymous volume, or else an empty string."""
    if isinstance(entry, str):
        return entry if entry.startswith("/") and ":" not in entry else ""
    fields = as_mapping(entry)
    return str(fields.get("target", "")) if fields.get("type") == "volume" and not fields.get("source") else ""
