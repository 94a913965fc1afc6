"""``kafka-acls.sh``: manages ACLs. Kafka prints them in a JVM-dependent order; here they are sorted."""

from collections.abc import Iterable
from itertools import groupby, product
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, did_you_mean
from kafkalab.cli.tools.frame.java import parse_principal
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.client.acls import RESOURCE_OPTIONS, ROLE_OPERATIONS, creation_body, describe_acls, filter_body
from kafkalab.client.errors import check
from kafkalab.engine.common.acls import (
    CLUSTER_NAME,
    OPERATIONS,
    WILDCARD,
    Acl,
    AclFilter,
    AclOperation,
    PatternType,
    Permission,
    ResourceType,
)
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateAclsRequest, DeleteAclsRequest

_OPERATION_WORDS: Final = [operation.word for operation in AclOperation if operation > AclOperation.ANY]
_OPERATIONS: Final = {operation.word.lower(): operation for operation in AclOperation}
_PATTERN_TYPES: Final = {pattern_type.name.lower(): pattern_type for pattern_type in PatternType if pattern_type}


class _Pattern(NamedTuple):
    kind: ResourceType
    name: str
    pattern_type: PatternType

    def __str__(self) -> str:
        return f"ResourcePattern(resourceType={self.kind.name}, name={self.name}, patternType={self.pattern_type.name})"


def _run(call: ToolCall) -> None:
    how_many = "Only one" if call.has("bootstrap-server") else "One"
    call.one_of(
        "bootstrap-server", "bootstrap-controller", message=f"{how_many} of --bootstrap-server or --bootstrap-controller must be specified"
    )
    actions = {"list": _list, "add": _add, "remove": _remove}
    action = call.one_of(*actions, message="Command must include exactly one action: --list, --add, --remove. ")
    call.forbid("list", "producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal")
    for role in ("producer", "consumer"):
        call.forbid(role, "operation", "deny-principal", "deny-host")
    for option, needed in (("principal", "list"), ("idempotent", "producer")):
        if call.has(option) and not call.has(needed):
            raise UsageError(f"The --{option} option is only available if --{needed} is set")
    if call.has("producer") and not call.has("topic"):
        raise UsageError("With --producer you must specify a --topic")
    has_unused = call.has("cluster", "transactional-id") and not call.has("producer")
    if call.has("consumer") and (has_unused or not (call.has("topic") and call.has("group"))):
        raise UsageError(
            "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should be specified."
        )
    actions[action](call)


# --- what the command line names -----------------------------------------------------------------


def _pattern_type(call: ToolCall) -> PatternType:
    text = call.text("resource-pattern-type", "literal")
    if text.lower() not in _PATTERN_TYPES:
        raise ToolError(f"Cannot parse argument '{text}' of option resource-pattern-type", hint=f"One of: {', '.join(_PATTERN_TYPES)}.")
    return _PATTERN_TYPES[text.lower()]


def _patterns(call: ToolCall) -> list[_Pattern]:
    how = _pattern_type(call)
    patterns = {
        _Pattern(kind, name if kind is ResourceType.TRANSACTIONAL_ID else name.strip(), how)
        for option, kind in RESOURCE_OPTIONS.items()
        for name in call.texts(option)
    }
    if call.has("idempotent") or (call.has("cluster") and how is PatternType.LITERAL):
        patterns.add(_Pattern(ResourceType.CLUSTER, CLUSTER_NAME, PatternType.LITERAL))
    elif call.has("cluster"):
        call.hint("--cluster is ignored unless --resource-pattern-type is literal.")
    return sorted(patterns)


def _principals(call: ToolCall, option: str) -> list[str]:
    return sorted({":".join(parse_principal(text)) for text in call.texts(option)})


def _operations(call: ToolCall, kind: ResourceType) -> set[AclOperation]:
    if roles := call.which(*ROLE_OPERATIONS):
        return {operation for role in roles for operation in ROLE_OPERATIONS[role].get(kind, ())}
    given = {text: _OPERATIONS.get(text.strip().lower(), AclOperation.UNKNOWN) for text in call.texts("operation") or ["All"]}
    valid = (*OPERATIONS[kind], AclOperation.ALL)
    for text, operation in given.items():
        if operation not in valid:
            hint = (
                "Use a separate --operation for each operation."
                if "," in text
                else did_you_mean(text, [operation.word for operation in valid])
            )
            raise UsageError(
                f"ResourceType {kind.name} only supports operations [{', '.join(operation.name for operation in valid)}]", hint=hint
            )
    return set(given.values())


