"""Creates the users' SCRAM credentials and ACLs on a running cluster."""

import secrets
from collections.abc import Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.client.acls import create_acls, describe_acls
from kafkalab.client.client import KafkaClient
from kafkalab.client.partition_requests import checked
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.plan.access import AccessSetup
from kafkalab.common.texts import translatable
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS, SaltedPassword
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AlterUserScramCredentialsRequest,
        DescribeUserScramCredentialsRequest,
        DescribeUserScramCredentialsResponse,
    )


def set_passwords(admin: AdminClient, passwords: Mapping[str, str], timeout_s: float) -> None:
    """Set the passwords for both SCRAM mechanisms, and wait until the users have propagated to all running brokers.

    :raises HostError: if this does not succeed before the timeout.
    """
    salted = [
        SaltedPassword.of(name, scram, text, secrets.token_bytes(24)) for name, text in passwords.items() for scram in SCRAM_MECHANISMS
    ]
    _set_salted(admin, salted, timeout_s)


def set_up_access(admin: AdminClient, passwords: Mapping[str, str], access: AccessSetup, timeout_s: float) -> None:
    """Create the users and ACLs of a Compose file, and wait until all running brokers know them.

    :param passwords: see :func:`set_passwords`. They apply to the users that ``access`` does not have.
    :raises HostError: if this does not succeed before the timeout.
    """
    declared = {password.name for password in access.passwords}
    set_passwords(admin, {name: text for name, text in passwords.items() if name not in declared}, timeout_s)
    _set_salted(admin, access.passwords, timeout_s)
    if access.acls:
        what = translatable("Creating the ACLs")
        with admin.task(what, timeout_s) as client:
            create_acls(client, access.acls)
        admin.wait_until_applied(what, lambda broker: set(access.acls) <= set(describe_acls(broker)), timeout_s)


def _set_salted(admin: AdminClient, passwords: Sequence[SaltedPassword], timeout_s: float) -> None:
    if not passwords:
        return
    what = translatable("Creating the users")
    # Send one request per SCRAM mechanism, because a user can appear only once in a request.
    for scram in dict.fromkeys(password.mechanism for password in passwords):
        upsertions: list[AlterUserScramCredentialsRequest.Upsertion.Body] = [
            {"name": name, "mechanism": scram.number, "iterations": iterations, "salt": salt, "salted_password": salted}
            for name, mechanism, salted, salt, iterations in passwords
            if mechanism == scram
        ]
        with admin.task(what, timeout_s) as client:
            client.retry(partial(_upsert, client, upsertions))
    wanted = {(password.name, password.mechanism.number) for password in passwords}
    body: DescribeUserScramCredentialsRequest.Body = {"users": [{"name": name} for name in {name for name, _ in wanted}]}
    admin.wait_until_applied(
        what, lambda broker: wanted <= _known(broker.send(None, ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, body)), timeout_s
    )


def _upsert(client: KafkaClient, upsertions: list[AlterUserScramCredentialsRequest.Upsertion.Body]) -> None:
    for result in client.send(None, ApiKey.ALTER_USER_SCRAM_CREDENTIALS, {"deletions": [], "upsertions": upsertions}).results:
        checked(result)


def _known(response: DescribeUserScramCredentialsResponse) -> set[tuple[str, int]]:
    return {(result.user, credential.mechanism) for result in response.results for credential in result.credential_infos}
