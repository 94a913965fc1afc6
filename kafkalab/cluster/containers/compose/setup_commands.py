"""Reads the topics, SCRAM users and ACLs that the commands of Compose services would create."""

import re
import secrets
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import islice, product, takewhile
from typing import Final

from kafkalab.client.acls import RESOURCE_OPTIONS, ROLE_OPERATIONS
from kafkalab.cluster.containers.compose.commands import Call, calls_of, script_of
from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.mounts import UNKNOWN
from kafkalab.cluster.containers.compose.project import Service
from kafkalab.cluster.containers.compose.redpanda import SECURITY_PROPERTIES
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.selection import Selection, services_at
from kafkalab.common.texts import translatable
from kafkalab.engine.common.acls import CLUSTER_NAME, OPERATIONS, WILDCARD, Acl, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.metadata.scram_arguments import ITERATIONS_MAX, ITERATIONS_MIN, SCRAM_MECHANISMS, SaltedPassword, parse_salted_password

DECLARATIONS_MAX: Final = 5_000
"""The maximum number of topics, and also of ACLs."""
PASSWORDS_MAX: Final = 500
ADDED_CONFIGS_LENGTH_MAX: Final = 2_000
"""The maximum length of an ``--add-config`` value. Splitting it takes quadratic time."""
_OUTSIDE_BRACKETS: Final = r"(?=[^\]]*(?:\[|$))"
_INSERTED_ARGUMENT: Final = re.compile(r"""(?P<quote>'?)(?P<argument>SCRAM-SHA-(?:256|512)=\[.{0,2000}?\])(?=["'\s/|;#]|\\"|$)""")
_READS: Final = ("list", "describe", "help", "version")
_RPK_CHANGES: Final = ("create", "delete", "update", "set", "import", "alter", "alter-config", "add-partitions", "produce", "assign")
_OPERATIONS: Final = {operation.word.lower(): operation for operation in AclOperation}
_COMPUTED: Final = translatable("It depends on a shell variable or a command whose value is known only in the container.")
_UNSUPPORTED: Final = translatable(
    "KafkaLab only creates topics, SCRAM users and ACLs. Run the command yourself once the cluster is ready."
)
_INVALID: Final = translatable("Its arguments are invalid.")
_TOO_MANY: Final = translatable("The file declares too many topics, users or ACLs.")


class _Skipped(Exception):
    """A command cannot be applied. The message gives the reason, and never quotes the command, which may contain a password."""


@dataclass(slots=True)
class Declarations:
    """What the commands of a cluster's services would create."""

    topics: list[tuple[Service, str]] = field(default_factory=list)
    """Each topic in the syntax of the ``--topic`` option, with the service that creates it."""
    passwords: list[SaltedPassword] = field(default_factory=list)
    acls: list[Acl] = field(default_factory=list)

    def add_user(self, name: str, password: str, mechanism: str, iterations: int = ITERATIONS_MIN) -> None:
        """Add a SCRAM password. Passwords beyond the limit are left out."""
        if len(self.passwords) < PASSWORDS_MAX:
            self.passwords.append(SaltedPassword.of(name, mechanism, password, secrets.token_bytes(24), iterations))


def read_declarations(selection: Selection, report: Report, *, others_run: bool = False) -> Declarations:
    """Read the commands of all services. A command that would change the cluster in another way is named in a warning.

    :param others_run: whether the services that KafkaLab does not replace run their own commands in Docker.
    """
    found = Declarations()
    for service in dict.fromkeys([*selection.replaced, *selection.others]):
        runs_itself = others_run and service not in selection.replaced
        # Formatting a broker's volume has no effect on KafkaLab's brokers, even if the command runs.
        calls = [*(calls_of(service, "kafka-storage") if runs_itself else calls_of(service)), *_added_format_calls(service)]
        for call in calls:
            addresses = call.values("bootstrap-server", "bootstrap-controller", "zookeeper", "authorizer-properties", "brokers", "X")
            if services_at(" ".join(addresses), selection.foreign):
                continue
            try:
                _read_call(call, service, found)
            except _Skipped as e:
                text = translatable("Skipped a {tool} command of service {service}. {reason}")
                report.warn(text.format(tool=call.tool, service=service.name, reason=e))
        is_opaque = not calls and service in selection.others and Image.parse(service.image).has_broker and script_of(service)
        if not runs_itself and (is_opaque or not service.trace.is_complete):
            text = translatable(
                "KafkaLab does not run the container command for {service}. If it creates topics, users or ACLs, create them yourself."
            )
            report.warn(text.format(service=service.name))
    return found


