"""Encodes and decodes the znodes for configs, quotas, SCRAM credentials, ACLs, delegation tokens and change notifications.

One znode can map to several metadata records. For example, a user's znode contains both quotas and credentials. Invalid entries are
skipped, and a znode that cannot be parsed at all is ignored.
"""

import hashlib
import math
import uuid
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final
from urllib.parse import quote, unquote_plus

from kafkalab.engine.common.acls import Acl, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.config import CLIENT_METRICS_CONFIGS, GROUP_CONFIGS, ConfigError, find_definition
from kafkalab.engine.common.config.topic_definitions import ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.engine.metadata.image import ConfigResource, MetadataImage, QuotaEntityKey, changed_keys
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    CONFIG_CLIENT_METRICS,
    CONFIG_GROUP,
    CONFIG_TOPIC,
    AccessControlEntryRecord,
    ClientQuotaRecord,
    ConfigRecord,
    DelegationTokenRecord,
    MetadataRecord,
    QuotaEntity,
    RemoveAccessControlEntryRecord,
    RemoveDelegationTokenRecord,
    RemoveUserScramCredentialRecord,
    UserScramCredentialRecord,
)
from kafkalab.engine.zookeeper.ensemble.client import is_znode_name
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.values import LONG_MAX, from_json, number, or_none, text, to_json

DEFAULT_ENTITY: Final = "<default>"
# Kafka 3.9 defines znode paths for the last two resource types below, but supports their configs only in KRaft mode.
_RESOURCE_FOLDERS: Final = {
    CONFIG_TOPIC: "topics",
    CONFIG_BROKER: "brokers",
    CONFIG_CLIENT_METRICS: "client-metrics",
    CONFIG_GROUP: "groups",
}
_RESOURCE_TYPES: Final = {folder: kind for kind, folder in _RESOURCE_FOLDERS.items()}
_DEFINITIONS: Final = {CONFIG_TOPIC: ZOOKEEPER_TOPIC_CONFIGS, CONFIG_CLIENT_METRICS: CLIENT_METRICS_CONFIGS, CONFIG_GROUP: GROUP_CONFIGS}
_ENTITY_TYPES: Final = {"users": "user", "clients": "client-id", "ips": "ip"}
"""Maps znode path components to quota entity types. The entries are in the same order as the components in a path."""
_ENTITY_SHAPES: Final = (["users"], ["clients"], ["users", "clients"], ["ips"])
_WHOLE_QUOTAS: Final = ("producer_byte_rate", "consumer_byte_rate", "connection_creation_rate")
_QUOTAS: Final = (*_WHOLE_QUOTAS, "request_percentage", "controller_mutation_rate")
_OPERATIONS: Final = {code.word.lower(): code for code in AclOperation if code >= AclOperation.ALL}
_PERMISSIONS: Final = {code.word.lower(): code for code in (Permission.ALLOW, Permission.DENY)}

AclsByPath = Mapping[str, Mapping[Acl, uuid.UUID]]


# --- paths -------------------------------------------------------------------------------------


def sanitized(name: str | None) -> str:
    """Percent-encode a name in the same way as Kafka's Sanitizer class. Names that consist only of dots are also encoded, because ZooKeeper
    rejects them.
    """
    if not name:
        return DEFAULT_ENTITY
    return name.replace(".", "%2E") if name in (".", "..") else quote(name, safe="").replace("~", "%7E")


def resource_path(resource: ConfigResource) -> str:
    return f"{paths.CONFIG}/{_RESOURCE_FOLDERS[resource.type]}/{sanitized(resource.name)}"


def entity_path(entity: QuotaEntityKey) -> str:
    names = dict(entity)
    return paths.CONFIG + "".join(f"/{folder}/{sanitized(names[kind])}" for folder, kind in _ENTITY_TYPES.items() if kind in names)


def token_path(token_id: str) -> str:
    return f"{paths.TOKENS}/{token_id}"


