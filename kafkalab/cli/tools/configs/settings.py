"""Describes and alters the configs of topics, brokers, loggers, groups and metrics subscriptions."""

from typing import Any, Final

from kafkalab.cli.tools.config_resources import Resource, alter_configs, configured_names, describe_configs, entries_of, source_name
from kafkalab.cli.tools.configs.entities import Changes
from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.client import NEEDS_A_BROKER, ControllerClient, ToolClient
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean, refusal
from kafkalab.client.errors import BrokerError, Unsupported
from kafkalab.client.group_descriptions import list_groups
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.topic_names import invalid_topic_name

RESOURCES: Final = {
    "topics": Resource.TOPIC,
    "brokers": Resource.BROKER,
    "broker-loggers": Resource.BROKER_LOGGER,
    "client-metrics": Resource.CLIENT_METRICS,
    "groups": Resource.GROUP,
}


def describe(call: ToolCall, kind: str, wanted: str | None) -> None:
    """Print an entity's configs. None selects all entities of the type."""
    resource, shows_all = RESOURCES[kind], call.has("all")
    if resource is Resource.TOPIC and wanted is not None and (complaint := invalid_topic_name(wanted)):
        raise ToolError(complaint, error=Errors.INVALID_TOPIC_EXCEPTION)
    if wanted is not None and not shows_all and wanted not in (known := _names(call.client, resource, wanted)):
        call.print(f"The {kind[:-1]} '{wanted}' doesn't exist and doesn't have dynamic config.")
        call.hint(did_you_mean(wanted, known))
        return
    names = _names(call.client, resource) if wanted is None else [wanted]
    results = describe_configs(call.client, resource, names, synonyms=True)
    for name in names:
        title = (
            f"{'All' if shows_all else 'Dynamic'} configs for {kind[:-1]} {name}" if name else f"Default configs for {kind} in the cluster"
        )
        call.layout(f"{title} are:")
        own_source = f"DYNAMIC_{'' if name else 'DEFAULT_'}{resource.name}_CONFIG"
        for _, entry in sorted(entries_of(results[name]).items()):
            if shows_all or source_name(entry.config_source) == own_source:
                _print_entry(call, {kind: name}, entry)


def _print_entry(call: ToolCall, entity: dict[str, str], entry: Any) -> None:
    source = source_name(entry.config_source)
    synonyms = [{"source": source_name(synonym.source), "name": synonym.name, "value": synonym.value} for synonym in entry.synonyms]
    listed = ", ".join(f"{synonym['source']}:{synonym['name']}={java.show(synonym['value'])}" for synonym in synonyms)
    call.print(
        f"  {entry.name}={java.show(entry.value)} sensitive={java.show(entry.is_sensitive)} synonyms={{{listed}}}",
        {
            "entity": entity,
            "name": entry.name,
            "value": entry.value,
            "source": source,
            "sensitive": entry.is_sensitive,
            "synonyms": synonyms,
        },
        style="dim" if source == "DEFAULT_CONFIG" else None,
    )


def alter(call: ToolCall, kind: str, name: str, changes: Changes) -> None:
    """Set and remove configs."""
    resource = RESOURCES[kind]
    if resource is Resource.BROKER_LOGGER:
        loggers = entries_of(describe_configs(call.client, resource, [name])[name])
        if unknown := [key for key in (*changes.deleted, *changes.added) if key not in loggers]:
            hint = did_you_mean(unknown[0], loggers) or f"--describe --broker-logger {name} lists the loggers."
            raise ToolError(f"Invalid broker logger(s): {','.join(unknown)}", hint=hint)
    try:
        alter_configs(call.client, resource, name, *changes)
    except BrokerError as e:
        raise refusal(e.error, e.message, hint=_error_hint(call, resource, name, changes, e.error)) from e
    if resource is Resource.BROKER:
        # Check the config names even though the request succeeded. Brokers accept unknown names because plugins may use them, so a
        # misspelled name causes no error.
        call.hint(_error_hint(call, resource, name, changes, Errors.NONE))


def _error_hint(call: ToolCall, resource: Resource, name: str, changes: Changes, error: Errors) -> str | None:
    from kafkalab.cli.tools.config_hints import config_hint

    if error is Errors.UNKNOWN_TOPIC_OR_PARTITION and not isinstance(call.client, ControllerClient):
        missing = did_you_mean(name, _names(call.client, resource)) or f"kafka-topics.sh --create --topic {name} creates the topic."
        return f"{missing} {config_hint(resource, changes.added) or ''}".rstrip()
    return config_hint(resource, changes.added)


def _names(client: ToolClient, resource: Resource, wanted: str | None = None) -> list[str]:
    if resource is Resource.TOPIC:
        if isinstance(client, ControllerClient):
            raise ToolError("Controllers do not list topics.", hint=NEEDS_A_BROKER)
        return java.hash_order(client.retry(client.metadata).topics)
    if resource is Resource.CLIENT_METRICS:
        return configured_names(client, resource)
    if resource is Resource.GROUP:
        try:
            configured = configured_names(client, resource)
        except Unsupported, BrokerError:
            # The groups that have configs cannot be listed, because the cluster is too old or the user has no permission on the cluster
            # resource. Assume that the requested group has configs.
            configured = [wanted] if wanted else []
        return sorted({*(group.group_id for group in list_groups(client)), *configured})
    return [*map(str, java.hash_order(client.retry(lambda: client.metadata(())).brokers, int)), ""]