def _added_format_calls(service: Service) -> Iterator[Call]:
    """Yield the ``--add-scram`` options that a command inserts into the image's own startup script."""
    for words in service.trace.commands:
        if words[0] in ("echo", "printf", "sed") and "--add-scram" in (text := " ".join(words)):
            arguments = [_inserted_argument(words[0], found) for found in islice(_INSERTED_ARGUMENT.finditer(text), PASSWORDS_MAX)]
            yield from (Call("kafka-storage", ["--add-scram", argument]) for argument in arguments or [UNKNOWN])


def _inserted_argument(program: str, found: re.Match[str]) -> str:
    """Return an inserted argument, or :data:`~.mounts.UNKNOWN` if the inserting program or the script's shell may change it."""
    argument = found["argument"]
    special = {"echo": "\\'", "printf": "\\'%", "sed": "\\'&"}[program]
    if program != "echo" or not found["quote"]:
        argument = argument.replace('\\"', '"')
    if not found["quote"]:
        special += "$`"
        if re.search(r'(?<!=)"(?![,\]])', argument):  # Only the quotes around a whole value are harmless.
            return UNKNOWN
    return argument if set(special).isdisjoint(argument) else UNKNOWN


def _read_call(call: Call, service: Service, found: Declarations) -> None:
    if max(len(found.topics), len(found.acls)) >= DECLARATIONS_MAX or len(found.passwords) >= PASSWORDS_MAX:
        raise _Skipped(_TOO_MANY)
    if call.tool == "rpk":
        _read_rpk(call, service, found)
    elif call.tool == "kafka-topics" and call.has("create"):
        found.topics.append((service, _topic(call.value("topic"), call.value("partitions"), call.value("replication-factor"), call)))
    elif call.tool == "kafka-configs" and call.has("add-config"):
        _read_user_configs(call, found)
    elif call.tool == "kafka-acls" and call.has("add"):
        found.acls += _acls(call)
    elif call.tool == "kafka-storage":
        arguments = [*call.values("add-scram", "S"), *(word for word in call.operands if word.startswith("SCRAM-"))]
        for argument in arguments[: PASSWORDS_MAX - len(found.passwords)]:
            try:
                found.passwords.append(parse_salted_password(_known(argument), random_salt=secrets.token_bytes(24)))
            except ValueError:
                raise _Skipped(_INVALID) from None
        if any(value.startswith(UNKNOWN) for value in call.operands):
            raise _Skipped(_COMPUTED)
    elif call.tool != "kafka-server-start" and call.words and not call.has(*_READS) and "describe" not in call.operands:
        raise _Skipped(_UNSUPPORTED)


def _read_rpk(call: Call, service: Service, found: Declarations) -> None:
    match [word for word in call.operands[:2] if word != "security"] + call.operands[2:]:
        case ["topic", "create", *names]:
            found.topics += [(service, _topic(name, call.value("partitions", "p"), call.value("replicas", "r"), call)) for name in names]
        case ["user", "create", name, *_] | ["acl", "user", "create", name, *_]:
            mechanism = _known(call.value("mechanism", default="SCRAM-SHA-256")).upper()
            password = _known(call.value("new-password", "p") or call.value("password"))
            if mechanism not in ("SCRAM-SHA-256", "SCRAM-SHA-512") or not password:
                raise _Skipped(_INVALID)
            found.add_user(_known(name), password, mechanism)
        case ["acl", "create", *_]:
            found.acls += _acls(call)
        case ["cluster", "config", "set", name, *_] if name in SECURITY_PROPERTIES:
            pass
        case words if set(words[:4]) & set(_RPK_CHANGES):
            raise _Skipped(_UNSUPPORTED)