def _named_acls(call: ToolCall) -> dict[_Pattern, list[Acl]]:
    """Return the ACLs to add or remove, keyed by resource pattern. If the command line names no principal, each pattern maps to an empty
    list.
    """
    clients = [
        (principal, host.strip(), permission)
        for word, permission in (("allow", Permission.ALLOW), ("deny", Permission.DENY))
        for principal, host in product(_principals(call, f"{word}-principal"), call.texts(f"{word}-host") or [WILDCARD])
    ]
    if not (patterns := _patterns(call)):
        resources = "--topic <topic> or --cluster or --group <group> or --delegation-token <Delegation Token ID>"
        raise UsageError(f"You must provide at least one resource: {resources}")
    return {
        pattern: sorted({Acl(*pattern, who, host, operation, permission) for who, host, permission in clients for operation in operations})
        for pattern in patterns
        if (operations := _operations(call, pattern.kind))
    }


# --- actions -------------------------------------------------------------------------------------


def _existing_acls(call: ToolCall, wanted: AclFilter) -> list[Acl]:
    return describe_acls(call.client, wanted, node_id=call.client.retry(call.client.controller))


def _list(call: ToolCall) -> None:
    filters = [AclFilter(*pattern) for pattern in _patterns(call)]
    principals = _principals(call, "principal")
    acls = sorted({acl for acl_filter in filters or [AclFilter()] for acl in _existing_acls(call, acl_filter)})
    for principal in principals or [""]:
        if principal:
            call.layout(f"ACLs for principal `{principal}`")
        for pattern, own in groupby((acl for acl in acls if principal in ("", acl.principal)), lambda acl: _Pattern(*acl[:3])):
            call.layout(f"Current ACLs for resource `{pattern}`:")
            for acl in own:
                call.print(f"\t{_entry(acl)}", _data(acl), style="bad" if acl.permission_type is Permission.DENY else None)
            call.layout()
    if not acls and any(_existing_acls(call, acl_filter._replace(pattern_type=PatternType.MATCH)) for acl_filter in filters):
        call.hint("ACLs with other patterns also apply to this name. Show them with --resource-pattern-type match.")


def _add(call: ToolCall) -> None:
    if (how := _pattern_type(call)) not in (PatternType.LITERAL, PatternType.PREFIXED):
        raise UsageError(f"A '--resource-pattern-type' value of '{how.name}' is not valid when adding acls.")
    for pattern, acls in _named_acls(call).items():
        if not acls:
            raise UsageError("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.")
        present = set(_existing_acls(call, AclFilter(*pattern)))
        for acl in filter(present.__contains__, acls):
            call.layout(f"Acl (pattern={pattern}, entry={_entry(acl)}) already exists.", style=None)
        if new := [acl for acl in acls if acl not in present]:
            call.layout(f"Adding ACLs for resource `{pattern}`: \n {_entries(new)}", style=None)
            body: CreateAclsRequest.Body = {"creations": [creation_body(acl) for acl in new]}
            for result in call.client.ask_controller(ApiKey.CREATE_ACLS, body, "results").results:
                check(result.error_code, result.error_message)
        for acl in acls:
            call.data({**_data(acl), "added": acl not in present})
            call.hint(_no_effect_reason(acl))


def _no_effect_reason(acl: Acl) -> str | None:
    if WILDCARD in acl.resource_name and (acl.resource_name != WILDCARD or acl.pattern_type is PatternType.PREFIXED):
        return "Only a literal * by itself is a wildcard. For a prefix, leave * out and add --resource-pattern-type prefixed."
    if acl.principal.lower().startswith("user:") and not acl.principal.startswith("User:"):
        return f"Principals are case-sensitive. Use User:{acl.principal[5:]}."
    if acl.host != WILDCARD and ":" not in acl.host and not acl.host.replace(".", "").replace("/", "").isdigit():
        return f"Kafka compares hosts with the client's IP address, so {acl.host} matches no client."
    return None


