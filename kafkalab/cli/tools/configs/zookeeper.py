"""Implements Kafka 3.9's ``kafka-configs.sh --zookeeper``. It changes user and broker configs directly in ZooKeeper, so it works before the
brokers start.
"""

import re
from contextlib import closing
from typing import Final
from urllib.parse import unquote

from kafkalab.cli.tools.configs import credentials, quotas
from kafkalab.cli.tools.configs.entities import Changes, read_changes, read_entities
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.client import config_errors
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, did_you_mean
from kafkalab.cli.tools.zookeeper_shell.session import ShellSession
from kafkalab.engine.common.config import find_definition
from kafkalab.engine.common.config.describe import is_sensitive_on_broker
from kafkalab.engine.common.config.dynamic import applicable
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.zookeeper.ensemble.wire import SEQUENTIAL, OpCode, ZkCode, ZkReply, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.settings import DEFAULT_ENTITY, change_node, credential_text, sanitized
from kafkalab.engine.zookeeper.znodes.values import controller_of, from_json, or_none, to_json

_SESSION_TIMEOUT_MS: Final = 30_000
_LABELS: Final = {"users": "user-principal", "brokers": "brokers"}
_USE_BROKER: Final = "Specify a broker address with --bootstrap-server."


def run(call: ToolCall) -> None:
    """Describe or alter the entities specified on the command line."""
    if call.has("bootstrap-server", "bootstrap-controller"):
        raise UsageError("Only one of --bootstrap-server, --bootstrap-controller, and --zookeeper can be specified")
    if call.has("all"):
        raise UsageError("--bootstrap-server must be specified for --all")
    entities = read_entities(call)
    for kind in entities:
        if kind not in _LABELS:
            message = f"Invalid entity type {kind}, the entity type must be one of users, brokers with a --zookeeper argument"
            raise ToolError(message, hint=_USE_BROKER)
    ((kind, name),) = entities.items()
    call.print("Warning: --zookeeper is deprecated and will be removed in a future version of Kafka.", style="dim")
    call.print("Use --bootstrap-server instead to specify a broker to connect to.", style="dim")
    try:
        session = ShellSession(call.text("zookeeper", ""), _SESSION_TIMEOUT_MS, lambda *_: None)
    except ValueError as error:
        raise UsageError(str(error)) from error
    with closing(session):
        if kind == "brokers":
            running = _ask(session, ZkRequest(OpCode.GET_CHILDREN, paths.BROKER_IDS), ZkCode.NO_NODE).children
            if running and (not name or name in running):
                raise ToolError("--zookeeper reads and changes a broker's configs only while that broker is stopped.", hint=_USE_BROKER)
        if call.has("alter"):
            _alter(call, session, kind, name or "")
        else:
            _describe(call, session, kind, name)


def _describe(call: ToolCall, session: ShellSession, kind: str, wanted: str | None) -> None:
    if wanted is None:
        children = _ask(session, ZkRequest(OpCode.GET_CHILDREN, f"{paths.CONFIG}/{kind}"), ZkCode.NO_NODE).children
        names = ["" if child == DEFAULT_ENTITY else unquote(child) for child in sorted(children)]
    else:
        names = [wanted]
    for name in names:
        configs, _ = _read(session, _path(kind, name))
        if kind == "brokers":
            # Hide sensitive values, because unlike Kafka, KafkaLab stores passwords unencrypted.
            configs = {key: "null" if is_sensitive_on_broker(key) else value for key, value in configs.items()}
        if configs or wanted is not None:
            listed = ",".join(f"{key}={value}" for key, value in configs.items())
            call.print(f"Configs for {_title(kind, name)} are {listed}", {"entity": {kind: name}, "configs": configs})


def _alter(call: ToolCall, session: ShellSession, kind: str, name: str) -> None:
    changes = read_changes(call)
    if kind == "users":
        changes = changes._replace(added={key: _user_value(name, key, value) for key, value in changes.added.items()})
    else:
        _check_broker_configs(name, changes.added)
    controller = controller_of(_ask(session, ZkRequest(OpCode.GET_DATA, paths.CONTROLLER), ZkCode.NO_NODE).data)
    if controller is not None and controller[1] >= 0:
        raise ToolError("This cluster has a KRaft controller, which ignores changes in ZooKeeper.", hint=_USE_BROKER)
    path = _path(kind, name)
    _write(session, path, changes)
    folder, notification = change_node(path)
    _ask(session, ZkRequest(OpCode.CREATE, f"{folder}/{paths.CHANGE_FOLDERS[folder]}", notification, flags=SEQUENTIAL))
    data = {"entity": {kind: name}, "added": list(changes.added), "deleted": changes.deleted}
    call.print(f"Completed updating config for entity: {_title(kind, name)}.", data, style="good")


