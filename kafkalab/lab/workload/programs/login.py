"""Logs a built-in client in as one of a secure cluster's users."""

from dataclasses import replace

from kafkalab.client.login import SCRAM_MODULE
from kafkalab.client.security import ClientSecurity, ClusterAccess
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.lab.workload.programs.spec import ProgramSpec


def security_of(spec: ProgramSpec, access: ClusterAccess) -> ClientSecurity:
    """Return the configs of the spec's user.

    :raises HostError: if the cluster has no such user, or the user's files cannot be read.
    """
    from kafkalab.engine.common.config import ConfigError

    if access.login is None:
        raise HostError(translatable("The user {user} exists only on a secure local cluster.").format(user=spec.user))
    try:
        security = ClientSecurity.of_file(str(replace(access.login, user=spec.user).properties_file))
    except (ConfigError, OSError) as e:
        raise HostError(str(e)) from e
    if spec.text("credentials") == "right":
        return security
    return ClientSecurity({**security.properties, "sasl.jaas.config": f'{SCRAM_MODULE} required username="{spec.user}" password="wrong";'})
