"""ACL commands. Like the commands in :mod:`~kafkalab.cluster.commands.wire`, they work on any cluster."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.acl_input import checked, parse_acl
from kafkalab.cluster.command import command
from kafkalab.cluster.commands.wire import TIMEOUT_S
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.common.acls import WILDCARD, Acl, AclFilter

if TYPE_CHECKING:
    from kafkalab.client.client import KafkaClient
    from kafkalab.cluster.admin import AdminClient

SPREAD_TIMEOUT_S: Final = 10.0


class AclCommands:
    """Commands that add and remove ACLs. Each command returns once all reachable brokers have applied the change."""

    _admin: AdminClient

    @command("Add an ACL for {principal}", title="Add an ACL", tip="Allows or denies an operation on a resource for a principal.")
    def add_acl(
        self,
        principal: str,
        operation: str,
        resource_type: str,
        resource: str = "",
        *,
        prefixed: bool = False,
        deny: bool = False,
        host: str = WILDCARD,
        timeout: float = TIMEOUT_S,
    ) -> None:
        """Add an ACL, for example ``add_acl("User:alice", "Read", "Topic", "orders")``. The cluster must have an authorizer."""
        from kafkalab.client.acls import create_acls

        with _session(self._admin, translatable("Adding an ACL"), timeout) as client:
            acl = checked(parse_acl(principal, operation, resource_type, resource, prefixed=prefixed, deny=deny, host=host))
            create_acls(client, [acl])
        _await_brokers(self._admin, acl, exists=True)

    @command(
        "Remove an ACL for {principal}", title="Remove an ACL", tip="Removes one ACL. The change applies to connected clients immediately."
    )
    def remove_acl(
        self,
        principal: str,
        operation: str,
        resource_type: str,
        resource: str = "",
        *,
        prefixed: bool = False,
        deny: bool = False,
        host: str = WILDCARD,
        timeout: float = TIMEOUT_S,
    ) -> None:
        """Remove an ACL. The arguments are the same as for :meth:`add_acl`."""
        from kafkalab.client.acls import delete_acls

        with _session(self._admin, translatable("Removing an ACL"), timeout) as client:
            acl = parse_acl(principal, operation, resource_type, resource, prefixed=prefixed, deny=deny, host=host)
            if not delete_acls(client, [AclFilter(*acl)]):
                raise HostError(translatable("No matching ACL was found. All fields must match, including the host and the pattern type."))
        _await_brokers(self._admin, acl, exists=False)


@contextmanager
def _session(admin: AdminClient, what: str, timeout_s: float) -> Iterator[KafkaClient]:
    try:
        with admin.session(what, timeout_s) as client:
            yield client
    except ValueError as e:
        raise HostError(str(e)) from e


def _await_brokers(admin: AdminClient, acl: Acl, *, exists: bool) -> None:
    from kafkalab.client.acls import knows_change

    # The ACL change is already committed. A broker that cannot reach the controllers will not have applied the change yet, but that is no
    # reason to fail the command.
    with suppress(HostError):
        admin.wait_until_applied("The change", lambda broker: knows_change(broker, acl, exists=exists), SPREAD_TIMEOUT_S)