def acl_path(acl: Acl) -> str | None:
    """Return the znode path for an ACL, or None if the resource name is not a valid znode name. Kafka does not escape resource names."""
    return f"{paths.acl_folder(acl.pattern_type, acl.resource_type)}/{acl.resource_name}" if is_znode_name(acl.resource_name) else None


def acls_by_path(image: MetadataImage) -> AclsByPath:
    """Return the ACLs that can be stored in ZooKeeper, with their ids, grouped by znode path."""
    found: dict[str, dict[Acl, uuid.UUID]] = {}
    for record in image.acls.values():
        acl = Acl.of(record, record, record.pattern_type)
        if (path := acl_path(acl)) is not None:
            found.setdefault(path, {})[acl] = record.id
    return found


@or_none
def owner_of(path: str) -> ConfigResource | QuotaEntityKey | None:
    """Return the config resource or quota entity that is stored at ``path``, or None. The path must be in canonical form."""
    parts = path.split("/")[2:]
    folders, names = parts[::2], [None if part == DEFAULT_ENTITY else text(unquote_plus(part)) for part in parts[1::2]]
    if folders in _ENTITY_SHAPES:
        entity = tuple(sorted(zip([_ENTITY_TYPES[folder] for folder in folders], names, strict=True)))
        return entity if entity_path(entity) == path else None
    resource = ConfigResource(_RESOURCE_TYPES[folders[0]], names[0] or "")
    return resource if resource_path(resource) == path else None


# --- from the image to a znode -----------------------------------------------------------------


def settings_value(image: MetadataImage, path: str, acls: AclsByPath) -> bytes | None:
    """Return the data that a znode should contain according to the metadata image, or None if the znode should not exist.

    A config znode is kept even after its last entry is removed.
    """
    folder, _, name = path.rpartition("/")
    if folder == paths.TOKENS:
        token = image.delegation_tokens.get(name)
        return None if token is None else _token_value(token)
    if folder in paths.ACL_FOLDERS:
        rows = [
            {"principal": acl.principal, "permissionType": acl.permission_type.word, "operation": acl.operation.word, "host": acl.host}
            for acl in acls.get(path, ())
        ]
        return to_json({"version": 1, "acls": rows}) if rows else None
    owner = owner_of(path)
    if isinstance(owner, ConfigResource):
        return to_json({"version": 1, "config": dict(image.config(*owner))})
    assert owner is not None, f"{path} holds no settings"
    entries = {key: str(int(limit) if key in _WHOLE_QUOTAS else limit) for key, limit in image.client_quotas.get(owner, {}).items()}
    for mechanism, credential in _credentials(image, owner).items():
        entries[mechanism] = credential_text(credential)
    return to_json({"version": 1, "config": entries})


def credential_text(credential: UserScramCredentialRecord) -> str:
    """Encode a SCRAM credential in the format used in a user's znode."""
    salt, stored, server = (b64encode(part).decode() for part in (credential.salt, credential.stored_key, credential.server_key))
    return f"salt={salt},stored_key={stored},server_key={server},iterations={credential.iterations}"


def _token_value(token: DelegationTokenRecord) -> bytes:
    return to_json(
        {
            "version": 3,
            "owner": sanitized(token.owner),
            "tokenRequester": sanitized(token.requester),
            "renewers": [sanitized(renewer) for renewer in token.renewers],
            "issueTimestamp": token.issue_timestamp,
            "maxTimestamp": token.max_timestamp,
            "expiryTimestamp": token.expiration_timestamp,
            "tokenId": token.token_id,
        }
    )


def _user_of(entity: QuotaEntityKey) -> str | None:
    return entity[0][1] if len(entity) == 1 and entity[0][0] == "user" else None


def _credentials(image: MetadataImage, entity: QuotaEntityKey) -> dict[str, UserScramCredentialRecord]:
    user = _user_of(entity)
    found = {name: image.scram_credentials.get((scram.number, user)) for name, scram in SCRAM_MECHANISMS.items() if user is not None}
    return {name: credential for name, credential in found.items() if credential is not None}


# --- from a znode to the image -----------------------------------------------------------------


