"""``kafka-configs.sh``: declares the options and dispatches by entity type. Start in this file, and go on to entities.py."""

from typing import Final

from kafkalab.cli.tools.configs import credentials, quotas, settings
from kafkalab.cli.tools.configs.entities import DEFAULT_OPTIONS, NAME_OPTIONS, TYPES, Changes, Entities, read_changes, read_entities
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, did_you_mean
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option


def _run(call: ToolCall) -> None:
    action = call.one_of("describe", "alter", message="Command must include exactly one action: --describe, --alter")
    call.forbid("describe", "add-config", "delete-config")
    if call.has("zookeeper"):
        # Imported lazily, because it loads the ZooKeeper client and all config tables.
        from kafkalab.cli.tools.configs import zookeeper

        zookeeper.run(call)
        return
    if not call.has("bootstrap-server", "bootstrap-controller"):
        raise UsageError("Either --bootstrap-server or --bootstrap-controller must be specified.")
    call.one_of(
        "bootstrap-server", "bootstrap-controller", message="Only one of --bootstrap-server or --bootstrap-controller can be specified"
    )
    entities = read_entities(call)
    kind, name = next(iter(entities.items()))
    if action == "alter":
        _alter(call, entities, kind, name or "")
    elif kind in settings.RESOURCES:
        settings.describe(call, kind, name)
    else:
        quotas.describe(call, entities)
        if entities.keys() == {"users"} and name != "":
            credentials.describe(call, name)


def _alter(call: ToolCall, entities: Entities, kind: str, name: str) -> None:
    changes = read_changes(call)
    if kind in settings.RESOURCES:
        settings.alter(call, kind, name, changes)
    elif _changes_credentials(entities, changes):
        credentials.alter(call, name, changes)
    else:
        quotas.alter(call, entities, changes)
    target = f"config for {kind[:-1]} {name}" if name else f"default config for {kind} in the cluster"
    data = {"entity": entities, "added": list(changes.added), "deleted": changes.deleted}
    call.print(f"Completed updating {target}.", data, style="good")


def _changes_credentials(entities: Entities, changes: Changes) -> bool:
    """Whether the config changes are for SCRAM credentials rather than quotas. Raises an error if they mix the two kinds or contain any
    other key.
    """
    kind = "clients" if "clients" in entities else next(iter(entities))
    words, known = {
        "ips": ("connection quota", quotas.IP_QUOTAS),
        "clients": ("quota", quotas.CLIENT_QUOTAS),
        "users": ("quota and SCRAM credential", (*quotas.CLIENT_QUOTAS, *credentials.MECHANISMS)),
    }[kind]
    for verb, keys in (("added", changes.added), ("deleted", changes.deleted)):
        if unknown := [key for key in keys if key not in known]:
            names = (", " if kind == "ips" else ",").join(unknown)
            message = f"Only {words} configs can be {verb} for '{kind}' using --bootstrap-server. Unexpected config names: {names}"
            raise ToolError(message, hint=did_you_mean(unknown[0], known) or f"Valid configs for {kind}: {', '.join(known)}.")
    is_credential = [key in credentials.MECHANISMS for key in (*changes.added, *changes.deleted)]
    if not any(is_credential):
        return False
    if not entities["users"]:
        raise ToolError(
            "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using --bootstrap-server."
        )
    if not all(is_credential):
        raise ToolError("Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.")
    return True


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        BOOTSTRAP_CONTROLLER,
        COMMAND_CONFIG,
        Option("zookeeper", "As in Kafka 3.9: use ZooKeeper directly, for users and for stopped brokers.", "HOST:PORT"),
        Option("force", "Accepted for compatibility. Has no effect."),
        Option("describe", "Print the configs of an entity, or of all entities of a type."),
        Option("all", "With --describe: include defaults and values from server.properties."),
        Option("alter", "Set or remove an entity's configs."),
        Option("add-config", "Comma-separated configs. Put values that contain commas in brackets: a=1,b=[x,y].", "KEY=VALUE"),
        Option("add-config-file", "Properties file with the configs to set.", "FILE"),
        Option("delete-config", "Comma-separated names of configs to remove.", "KEY"),
        Option("entity-type", "Entity type. Specify it twice to combine users and clients.", "TYPE", choices=TYPES),
        Option("entity-name", "The name or id, one for each --entity-type.", "NAME"),
        Option("entity-default", "Select the default entity for clients, users, brokers or ips instead of a named entity."),
        *(
            Option(name, f"Short for --entity-type {kind} --entity-name.", name.split("-")[0].upper())
            for name, kind in NAME_OPTIONS.items()
        ),
        *(Option(name, f"Short for --entity-type {kind} --entity-default.") for name, kind in DEFAULT_OPTIONS.items()),
    ],
    _run,
    examples=[
        "--bootstrap-server localhost:9092 --alter --topic orders --add-config retention.ms=86400000",
        "--bootstrap-server localhost:9092 --alter --client billing --add-config producer_byte_rate=1048576",
        '--bootstrap-server localhost:9092 --alter --user alice --add-config "SCRAM-SHA-256=[password=secret]"',
        "--bootstrap-server localhost:9092 --describe --all --broker 1",
    ],
)
