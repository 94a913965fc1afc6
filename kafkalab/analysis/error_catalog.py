"""Explanations of Kafka error codes. Each entry names the broker check that failed, the values involved, and the fix.

The placeholder names come from ``engine/broker/error_numbers.py``.
"""

from contextlib import suppress
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.telemetry.requests import CONNECTION_CLOSED, RULE_NUMBER, GivenError, Number, is_routine_error

LASTING_TIMES_MIN: Final = 10
LASTING_MS_MIN: Final = 5_000
MEMBERSHIP_ERRORS: Final = frozenset({"UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "STALE_MEMBER_EPOCH", "FENCED_MEMBER_EPOCH"})
"""The errors that a consumer recovers from by rejoining its group or updating its epoch."""
_RECOVERABLE: Final = frozenset(
    {error.name for error in Errors if error.retriable}
    | MEMBERSHIP_ERRORS
    | {"OFFSET_OUT_OF_RANGE", "OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID", "REBOOTSTRAP_REQUIRED", "INVALID_RECORD_STATE"}
)
_NOTHING_TO_DO: Final = frozenset({"TOPIC_ALREADY_EXISTS", "ELECTION_NOT_NEEDED", "NO_REASSIGNMENT_IN_PROGRESS", "OPERATION_NOT_ATTEMPTED"})
_API_KEYS: Final = {spec.name: key for key, spec in API_SPECS.items()}
_NOT_FOUND: Final = frozenset({"UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID", "GROUP_ID_NOT_FOUND", "RESOURCE_NOT_FOUND"})


class ErrorEntry:
    """The explanation of an error code. The fix depends on who sent the request, so each kind of sender has its own advice.

    :param reasons: message templates that describe the cause. They are tried in order, until one is found whose placeholders can all be
        filled in.
    :param advice: the advice for the user's own application.
    :param setting: the client config to change, as named in the Java client.
    :param command_advice: the advice to show when a cluster command (for example, creating a topic) fails with this error.
    :param write_advice: the advice for records that KafkaLab produces on the user's behalf.
    :param tool_hint: the hint for all command-line tools. Tool output is not translated.
    :param client_tool_hint: replaces ``tool_hint`` in the producer and consumer tools.
    """

    def __init__(
        self,
        *reasons: str,
        advice: str = "",
        setting: str = "",
        command_advice: str = "",
        write_advice: str = "",
        tool_hint: str | None = None,
        client_tool_hint: str | None = None,
    ) -> None:
        self.reasons = reasons
        self.advice = advice
        self.setting = setting
        self.command_advice = command_advice
        self.write_advice = write_advice
        self.tool_hint = tool_hint
        self.client_tool_hint = client_tool_hint


_ACL: Final = "No ACL allows this operation for the client's principal, or an ACL denies it. Check with kafka-acls.sh --list."
_START_REPLICAS: Final = translatable(
    "The number of in-sync replicas is below min.insync.replicas. Start the brokers that are down, or lower min.insync.replicas."
)
_TOO_FEW: Final = translatable("{in_sync} in sync, min.insync.replicas is {min_insync_replicas}")
_NO_COORDINATOR_TOPIC: Final = translatable("the internal topic {coordinator_topic} has not been created yet (online brokers: {brokers})")
_FOLLOWS_METADATA: Final = translatable("This is normal after a leader change. Clients refresh their metadata and retry.")
_LEADER_REASONS: Final = (
    translatable("the leader is broker {leader}, in epoch {leader_epoch}"),
    translatable("broker {own_leader} is the elected leader, but is not currently serving the partition"),
    translatable("the partition has no leader; its replicas are {replicas}"),
)
_LEADER_EPOCH: Final = ErrorEntry(
    translatable("the client sent leader epoch {sent_leader_epoch}, but the broker is at epoch {leader_epoch}"), advice=_FOLLOWS_METADATA
)
_GENERATION: Final = ErrorEntry(
    translatable("the member sent generation or epoch {sent_generation}, but the coordinator expects {generation}"),
    advice=translatable("The group has since rebalanced. Records whose offsets were not committed may be read again."),
)
_FENCED: Final = ErrorEntry(
    translatable("the producer sent epoch {sent_producer_epoch}, but the coordinator expects epoch {producer_epoch}"),
    advice=translatable("A newer producer has the same transactional.id, or the transaction exceeded transaction.timeout.ms."),
    setting="transaction.timeout.ms",
)
_TOO_FEW_BROKERS: Final = ErrorEntry(
    translatable("{coordinator_topic} cannot be created, because {factor_setting} is {factor} (registered brokers: {registered_brokers})"),
    advice=translatable("Retrying does not help. Lower the internal topic's replication factor in the broker configs, or add brokers."),
)
_SESSION: Final = ErrorEntry(translatable("the fetch session was evicted from the broker's cache, or its epoch does not match"))

CATALOG: Final = {
    "NOT_ENOUGH_REPLICAS": ErrorEntry(
        _TOO_FEW,
        advice=translatable(
            "Nothing was written because too few replicas are in sync for acks=all. Bring the missing brokers back online, or "
            "lower min.insync.replicas."
        ),
        write_advice=_START_REPLICAS,
        client_tool_hint="Fewer replicas are in sync than the topic's min.insync.replicas; kafka-topics.sh --describe shows them.",
    ),
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND": ErrorEntry(
        _TOO_FEW,
        advice=translatable("The ISR shrank after the batch was written. Without idempotence, retrying the batch creates duplicates."),
        write_advice=_START_REPLICAS,
    ),
    "REQUEST_TIMED_OUT": ErrorEntry(
        translatable("timed out after {timeout_ms} ms waiting for these ISR members to catch up with the leader: {awaited}"),
        advice=translatable(
            "The request may still take effect. Check whether a node is down, paused or isolated, or the machine is overloaded."
        ),
        command_advice=translatable("Find the unresponsive node in the timeline, restart it, and try again."),
    ),
    "MESSAGE_TOO_LARGE": ErrorEntry(
        translatable("the batch is {batch_bytes} bytes, but max.message.bytes is {max_message_bytes}"),
        advice=translatable("Send smaller records or batches, compress them, or raise the topic's max.message.bytes."),
        write_advice=translatable("A record is larger than the topic's max.message.bytes. Increase that config, or enable compression."),
        client_tool_hint="A record must fit both the producer's max.request.size and the topic's max.message.bytes, 1 MB by default.",
    ),
    "RECORD_LIST_TOO_LARGE": ErrorEntry(translatable("the batch is {batch_bytes} bytes, but segment.bytes is {segment_bytes}")),
    "INVALID_REQUIRED_ACKS": ErrorEntry(translatable("acks is {acks}, but must be 0, 1 or all"), setting="acks"),
    "OFFSET_OUT_OF_RANGE": ErrorEntry(
        translatable("offset {fetch_offset} was requested, but the log starts at {log_start_offset} and ends at {log_end_offset}"),
        advice=translatable(
            "The records were deleted, truncated or never written. The consumer resets its position according to auto.offset.reset."
        ),
    ),
    "UNKNOWN_TOPIC_OR_PARTITION": ErrorEntry(
        translatable("{topic} has a partition count of {partitions}"),
        translatable(
            "the topic does not exist; it is created automatically only if both auto.create.topics.enable (broker: "
            "{broker_creates_topics}) and allow.auto.create.topics (client: {client_creates_topics}) are true"
        ),
        translatable("the topic is unknown to the broker"),
        advice=translatable("Check the name, or create the topic. A new topic takes a moment to propagate to all brokers."),
        command_advice=translatable("The topic has already been deleted."),
    ),
    "UNKNOWN_TOPIC_ID": ErrorEntry(translatable("the topic with this ID was deleted or is not yet known to the broker")),
    "NOT_LEADER_OR_FOLLOWER": ErrorEntry(*_LEADER_REASONS, advice=_FOLLOWS_METADATA),
    "LEADER_NOT_AVAILABLE": ErrorEntry(
        *_LEADER_REASONS, advice=_FOLLOWS_METADATA, write_advice=translatable("Start a broker that has a replica of the partition.")
    ),
    "FENCED_LEADER_EPOCH": _LEADER_EPOCH,
    "UNKNOWN_LEADER_EPOCH": _LEADER_EPOCH,
    "OFFSET_NOT_AVAILABLE": ErrorEntry(
        translatable("the new leader's high watermark ({high_watermark}) is still below the first offset of its leader epoch")
    ),
    "KAFKA_STORAGE_ERROR": ErrorEntry(translatable("the broker cannot use the partition's log directory")),
    "FETCH_SESSION_ID_NOT_FOUND": _SESSION,
    "INVALID_FETCH_SESSION_EPOCH": _SESSION,
    "OUT_OF_ORDER_SEQUENCE_NUMBER": ErrorEntry(
        advice=translatable("An earlier batch from this producer was rejected, or was lost in an unclean election.")
    ),
    "NOT_COORDINATOR": ErrorEntry(
        translatable("the coordinator is broker {coordinator}, the leader of {coordinator_partition}"),
        translatable("{coordinator_partition} has no leader"),
        _NO_COORDINATOR_TOPIC,
    ),
    "COORDINATOR_NOT_AVAILABLE": ErrorEntry(
        translatable("writes to {coordinator_partition} are waiting for lagging in-sync replicas: {coordinator_awaited}"),
        translatable("broker {coordinator} cannot serve {coordinator_partition}, whose ISR is {coordinator_isr}"),
        translatable("{coordinator_partition} has no leader"),
        _NO_COORDINATOR_TOPIC,
        advice=translatable("Clients retry automatically. The internal topic is created on first use, and its replicas must be online."),
    ),
    "COORDINATOR_LOAD_IN_PROGRESS": ErrorEntry(
        translatable("the broker is still loading {coordinator_partition}"), translatable("the broker is not ready for this request yet")
    ),
    "MEMBER_ID_REQUIRED": ErrorEntry(translatable("a new member must rejoin with the member ID it was assigned")),
    "REBALANCE_IN_PROGRESS": ErrorEntry(translatable("group {group} is rebalancing, so members of generation {generation} must rejoin")),
    "UNKNOWN_MEMBER_ID": ErrorEntry(
        translatable("the client is not a member of group {group} (members: {members})"),
        translatable("group {group} is unknown to the coordinator"),
        advice=translatable(
            "The member left the group or was removed (see the timeline for details). While a group has members, only they can commit"
            " its offsets."
        ),
    ),
    "ILLEGAL_GENERATION": _GENERATION,
    "STALE_MEMBER_EPOCH": _GENERATION,
    "FENCED_MEMBER_EPOCH": _GENERATION,
    "FENCED_INSTANCE_ID": ErrorEntry(translatable("another member has joined with the same group.instance.id")),
    "INVALID_SESSION_TIMEOUT": ErrorEntry(
        translatable(
            "session.timeout.ms is {session_timeout_ms}, but the broker allows {min_session_timeout_ms} to {max_session_timeout_ms}"
        ),
        advice=translatable(
            "The allowed range is set by the broker configs group.min.session.timeout.ms and group.max.session.timeout.ms."
        ),
        setting="session.timeout.ms",
        client_tool_hint="session.timeout.ms must be between the broker's group.min.session.timeout.ms and group.max.session.timeout.ms.",
    ),
    "INCONSISTENT_GROUP_PROTOCOL": ErrorEntry(
        translatable("the member supports {sent_assignors}, but the group uses {assignor}"),
        advice=translatable("All members must have at least one partition.assignment.strategy in common."),
        setting="partition.assignment.strategy",
        client_tool_hint="The group's other members use another partition.assignment.strategy.",
    ),
    "GROUP_MAX_SIZE_REACHED": ErrorEntry(translatable("group {group} has reached its maximum size of {members} members")),
    "NON_EMPTY_GROUP": ErrorEntry(translatable("the group still has members")),
    "PRODUCER_FENCED": _FENCED,
    "INVALID_PRODUCER_EPOCH": _FENCED,
    "INVALID_TRANSACTION_TIMEOUT": ErrorEntry(
        translatable("transaction.timeout.ms is {transaction_timeout_ms}, but transaction.max.timeout.ms is {max_transaction_timeout_ms}"),
        advice=translatable("Raise the broker's transaction.max.timeout.ms, or lower the producer's transaction.timeout.ms."),
        setting="transaction.timeout.ms",
    ),
    "INVALID_TXN_STATE": ErrorEntry(translatable("the transaction is in state {transaction_state}")),
    "CONCURRENT_TRANSACTIONS": ErrorEntry(translatable("the previous change to the transaction's state is still being written")),
    "UNSTABLE_OFFSET_COMMIT": ErrorEntry(translatable("an open transaction has a pending offset commit for this partition")),
    **dict.fromkeys(
        (f"{resource}_AUTHORIZATION_FAILED" for resource in ("TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID")),
        ErrorEntry(
            translatable("the ACLs do not allow this request"),
            advice=translatable("Add an ACL with kafka-acls.sh. In the app, Requests (filter is:denied) shows which one is missing."),
            tool_hint=_ACL,
        ),
    ),
    "THROTTLING_QUOTA_EXCEEDED": ErrorEntry(
        translatable("the client has created or deleted more partitions than controller_mutation_rate allows"),
        tool_hint="The client has used up its controller_mutation_rate quota. Try again later.",
    ),
    "TOPIC_ALREADY_EXISTS": ErrorEntry(command_advice=translatable("Choose another name, or delete the topic first.")),
    "INVALID_REPLICATION_FACTOR": ErrorEntry(
        command_advice=translatable("Lower the replication factor to the number of online brokers, or restart the brokers that are down.")
    ),
    "INVALID_PARTITIONS": ErrorEntry(command_advice=translatable("The number of partitions must be at least 1.")),
    "INVALID_TOPIC_EXCEPTION": ErrorEntry(
        command_advice=translatable("Use at most 249 letters, digits, dots, hyphens and underscores."),
        client_tool_hint="Topic names can contain only ASCII letters, digits, '.', '_' and '-'. Internal topics are read-only.",
    ),
    "INVALID_CONFIG": ErrorEntry(command_advice=translatable("Correct the config named in the error message.")),
    "PREFERRED_LEADER_NOT_AVAILABLE": ErrorEntry(
        command_advice=translatable("Restart the broker that hosts the preferred replica, or heal its network links.")
    ),
    "ELIGIBLE_LEADERS_NOT_AVAILABLE": ErrorEntry(
        command_advice=translatable("Restart a broker in the ISR or ELR, or run an unclean election to elect any live replica.")
    ),
    "INVALID_REPLICA_ASSIGNMENT": ErrorEntry(command_advice=translatable("Enter only registered brokers, without duplicates.")),
    "NO_REASSIGNMENT_IN_PROGRESS": ErrorEntry(command_advice=translatable("The reassignment is already complete.")),
    "NOT_CONTROLLER": ErrorEntry(command_advice=translatable("There is no active controller. See the Cluster page for the cause.")),
    "INVALID_TIMESTAMP": ErrorEntry(
        write_advice=translatable(
            "The timestamp is outside the range allowed by the topic's message.timestamp.before.max.ms or message.timestamp.after.max.ms."
        )
    ),
    "SECURITY_DISABLED": ErrorEntry(
        tool_hint="ACLs need authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer on all nodes."
    ),
    "MISMATCHED_ENDPOINT_TYPE": ErrorEntry(tool_hint="Use --bootstrap-server for brokers and --bootstrap-controller for controllers."),
    "TOPIC_DELETION_DISABLED": ErrorEntry(tool_hint="The controllers run with delete.topic.enable=false."),
    "DELEGATION_TOKEN_AUTH_DISABLED": ErrorEntry(tool_hint="Tokens need the same delegation.token.secret.key on all nodes."),
    "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED": ErrorEntry(
        tool_hint="Log in with SASL or a client certificate (--command-config), and not with a token."
    ),
    "INVALID_RECORD": ErrorEntry(
        advice=translatable("The whole batch was rejected. Correct the record, and send the batch again."),
        client_tool_hint="A compacted topic accepts only records with keys.",
    ),
    "DELEGATION_TOKEN_AUTHORIZATION_FAILED": ErrorEntry(tool_hint=_ACL),
    CONNECTION_CLOSED: ErrorEntry(advice=translatable("The broker sent no response, so the client saw only a lost connection.")),
}
_EMPTY: Final = ErrorEntry()


def entry_for(error: Errors) -> ErrorEntry:
    """Return the catalog entry for an error code, or an empty entry if there is no advice for that code."""
    return CATALOG.get(error.name, _EMPTY)


def reason_of(given: GivenError) -> str:
    """Return the explanation of an error, with its placeholders filled in. Falls back to the broker's error message, which may be empty."""
    numbers = {name: _format_number(value) for name, value in given.numbers}
    for reason in _entry_of(given).reasons:
        with suppress(KeyError):
            return reason.format(**numbers)
    return given.message


def advice_of(given: GivenError, default: str = "") -> str:
    """Explain how an error affects the client, or how to fix the error.

    :param default: the text to use if the catalog has no advice for this error. It replaces the generic advice.
    """
    if advice := _entry_of(given).advice or default:
        return advice
    if given.is_routine:
        return translatable("This error is a normal part of the protocol, and the client library handles it.")
    known = Errors.__members__.get(given.error)
    if known is not None and known.retriable:
        return translatable("Clients retry after this error.")
    return translatable("Clients do not retry after this error.")


def setting_of(given: GivenError) -> str:
    """Return the Java name of the client config that causes an error, or an empty string if there is none."""
    return _entry_of(given).setting


def is_recoverable(error: str) -> bool:
    """Whether client libraries normally recover from an error without help from the application."""
    return error in _RECOVERABLE


def is_expected(api_key: int, error: str) -> bool:
    """Whether an error can occur even in a correctly written application. For example, an application may try to create a topic that
    already exists.
    """
    spec = API_SPECS[api_key]
    if error in _NOT_FOUND:
        return spec.name.startswith(("Describe", "Delete")) or spec.name.endswith("Describe") or api_key == ApiKey.OFFSET_FETCH
    # This error is expected, because admin clients try ConsumerGroupDescribe first and then fall back to DescribeGroups.
    is_probe = (api_key, error) == (ApiKey.CONSUMER_GROUP_DESCRIBE, "UNSUPPORTED_VERSION")
    return is_probe or error in _NOTHING_TO_DO or is_routine_error(spec.name, error)


def is_normal(given: GivenError) -> bool:
    """Whether correct applications also receive an error, given the broker's state at the time."""
    return given.is_routine or is_normal_for(given.api, given.error)


def is_normal_for(api: str, error: str) -> bool:
    """Like :func:`is_expected`, for an API name. The API can also be one of ZooKeeper's."""
    return is_expected(_API_KEYS[api], error) if api in _API_KEYS else is_routine_error(api, error)


def is_retried(given: GivenError) -> bool:
    """Whether client libraries recover from an error by themselves, by retrying or by rejoining their group."""
    return given.error in MEMBERSHIP_ERRORS or (given.error in Errors.__members__ and Errors[given.error].retriable)


def is_transient(given: GivenError) -> bool:
    """Whether an error is transient and caused by a leader change. Healthy clients also receive such errors."""
    has_lasted = given.times >= LASTING_TIMES_MIN and given.last_ms - given.first_ms >= LASTING_MS_MIN
    return _entry_of(given).advice == _FOLLOWS_METADATA and not has_lasted


def _entry_of(given: GivenError) -> ErrorEntry:
    if RULE_NUMBER in dict(given.numbers):
        return _EMPTY
    if given.error in ("COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR") and "factor_setting" in dict(given.numbers):
        return _TOO_FEW_BROKERS
    if given.error == "NOT_ENOUGH_REPLICAS":
        # Kafka also returns this code when a transaction cannot be verified. The catalog's explanation would be wrong in that case, so rely
        # on the broker's error message.
        numbers = {name: value for name, value in given.numbers if isinstance(value, int)}
        if numbers.get("in_sync", 0) >= numbers.get("min_insync_replicas", 0):
            return _EMPTY
    return CATALOG.get(given.error, _EMPTY)


def _format_number(value: Number) -> str:
    if isinstance(value, tuple):
        return "{" + ",".join(map(str, value)) + "}"
    return f"{value:,}" if isinstance(value, int) else value
