"""Display names for clients. A client is identified by its application, instance and client id."""

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from typing import NamedTuple

from kafkalab.client.built_in_names import SINGLE_CLIENT_IDS, given_application
from kafkalab.engine.telemetry.identity import fallback_name, framework_name, is_custom_client_id
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.language import tr


def is_named_by_client_id(application: str, client_id: str) -> bool:
    """Whether the application's name merely repeats the client id."""
    return application in ("", client_id, fallback_name(client_id), given_application(client_id))


def is_chosen_client_id(client_id: str) -> bool:
    """Whether a developer chose the whole client id. Kafka Streams, for example, adds a UUID and a thread to the application's name."""
    return is_custom_client_id(client_id) and fallback_name(client_id) == client_id


def full_client_name(application: str, client_id: str, label: str = "") -> str:
    """Return a client's full display name: its application followed by its client id. A library's default client id is omitted.

    :param label: the application's label, which is displayed instead of its name.
    """
    if is_named_by_client_id(application, client_id) and application != given_application(client_id):
        return client_id or tr("unnamed client")
    return label or application if not is_custom_client_id(client_id) or client_id == label else f"{label or application} · {client_id}"


def short_client_name(application: str, client_id: str, label: str = "") -> str:
    """Return a client's short display name. This is the client id if the developer set one, and otherwise the application's label."""
    is_generated = not is_chosen_client_id(client_id)
    return label or application if is_generated and not is_named_by_client_id(application, client_id) else client_id or tr("unnamed client")


def member_name(member: GroupMemberLevel) -> str:
    """Return a group member's name, which other members may share. For a static member, this is its ``group.instance.id``."""
    return member.instance_id or short_client_name(member.application, member.client_id)


class MemberOrigin(NamedTuple):
    """Where a group member comes from."""

    name: str  # the member's group.instance.id or client id
    application: str
    instance: str
    is_static: bool = False

    @classmethod
    def of(cls, member: GroupMemberLevel) -> MemberOrigin:
        return cls(member.instance_id or member.client_id, member.application, member.instance, bool(member.instance_id))


def distinct_member_names(origins: Mapping[str, MemberOrigin], current: Collection[str], label_of: Callable[[str], str]) -> dict[str, str]:
    """Name a group's current and former members, by member id.

    Members that would share a name get their process id or address. If they share that too, they get the end of their member id. Former
    members do not affect the names of current members.
    """
    names = {}
    for member_id, (name, application, _, is_static) in origins.items():
        is_chosen = is_static or name in SINGLE_CLIENT_IDS
        is_generated = not is_chosen and (not is_custom_client_id(name) or fallback_name(name) != name or bool(framework_name(name)))
        names[member_id] = label_of(application) if application and is_generated else name or tr("unnamed client")
    for marks in ({key: instance_words(origin.instance) for key, origin in origins.items()}, {key: key[-4:] for key in origins}):
        rivals = {True: Counter(names[key] for key in current), False: Counter(names.values())}
        twins = {True: Counter((names[key], marks[key]) for key in current), False: Counter((names[key], marks[key]) for key in names)}
        names = {
            key: f"{name} · {marks[key]}" if marks[key] and rivals[key in current][name] > twins[key in current][name, marks[key]] else name
            for key, name in names.items()
        }
    return names


def instance_words(instance: str) -> str:
    """Format the identifier of an application instance, which is either a process id or an IP address."""
    return f"pid {instance}" if instance.isdigit() else instance