def differences(image: MetadataImage, path: str, data: bytes | None, acls: AclsByPath | None = None) -> list[MetadataRecord] | None:
    """Return the metadata records needed to bring ``image`` in line with a znode. Return None if the znode's data cannot be parsed.

    :param data: the znode's data, or None if the znode is empty or does not exist.
    :param acls: the result of :func:`acls_by_path`. Pass it to avoid recomputing it for each znode.
    """
    return _listed(_differences(image, path, data, acls))


@or_none
def _listed(records: Iterable[MetadataRecord]) -> list[MetadataRecord]:
    return list(records)


def _differences(image: MetadataImage, path: str, data: bytes | None, acls: AclsByPath | None) -> Iterator[MetadataRecord]:
    folder, _, name = path.rpartition("/")
    if folder == paths.TOKENS:
        token = _token_of(name, from_json(data)) if data else None
        if token != image.delegation_tokens.get(name):
            yield token or RemoveDelegationTokenRecord(token_id=name)
    elif folder in paths.ACL_FOLDERS:
        present = (acls_by_path(image) if acls is None else acls).get(path, {})
        stored = dict.fromkeys(_acl_of(folder, name, row) for row in (from_json(data)["acls"] if data else ()))
        yield from (RemoveAccessControlEntryRecord(id=acl_id) for acl, acl_id in present.items() if acl not in stored)
        yield from (AccessControlEntryRecord(id=id_from(*acl), **acl._asdict()) for acl in stored if acl and acl not in present)
    elif (owner := owner_of(path)) is not None:
        entries = from_json(data)["config"] if data else {}
        if isinstance(owner, ConfigResource):
            valid = {key: value for key, value in entries.items() if _is_valid(owner.type, key, value)}
            for key in changed_keys(image.config(*owner), valid):
                yield ConfigRecord(resource_type=owner.type, resource_name=owner.name, name=key, value=valid.get(key))
        else:
            yield from _entity_differences(image, owner, entries)


def _entity_differences(image: MetadataImage, entity: QuotaEntityKey, entries: Mapping[str, Any]) -> Iterator[MetadataRecord]:
    limits = {key: limit for key, value in entries.items() if key in _QUOTAS and (limit := _limit_of(value))}
    parts = tuple(QuotaEntity(entity_type=kind, entity_name=name) for kind, name in entity)
    for key in changed_keys(image.client_quotas.get(entity, {}), limits):
        yield ClientQuotaRecord(entity=parts, key=key, value=limits.get(key, 0.0), remove=key not in limits)
    if (user := _user_of(entity)) is not None:
        stored = {name: parsed for name in SCRAM_MECHANISMS if (parsed := _credential_of(user, name, entries.get(name)))}
        for name in changed_keys(_credentials(image, entity), stored):
            yield stored.get(name) or RemoveUserScramCredentialRecord(name=user, mechanism=SCRAM_MECHANISMS[name].number)


def id_from(*parts: str | int) -> uuid.UUID:
    """Derive an id for an entity that has no id in ZooKeeper. The result is deterministic, so all nodes derive the same id."""
    digest = hashlib.sha256(to_json({"parts": parts})).digest()
    # Clearing the top bit ensures that the id's text form does not start with a dash.
    return uuid.UUID(int=int.from_bytes(digest[:16]) >> 1, version=4)


@or_none
def _is_valid(resource_type: int, key: str, value: Any) -> bool:
    """Whether a config entry is valid. Unknown keys are allowed for brokers, because they may be plugin configs."""
    definition = find_definition(text(key)) if resource_type == CONFIG_BROKER else _DEFINITIONS[resource_type][key]
    text(value)
    try:
        if definition is not None:
            definition.parse(value)
    except ConfigError:
        return False
    return True


@or_none
def _limit_of(value: Any) -> float | None:
    limit = float(text(value))
    return limit if 0 < limit < math.inf else None


