"""Maps error codes to exception names and messages.

Exception names and default messages match Apache Kafka's Java client, because scripts search the output for them.
"""

from typing import Final

from kafkalab.engine.common.errors import Errors

_IRREGULAR_NAMES: Final = {
    Errors.CORRUPT_MESSAGE: "CorruptRecord",
    Errors.REQUEST_TIMED_OUT: "Timeout",
    Errors.MESSAGE_TOO_LARGE: "RecordTooLarge",
    Errors.STALE_CONTROLLER_EPOCH: "ControllerMoved",
    Errors.OFFSET_METADATA_TOO_LARGE: "OffsetMetadataTooLarge",
    Errors.RECORD_LIST_TOO_LARGE: "RecordBatchTooLarge",
    Errors.TOPIC_ALREADY_EXISTS: "TopicExists",
    Errors.INVALID_CONFIG: "InvalidConfiguration",
    Errors.OUT_OF_ORDER_SEQUENCE_NUMBER: "OutOfOrderSequence",
    Errors.DUPLICATE_SEQUENCE_NUMBER: "DuplicateSequence",
    Errors.INVALID_PRODUCER_ID_MAPPING: "InvalidPidMapping",
    Errors.INVALID_TRANSACTION_TIMEOUT: "InvalidTxnTimeout",
    Errors.SASL_AUTHENTICATION_FAILED: "SaslAuthentication",
    Errors.DELEGATION_TOKEN_AUTH_DISABLED: "DelegationTokenDisabled",
    Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: "UnsupportedByAuthentication",
    Errors.NON_EMPTY_GROUP: "GroupNotEmpty",
    Errors.PRINCIPAL_DESERIALIZATION_FAILURE: "PrincipalDeserialization",
    Errors.INVALID_REGULAR_EXPRESSION: "InvalidRegularExpression",
}

_MESSAGES: Final = {
    Errors.UNKNOWN_SERVER_ERROR: "The server experienced an unexpected error when processing the request.",
    Errors.OFFSET_OUT_OF_RANGE: "The requested offset is not within the range of offsets maintained by the server.",
    Errors.UNKNOWN_TOPIC_OR_PARTITION: "This server does not host this topic-partition.",
    Errors.LEADER_NOT_AVAILABLE: "There is no leader for this topic-partition as we are in the middle of a leadership election.",
    Errors.REQUEST_TIMED_OUT: "The request timed out.",
    Errors.BROKER_NOT_AVAILABLE: "The broker is not available.",
    Errors.MESSAGE_TOO_LARGE: "The request included a message larger than the max message size the server will accept.",
    Errors.COORDINATOR_LOAD_IN_PROGRESS: "The coordinator is loading and hence can't process requests.",
    Errors.COORDINATOR_NOT_AVAILABLE: "The coordinator is not available.",
    Errors.NOT_COORDINATOR: "This is not the correct coordinator.",
    Errors.INVALID_TOPIC_EXCEPTION: "The request attempted to perform an operation on an invalid topic.",
    Errors.NOT_ENOUGH_REPLICAS: "Messages are rejected since there are fewer in-sync replicas than required.",
    Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND: "Messages are written to the log, but to fewer in-sync replicas than required.",
    Errors.INVALID_GROUP_ID: "The group id is invalid.",
    Errors.UNKNOWN_MEMBER_ID: "The coordinator is not aware of this member.",
    Errors.REBALANCE_IN_PROGRESS: "The group is rebalancing, so a rejoin is needed.",
    Errors.TOPIC_AUTHORIZATION_FAILED: "Topic authorization failed.",
    Errors.GROUP_AUTHORIZATION_FAILED: "Group authorization failed.",
    Errors.CLUSTER_AUTHORIZATION_FAILED: "Cluster authorization failed.",
    Errors.UNSUPPORTED_VERSION: "The version of API is not supported.",
    Errors.NOT_CONTROLLER: "This is not the correct controller for this cluster.",
    Errors.POLICY_VIOLATION: "Request parameters do not satisfy the configured policy.",
    Errors.INVALID_PRODUCER_EPOCH: "Producer attempted to produce with an old epoch.",
    Errors.INVALID_TXN_STATE: "The producer attempted a transactional operation in an invalid state.",
    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "Transactional Id authorization failed.",
    Errors.SECURITY_DISABLED: "Security features are disabled.",
    Errors.KAFKA_STORAGE_ERROR: "Disk error when trying to access log file on the disk.",
    Errors.LOG_DIR_NOT_FOUND: "The user-specified log directory is not found in the broker config.",
    Errors.REASSIGNMENT_IN_PROGRESS: "A partition reassignment is in progress.",
    Errors.DELEGATION_TOKEN_AUTH_DISABLED: "Delegation Token feature is not enabled.",
    Errors.DELEGATION_TOKEN_NOT_FOUND: "Delegation Token is not found on server.",
    Errors.DELEGATION_TOKEN_OWNER_MISMATCH: "Specified Principal is not valid Owner/Renewer.",
    Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: (
        "Delegation Token requests are not allowed on PLAINTEXT/1-way SSL channels and on delegation token authenticated channels."
    ),
    Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED: "Delegation Token authorization failed.",
    Errors.DELEGATION_TOKEN_EXPIRED: "Delegation Token is expired.",
    Errors.INVALID_PRINCIPAL_TYPE: "Supplied principalType is not supported.",
    Errors.NON_EMPTY_GROUP: "The group is not empty.",
    Errors.GROUP_ID_NOT_FOUND: "The group id does not exist.",
    Errors.TOPIC_DELETION_DISABLED: "Topic deletion is disabled.",
    Errors.PREFERRED_LEADER_NOT_AVAILABLE: "The preferred leader was not available.",
    Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE: "Eligible topic partition leaders are not available.",
    Errors.ELECTION_NOT_NEEDED: "Leader election not needed for topic partition.",
    Errors.NO_REASSIGNMENT_IN_PROGRESS: "No partition reassignment is in progress.",
    Errors.GROUP_SUBSCRIBED_TO_TOPIC: "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it.",
    Errors.THROTTLING_QUOTA_EXCEEDED: "The throttling quota has been exceeded.",
    Errors.UNKNOWN_TOPIC_ID: "This server does not host this topic ID.",
    Errors.BROKER_ID_NOT_REGISTERED: "The given broker ID was not registered.",
    Errors.TRANSACTIONAL_ID_NOT_FOUND: "The transactionalId could not be found.",
}
"""Default messages for errors that the broker returns without a message."""


def exception_name(error: Errors) -> str:
    """The full name of the Java exception for an error code."""
    regular = error.name.title().replace("_", "").replace("AuthorizationFailed", "Authorization")
    name = _IRREGULAR_NAMES.get(error) or regular.removesuffix("Exception").removesuffix("Error")
    return f"org.apache.kafka.common.{'' if error is Errors.INVALID_RECORD else 'errors.'}{name}Exception"


def default_message(error: Errors) -> str:
    """The message to print when the broker returns only an error code."""
    return _MESSAGES.get(error) or f"{error.name.replace('_', ' ').capitalize()}."