def _user_value(user: str, key: str, text: str) -> str:
    """Convert a credential or quota to the form stored in ZooKeeper."""
    if key in SCRAM_MECHANISMS:
        parts = credentials.salted_password(key, text)
        salted, salt = bytes(parts["salted_password"]), bytes(parts["salt"])
        return credential_text(SCRAM_MECHANISMS[key].credential(user, salted, salt, parts["iterations"]))
    if key not in quotas.CLIENT_QUOTAS:
        raise ToolError(f"Unknown config for users: {key}", hint=did_you_mean(key, (*quotas.CLIENT_QUOTAS, *SCRAM_MECHANISMS)))
    is_integer = key.endswith("_byte_rate")
    if not re.fullmatch(r"[0-9]{1,18}" if is_integer else r"[0-9]{1,18}(\.[0-9]+)?", text) or not float(text):
        raise ToolError(f"Invalid value {text} for configuration {key}: it must be a positive {'integer' if is_integer else 'number'}.")
    return text


def _check_broker_configs(name: str, configs: dict[str, str]) -> None:
    for key, value in configs.items():
        definition = find_definition(key)
        if key.startswith("password.encoder.") or (definition is not None and definition.is_sensitive):
            raise ToolError(f"KafkaLab does not implement Kafka 3.9's password encoder, so --zookeeper cannot set {key}.", hint=_USE_BROKER)
        if definition is not None:
            with config_errors():
                definition.parse(value)
    if ignored := sorted(configs.keys() - applicable(configs, per_broker=bool(name)).keys()):
        raise ToolError(f"Cannot update these configs dynamically for {_title('brokers', name)}: {', '.join(ignored)}")


def _write(session: ShellSession, path: str, changes: Changes) -> None:
    """Apply the changes to a znode, retrying if another client modifies the znode concurrently."""
    while True:
        configs, version = _read(session, path)
        if missing := [key for key in changes.deleted if key not in configs]:
            raise ToolError(f"Invalid config(s): {','.join(missing)}", hint="Only configs that are set can be deleted.")
        for folder in (paths.CONFIG, paths.CONFIG_CHANGES, paths.parent_of(path)):
            _ask(session, ZkRequest(OpCode.CREATE, folder), ZkCode.NODE_EXISTS)
        remaining = {key: value for key, value in (configs | changes.added).items() if key not in changes.deleted}
        data = to_json({"version": 1, "config": remaining})
        request = ZkRequest(OpCode.CREATE, path, data) if version is None else ZkRequest(OpCode.SET_DATA, path, data, version)
        if not _ask(session, request, ZkCode.NODE_EXISTS, ZkCode.BAD_VERSION).error:
            return


def _read(session: ShellSession, path: str) -> tuple[dict[str, str], int | None]:
    """Return the configs stored in a znode and the znode's version. The version is None if the znode does not exist."""
    reply = _ask(session, ZkRequest(OpCode.GET_DATA, path), ZkCode.NO_NODE)
    configs = _configs_in(reply.data) if reply.data else {}
    if configs is None:
        raise ToolError(f"The znode {path} does not contain valid configs.", hint="Repair or delete it with zookeeper-shell.sh.")
    return configs, None if reply.stat is None else reply.stat.version


@or_none
def _configs_in(data: bytes) -> dict[str, str]:
    return dict(from_json(data)["config"].items())


def _ask(session: ShellSession, request: ZkRequest, *expected: ZkCode) -> ZkReply:
    reply = session.ask(request)
    if reply.error == ZkCode.CONNECTION_LOSS:
        raise ToolError(f"ZooKeeper at {session.connect} does not respond.", hint=f"A KRaft cluster has no ZooKeeper. {_USE_BROKER}")
    if reply.error and reply.error not in expected:
        reason = next((code.name for code in ZkCode if code == reply.error), reply.error)
        hint = "If the address has a chroot, create it with zookeeper-shell.sh." if reply.error == ZkCode.NO_NODE else None
        raise ToolError(f"ZooKeeper at {session.connect} rejected a request for {request.path}: {reason}", hint=hint)
    return reply


def _path(kind: str, name: str) -> str:
    return f"{paths.CONFIG}/{kind}/{sanitized(name)}"


def _title(kind: str, name: str) -> str:
    return f"{_LABELS[kind]} '{name}'" if name else f"default {_LABELS[kind]}"