def _remove(call: ToolCall) -> None:
    for pattern, acls in _named_acls(call).items():
        what = f"remove ACLs: \n {_entries(acls)} from" if acls else "delete all ACLs for"
        if not (call.has("force") or _confirm(call, f"Are you sure you want to {what} resource filter `{pattern}`? (y/n)")):
            continue
        body: DeleteAclsRequest.Body = {
            "filters": [filter_body(acl_filter) for acl_filter in [AclFilter(*acl) for acl in acls] or [AclFilter(*pattern)]]
        }
        results = call.client.ask_controller(ApiKey.DELETE_ACLS, body, "filter_results").filter_results
        removed = [entry for result in results for entry in result.matching_acls]
        for result in results:
            check(result.error_code, result.error_message)
        for entry in removed:
            check(entry.error_code, entry.error_message)
        for entry in removed:
            call.data({**_data(Acl.of(entry, entry, entry.pattern_type)), "removed": True})
        if not removed:
            call.hint(f"No ACL for {pattern.name} matched. The pattern type, principal, host and operation must match the --list output.")


def _confirm(call: ToolCall, question: str) -> bool:
    call.print(question)
    if not (answer := call.terminal.read_line()):
        raise ToolError("No input was received at the confirmation prompt.", hint="In a script, add --force.")
    return answer.strip().lower() == "y"


def _entry(acl: Acl) -> str:
    return f"(principal={acl.principal}, host={acl.host}, operation={acl.operation.name}, permissionType={acl.permission_type.name})"


def _entries(acls: Iterable[Acl]) -> str:
    return "".join(f"\t{_entry(acl)}\n" for acl in acls)


def _data(acl: Acl) -> dict[str, object]:
    return {key: getattr(value, "name", value) for key, value in acl._asdict().items()}


def _report(call: ToolCall, error: ToolError) -> None:
    call.print(f"Error while executing ACL command: {error.java_text if error.error else error.message}", style="bad")


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        BOOTSTRAP_CONTROLLER,
        COMMAND_CONFIG._replace(value="[FILE]"),
        Option("list", "List the ACLs for the given resources (default: all)."),
        Option("add", "Add an ACL for each combination of resource, principal, host and operation. All four can be repeated."),
        Option("remove", "Remove matching ACLs. Without a principal, remove all ACLs for the resources."),
        Option("force", "Remove without asking."),
        Option("topic", "Topic resource (* for all).", "TOPIC"),
        Option("group", "Group resource (* for all).", "GROUP"),
        Option("cluster", "Select the cluster resource."),
        Option("transactional-id", "Transactional ID resource (* for all).", "ID"),
        Option("delegation-token", "Delegation token resource (* for all).", "ID"),
        Option("user-principal", "User resource, for CreateTokens and DescribeTokens.", "User:NAME"),
        Option(
            "resource-pattern-type",
            "Resource pattern type (default: literal). With --list and --remove, match selects every ACL that applies to the name.",
            "TYPE",
            choices=list(_PATTERN_TYPES),
        ),
        Option("allow-principal", "Principal to allow (User:* for all).", "User:NAME"),
        Option("allow-host", "Host to allow access from (default: all).", "IP"),
        Option("deny-principal", "Principal to deny. Takes precedence over allow ACLs.", "User:NAME"),
        Option("deny-host", "Host to deny access from (default: all).", "IP"),
        Option("operation", "Operation to allow or deny (default: All).", "OPERATION", choices=_OPERATION_WORDS),
        Option("producer", "The operations that a producer needs on --topic and --transactional-id."),
        Option("idempotent", "With --producer: also IdempotentWrite on the cluster, which brokers before Kafka 2.8 need."),
        Option("consumer", "The operations that a consumer needs on --topic and --group."),
        Option("principal", "Principal whose ACLs to list. Can be repeated.", "[User:NAME]"),
    ],
    _run,
    report=_report,
    examples=["--bootstrap-server localhost:9092 --add --allow-principal User:alice --consumer --topic orders --group billing"],
)