def _known(text: str) -> str:
    if UNKNOWN in text:
        raise _Skipped(_COMPUTED)
    return text


def _topic(name: str, partitions: str, replicas: str, call: Call) -> str:
    numbers = takewhile(lambda number: number not in ("", "-1"), [partitions or ("1" if replicas else ""), replicas])
    configs = call.values("topic-config", "c") if call.tool == "rpk" else call.values("config")
    return _known(":".join(filter(None, [name or "?", *numbers, ",".join(configs)])))


def _read_user_configs(call: Call, found: Declarations) -> None:
    text = _known(",".join(call.values("add-config")))
    name = _known(call.value("user") or (call.value("entity-name") if call.values("entity-type") == ["users"] else ""))
    if len(text) > ADDED_CONFIGS_LENGTH_MAX:
        raise _Skipped(_INVALID)
    has_other_configs = False
    for config in filter(None, re.split(f",{_OUTSIDE_BRACKETS}", text)):
        key, *values = re.split(f"={_OUTSIDE_BRACKETS}", config) if "[" in config else config.split("=", 1)
        if (mechanism := key.strip()) not in SCRAM_MECHANISMS:
            has_other_configs = True
            continue
        # kafka-configs removes every bracket from a value, even from a password.
        value = re.sub(r"[\[\]]", "", values[0]).strip() if len(values) == 1 else ""
        options = re.fullmatch(r"(?:iterations=(?:-1|([0-9]{1,9})),)?password=(.+)", value)
        if not name or options is None or not ITERATIONS_MIN <= (iterations := int(options[1] or ITERATIONS_MIN)) <= ITERATIONS_MAX:
            raise _Skipped(_INVALID)
        found.add_user(name, options[2], mechanism, iterations)
    if has_other_configs:
        raise _Skipped(_UNSUPPORTED)


def _acls(call: Call) -> list[Acl]:
    """Return the ACLs of ``kafka-acls --add`` or ``rpk acl create``. Only rpk accepts lists, and principals without a type."""
    is_rpk = call.tool == "rpk"

    def values(option: str) -> list[str]:
        return [part.strip() for value in call.values(option) for part in (_known(value).split(",") if is_rpk else [_known(value)])]

    how = PatternType.__members__.get("".join(values("resource-pattern-type")[-1:]).upper() or "LITERAL")
    if how is not PatternType.LITERAL and how is not PatternType.PREFIXED:
        raise _Skipped(_INVALID)
    patterns = [(kind, name, how) for option, kind in RESOURCE_OPTIONS.items() for name in values(option)]
    if call.has("idempotent") or (call.has("cluster") and (is_rpk or how is PatternType.LITERAL)):
        patterns.append((ResourceType.CLUSTER, CLUSTER_NAME, PatternType.LITERAL))
    names = [re.sub("[_-]", "", name) if is_rpk else name for name in values("operation") or ["all"]]
    given = {_OPERATIONS.get(name.lower(), AclOperation.UNKNOWN) for name in names}
    roles = [operations for role, operations in ROLE_OPERATIONS.items() if call.has(role)]

    def operations_of(kind: ResourceType) -> Iterable[AclOperation]:
        if roles:
            return {operation for role in roles for operation in role.get(kind, ())}
        if AclOperation.UNKNOWN in given or not (is_rpk or given <= {*OPERATIONS[kind], AclOperation.ALL}):
            raise _Skipped(_INVALID)
        return given

    entries = (
        Acl(*pattern, f"User:{principal}" if is_rpk and ":" not in principal else principal, host, operation, permission)
        for word, permission in (("allow", Permission.ALLOW), ("deny", Permission.DENY))
        for pattern, principal, host in product(patterns, values(f"{word}-principal"), values(f"{word}-host") or [WILDCARD])
        for operation in operations_of(pattern[0])
    )
    acls = list(islice(entries, DECLARATIONS_MAX + 1))
    if len(acls) > DECLARATIONS_MAX:
        raise _Skipped(_TOO_MANY)
    if not acls or not all(acl.resource_name and re.fullmatch(r"[^:]+:.+", acl.principal) for acl in acls):
        raise _Skipped(_INVALID)
    return acls
