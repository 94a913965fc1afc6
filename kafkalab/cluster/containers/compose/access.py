"""Collects the secrets, SCRAM users and ACLs of a Compose cluster."""

from collections.abc import Mapping

from kafkalab.cluster.containers.compose.configs import NodeConfigs
from kafkalab.cluster.containers.compose.redpanda import BOOTSTRAP_USER
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.sasl import ENABLED
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.containers.compose.setup_commands import Declarations
from kafkalab.cluster.containers.compose.tls import STORE_KEY
from kafkalab.cluster.plan.access import AccessSetup
from kafkalab.cluster.plan.listeners import AUTHORIZER, LISTENERS, endpoints_in, listener_prefix, protocol_map
from kafkalab.common.texts import translatable
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.security.jaas import JAAS_CONFIG


def access_of(
    brokers: Mapping[Member, NodeConfigs], ids: Mapping[Member, int], declared: Declarations, config: Mapping[str, str], report: Report
) -> AccessSetup:
    """Combine the brokers' secrets with the users and ACLs that commands declare.

    :param config: the cluster's configs, which determine the open listeners and the authorizer.
    """
    names = [listener.name for listener in endpoints_in(config, LISTENERS)]
    prefixes = tuple(map(listener_prefix, names))
    secrets = {
        ids[member]: {key: value for key, value in own.secrets.items() if key.startswith(prefixes) or not key.startswith("listener.name.")}
        for member, own in brokers.items()
    }
    shared = {key: value for own in reversed(secrets.values()) for key, value in own.items()}
    # A broker with its own key store must not inherit a part of another broker's.
    blank = dict.fromkeys(filter(STORE_KEY.fullmatch, shared), "")
    node_configs = {node_id: blank | own if blank.keys() & own else own for node_id, own in secrets.items()}
    passwords = {(entry.name, entry.mechanism): entry for entry in (*_image_users(brokers).passwords, *declared.passwords)}
    acls = tuple(dict.fromkeys(declared.acls))
    if acls and not config.get(AUTHORIZER):
        report.warn(translatable("Skipped the commands that create ACLs, because the brokers have no authorizer."))
        acls = ()
    users = {name for name, _ in passwords}
    report.use(translatable("SCRAM users"), *([str(len(users))] if users else []))
    report.use(translatable("ACLs"), *([str(len(acls))] if acls else []))
    has_broker_login = any(
        ".scram-" in key and key.endswith(JAAS_CONFIG) and "username" in text for key, text in (shared | dict(config)).items()
    )
    for name, prefix in zip(names, prefixes, strict=True):
        has_scram = protocol_map(config)[name].startswith("SASL") and "SCRAM" in config.get(prefix + ENABLED, config.get(ENABLED, ""))
        if has_scram and not users and not has_broker_login:
            report.warn(translatable("The Compose file creates no SCRAM users. Create them with kafka-configs once the cluster is ready."))
    return AccessSetup(shared, node_configs, tuple(passwords.values()), acls)


def _image_users(brokers: Mapping[Member, NodeConfigs]) -> Declarations:
    """Return the users that the images create from their variables."""
    users = {key: password for own in brokers.values() for key, password in own.scram_users.items()}
    for member in brokers:
        name, password, mechanism, *_ = *member.variables.get(BOOTSTRAP_USER, "").split(":"), "", ""
        if name and password:
            users[name, mechanism if mechanism in SCRAM_MECHANISMS else "SCRAM-SHA-256"] = password
    found = Declarations()
    for (name, mechanism), password in users.items():
        found.add_user(name, password, mechanism)
    return found
