"""Provides lessons with a secure cluster's ACLs and client config files."""

from kafkalab.client.acls import describe_acls
from kafkalab.client.login import USERS, Login
from kafkalab.engine.common.acls import Acl
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


@quantity("acls", "PRINCIPAL [OPERATION] [RESOURCE]")
def acls(facts: Facts, principal: str, operation: str = "", resource: str = "") -> Value:
    """The number of a principal's ACLs, optionally with exactly this operation and resource name."""

    def matches(acl: Acl) -> bool:
        has_operation = operation.upper() in ("", acl.operation.name.replace("_", ""))
        return acl.principal == principal and has_operation and resource in ("", acl.resource_name)

    return sum(map(matches, facts.ask("acls", describe_acls) or ()))


@quantity("login-file", "USER")
def login_file(facts: Facts, user: str) -> Value:
    """The path of a user's config file for Kafka's tools."""
    admin = facts.observer.login
    return str(Login(admin.folder, user).properties_file) if admin is not None and user in USERS else None