@or_none
def _credential_of(user: str, mechanism: str, value: Any) -> UserScramCredentialRecord:
    fields = dict(part.split("=", 1) for part in text(value).split(","))
    return UserScramCredentialRecord(
        name=user,
        mechanism=SCRAM_MECHANISMS[mechanism].number,
        salt=b64decode(fields["salt"]),
        stored_key=b64decode(fields["stored_key"]),
        server_key=b64decode(fields["server_key"]),
        iterations=number(int(fields["iterations"]), 1),
    )


@or_none
def _acl_of(folder: str, name: str, row: Any) -> Acl | None:
    pattern_type, resource_type = paths.ACL_FOLDERS[folder]
    operation, permission = _OPERATIONS[row["operation"].lower()], _PERMISSIONS[row["permissionType"].lower()]
    acl = Acl(resource_type, text(name), pattern_type, text(row["principal"]), text(row["host"]), operation, permission)
    return acl if ":" in acl.principal else None


def _token_of(token_id: str, fields: Any) -> DelegationTokenRecord:
    return DelegationTokenRecord(
        owner=unquote_plus(text(fields["owner"])),
        requester=unquote_plus(text(fields.get("tokenRequester", fields["owner"]))),
        renewers=tuple(unquote_plus(text(renewer)) for renewer in fields["renewers"]),
        issue_timestamp=number(fields["issueTimestamp"], 0, LONG_MAX),
        max_timestamp=number(fields["maxTimestamp"], 0, LONG_MAX),
        expiration_timestamp=number(fields["expiryTimestamp"], 0, LONG_MAX),
        token_id=text(token_id),
    )


# --- change nodes ------------------------------------------------------------------------------


def change_node(path: str) -> tuple[str, bytes]:
    """Build a change notification that tells brokers to reread the znode at ``path``. Return the notification's parent path and data."""
    folder, _, name = path.rpartition("/")
    if folder == paths.TOKENS:
        return paths.TOKEN_CHANGES, name.encode()
    if folder not in paths.ACL_FOLDERS:
        return paths.CONFIG_CHANGES, to_json({"version": 2, "entity_path": path.removeprefix(paths.CONFIG + "/")})
    pattern_type, resource_type = paths.ACL_FOLDERS[folder]
    if pattern_type is PatternType.LITERAL:
        return paths.LITERAL_ACL_CHANGES, f"{resource_type.name}:{name}".encode()
    fields = {"version": 1, "resourceType": resource_type.name, "name": name, "patternType": pattern_type.name}
    return paths.EXTENDED_ACL_CHANGES, to_json(fields)


@or_none
def changed_path(folder: str, data: bytes | None) -> str | None:
    """The path of the znode that a change notification refers to."""
    if folder == paths.TOKEN_CHANGES:
        path = token_path((data or b"").decode())
    elif folder == paths.LITERAL_ACL_CHANGES:
        kind, name = (data or b"").decode().split(":", 1)
        path = f"{paths.acl_folder(PatternType.LITERAL, _resource_type(kind))}/{name}"
    elif folder == paths.EXTENDED_ACL_CHANGES:
        fields = from_json(data)
        path = f"{paths.acl_folder(PatternType[fields['patternType']], _resource_type(fields['resourceType']))}/{fields['name']}"
    else:
        fields = from_json(data)
        entity = fields["entity_path"] if "entity_path" in fields else f"{fields['entity_type']}/{fields['entity_name']}"
        path = f"{paths.CONFIG}/{entity}"
    return path if holds_settings(text(path)) and all(map(is_znode_name, path.split("/")[1:])) else None


def _resource_type(word: str) -> ResourceType:
    """Parse a resource type name. Kafka writes names such as ``TRANSACTIONAL_ID``, but versions before 2.4 wrote ``TransactionalId``."""
    return {code.word.lower(): code for code in ResourceType}[word.replace("_", "").lower()]


def holds_settings(path: str) -> bool:
    """Whether a znode at this path holds configs, quotas, credentials, ACLs or a token."""
    folder = paths.parent_of(path)
    return folder == paths.TOKENS or folder in paths.ACL_FOLDERS or (path.startswith(paths.CONFIG) and owner_of(path) is not None)
