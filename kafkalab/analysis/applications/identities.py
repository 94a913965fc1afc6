"""Says how well a client is known, and therefore what may be claimed about it."""

from typing import Final

from kafkalab.analysis.applications.state import Application, Instance, TrackedClient
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.identity import KnownBy, Trait, fallback_name, is_address, is_default_client_id, is_generated_client_id

CANNOT_TELL_APART: Final = translatable(
    "Only a default client ID is known, so this may be several programs. To tell them apart, set a client.id in each."
)


class GroupPart(Application):
    """What clients that cannot be told apart do in one group. It is judged as one program."""

    __slots__ = ()


def known_by(instance: Instance) -> KnownBy:
    """Return how an instance is told from others."""
    if instance.pid is not None:
        return "process"
    for client in instance.clients.values():
        if client.connection is not None and client.connection.known_by is not None:
            return client.connection.known_by
    return "client-id"


def has_trait(application: Application | None, client_id: str, trait: Trait) -> bool:
    """Whether the latest client with this id has declared a trait. Only built-in clients do."""
    for instance in reversed(application.instances if application else []):
        client = instance.clients.get(client_id)
        if client is not None and client.connection is not None:
            return trait in client.connection.traits
    return False


def may_be_several_programs(application: Application) -> bool:
    """Whether an application is known only by a client id that unrelated programs share."""
    if isinstance(application, GroupPart) or not application.instances:
        return False
    clients = list(application.clients())
    return bool(clients) and all(map(_is_anonymous, clients))


def container_label(application: Application) -> str:
    """Return a better label for a container whose name comes from a generated client id, or an empty string.

    This is the only client id that the container has set, or else its only group. A container that a relay has named needs none.
    """
    if any(known_by(instance) != "container" or not is_address(instance.id) for instance in application.instances):
        return ""
    chosen = {fallback_name(client.id) for client in application.clients() if not is_generated_client_id(client.id)}
    joined = {session.group for client in application.clients() for session in client.sessions if session.has_joined}
    names = chosen or application.groups | joined
    return next(iter(names)) if len(names) == 1 and application.name not in chosen else ""


def _is_anonymous(client: TrackedClient) -> bool:
    if client.instance.pid is not None or not is_default_client_id(client.id):
        return False
    # Only a built-in client keeps the number of an id such as producer-2 in its name.
    is_built_in = client.instance.application.name == client.id != fallback_name(client.id)
    return not is_built_in and known_by(client.instance) != "container"
