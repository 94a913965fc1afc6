"""kafka-transactions.sh: inspects transactions and producers, and finds and aborts hanging transactions (KIP-664)."""

import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, as_tool_error
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.operations.lookups import (
    brokers_in_service,
    commas,
    in_service_hint,
    known,
    partition_hint,
    partition_order,
    partitions_in_topics,
    require_topics,
    require_version,
)
from kafkalab.client.client import TRANSACTION_KEY
from kafkalab.client.errors import ClientError
from kafkalab.client.transactions import (
    added_partitions,
    describe_producers,
    describe_transaction,
    fence_producer,
    hanging_among,
    list_transactions,
    write_abort_marker,
)
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

_MINUTE_MS: Final = 60_000
_CAUSES: Final[Mapping[Errors | None, str]] = {
    Errors.TRANSACTIONAL_ID_NOT_FOUND: "Use the list command to see known IDs. Unused IDs expire after transactional.id.expiration.ms.",
    Errors.INVALID_PRODUCER_EPOCH: "Use describe-producers to see the current epochs, or --start-offset to look them up automatically.",
    Errors.TRANSACTION_COORDINATOR_FENCED: (
        "Use describe-producers to see the current epochs, or --start-offset to look them up automatically."
    ),
    Errors.NOT_LEADER_OR_FOLLOWER: "That broker has no replica of the partition.",
}


@contextmanager
def _wrap_errors(call: ToolCall, action: str, partition: TopicPartition | None = None) -> Iterator[None]:
    try:
        yield
    except ClientError as e:
        error = as_tool_error(e)
        hint = (partition and partition_hint(call.client, partition)) or _CAUSES.get(error.error) or error.hint
        raise ToolError(f"Failed to {action}: {error.message}", hint=hint, error=error.error) from e


def _table(call: ToolCall, header: str, rows: Iterable[Sequence[object]]) -> None:
    shown = [row if call.is_json else [commas(cell) if isinstance(cell, list) else str(cell) for cell in row] for row in rows]
    call.table(header.split(), shown, separator="\t", end="\t")


def _age_ms(timestamp_ms: int) -> int:
    return int(time.time() * 1000) - timestamp_ms


def _partition(call: ToolCall) -> TopicPartition:
    return TopicPartition(call.text("topic", ""), call.number("partition", 0))


def _broker(call: ToolCall) -> int | None:
    broker = call.number("broker-id")
    if broker is not None and broker not in (brokers := brokers_in_service(call.client)):
        call.hint(in_service_hint(brokers))
    return broker


def _list(call: ToolCall) -> None:
    duration_ms, pattern = call.number("duration-filter", -1, bits=64), call.text("transactional-id-pattern") or None
    with _wrap_errors(call, "list transactions"):
        if duration_ms >= 0:
            require_version(call, ApiKey.LIST_TRANSACTIONS, 1, "--duration-filter")
        if pattern:
            require_version(call, ApiKey.LIST_TRANSACTIONS, 2, "--transactional-id-pattern")
        listed = list_transactions(call.client, duration_filter=duration_ms, transactional_id_pattern=pattern)
    rows = (
        (transaction.transactional_id, broker, transaction.producer_id, transaction.transaction_state) for broker, transaction in listed
    )
    _table(call, "TransactionalId Coordinator ProducerId TransactionState", rows)


def _describe(call: ToolCall) -> None:
    name = call.text("transactional-id", "")
    with _wrap_errors(call, f"describe transaction state of transactional-id `{name}`"):
        transaction = describe_transaction(call.client, name)
    start_ms = known(transaction.transaction_start_time)
    row = {
        "CoordinatorId": call.client.coordinator(name, TRANSACTION_KEY),
        "TransactionalId": name,
        "ProducerId": transaction.producer_id,
        "ProducerEpoch": transaction.producer_epoch,
        "TransactionState": transaction.transaction_state,
        "TransactionTimeoutMs": transaction.transaction_timeout,
        "CurrentTransactionStartTimeMs": start_ms,
        "TransactionDurationMs": None if start_ms is None else _age_ms(start_ms),
        "TopicPartitions": [str(partition) for partition in partition_order(added_partitions(transaction))],
    }
    _table(call, " ".join(row), [list(row.values())])


def _identity(producer: Any) -> tuple[int, int, int]:
    return producer.producer_id, producer.producer_epoch, producer.coordinator_epoch


def _describe_producers(call: ToolCall) -> None:
    partition, broker = _partition(call), _broker(call)
    with _wrap_errors(
        call, f"describe producers for partition {partition} on {'leader' if broker is None else f'broker {broker}'}", partition
    ):
        producers = describe_producers(call.client, [partition], broker)
    rows = (
        (*_identity(producer), producer.last_sequence, producer.last_timestamp, known(producer.current_txn_start_offset))
        for _, producer in producers
    )
    _table(call, "ProducerId ProducerEpoch LatestCoordinatorEpoch LastSequence LastTimestamp CurrentTransactionStartOffset", rows)


def _producer_to_abort(call: ToolCall, partition: TopicPartition) -> tuple[int, int, int]:
    if (offset := call.number("start-offset", bits=64)) is not None:
        with _wrap_errors(call, f"validate producer state for partition {partition}", partition):
            producers = describe_producers(call.client, [partition])
        by_start = {producer.current_txn_start_offset: producer for _, producer in producers if producer.current_txn_start_offset >= 0}
        if offset in by_start:
            return _identity(by_start[offset])
        hint = f"Open transactions start at: {commas(sorted(by_start), ', ')}." if by_start else "No transaction is open there."
        raise ToolError(f"Could not find any open transactions starting at offset {offset} on partition {partition}", hint=hint)
    if not call.has("producer-id"):
        raise ToolError(
            "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) "
            "or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)"
        )
    for name in ("producer-epoch", "coordinator-epoch"):
        if not call.has(name):
            raise ToolError(f"Missing required argument --{name}")
    return call.number("producer-id", 0, bits=64), call.number("producer-epoch", 0, bits=16), call.number("coordinator-epoch", 0)


def _abort(call: ToolCall) -> None:
    partition = _partition(call)
    producer_id, epoch, coordinator_epoch = _producer_to_abort(call, partition)
    with _wrap_errors(call, f"abort transaction of producer {producer_id} with epoch {epoch} in {partition}", partition):
        # A coordinator epoch of -1 means that the partition has no transaction marker for this producer yet. Use 0 in that case.
        write_abort_marker(call.client, partition, producer_id, epoch, max(0, coordinator_epoch))
    call.data({**partition._asdict(), "producer_id": producer_id, "producer_epoch": epoch})


def _find_hanging(call: ToolCall) -> None:
    if not call.has("topic", "broker-id"):
        raise ToolError("The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search")
    if call.has("partition") and not call.has("topic"):
        raise ToolError("The --partition argument requires --topic to be provided")
    minutes, topic, broker = call.number("max-transaction-timeout", 15), call.text("topic"), _broker(call)
    only = _partition(call) if call.has("partition") else None
    with _wrap_errors(call, "find hanging transactions", only):
        states = partitions_in_topics(call.client, None) if topic is None else require_topics(call.client, [topic])
        partitions = [only] if only else [partition for partition, state in states.items() if broker in (None, *state.replicas)]
        producers = describe_producers(call.client, partitions, broker) if partitions else []
        unfinished = [(partition, producer) for partition, producer in producers if producer.current_txn_start_offset >= 0]
        silent = [(partition, producer) for partition, producer in unfinished if _age_ms(producer.last_timestamp) > minutes * _MINUTE_MS]
        hanging = hanging_among(call.client, silent)
    rows = [
        (
            *at,
            *_identity(producer),
            producer.current_txn_start_offset,
            producer.last_timestamp,
            _age_ms(producer.last_timestamp) // _MINUTE_MS,
        )
        for at, producer in hanging
    ]
    _table(call, "Topic Partition ProducerId ProducerEpoch CoordinatorEpoch StartOffset LastTimestamp Duration(min)", sorted(rows))
    for partition, producer in hanging:
        call.hint(
            f"To abort it: abort --topic {partition.topic} --partition {partition.partition} --start-offset "
            f"{producer.current_txn_start_offset}"
        )
    if unfinished and not hanging:
        call.hint(
            "The open transactions are not considered hanging: their coordinators track them, or they had a write in the last "
            f"{minutes} minutes."
        )


def _terminate(call: ToolCall) -> None:
    name = call.text("transactionalId", "")
    with _wrap_errors(call, f"force terminate transactionalId `{name}`"):
        fence_producer(call.client, name)
    call.data({"transactional_id": name})


_PARTITION: Final = (
    Option("topic", "The topic.", "TOPIC", required=True),
    Option("partition", "The partition's number.", "N", required=True),
)
_BROKER: Final = Option("broker-id", "ID of the broker to query instead of the partition leaders.", "ID")
_ID: Final = Option("transactional-id", "The producer's transactional.id.", "ID", required=True)
COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(required=True),
        COMMAND_CONFIG,
        Option("version", "Print the version of Apache Kafka that this tool follows.", aliases=("v",)),
    ],
    argparse=True,
    subcommands={
        "list": ToolCommand(
            [
                Option("duration-filter", "Only transactions that started more than this many milliseconds ago.", "MS"),
                Option("transactional-id-pattern", "Only ids that match this regular expression.", "REGEX"),
            ],
            _list,
            "List the transactional ids and their states.",
        ),
        "describe": ToolCommand([_ID], _describe, "Show the state of a transactional ID."),
        "describe-producers": ToolCommand([*_PARTITION, _BROKER], _describe_producers, "Show the producer state of a partition."),
        "abort": ToolCommand(
            [
                *_PARTITION,
                Option("start-offset", "The transaction's first offset, as find-hanging shows it.", "OFFSET"),
                Option("producer-id", "Producer ID. Use instead of --start-offset for brokers before Kafka 3.0.", "ID"),
                Option("producer-epoch", "Epoch to use with --producer-id.", "N"),
                Option("coordinator-epoch", "Epoch to use with --producer-id.", "N"),
            ],
            _abort,
            "Write an abort marker for a hanging transaction into one partition.",
        ),
        "find-hanging": ToolCommand(
            [
                *(option._replace(required=False) for option in _PARTITION),
                _BROKER,
                Option(
                    "max-transaction-timeout",
                    "Minutes without a write before a transaction can be considered hanging (default: 15).",
                    "MINUTES",
                ),
            ],
            _find_hanging,
            "Find open transactions that no coordinator will end.",
        ),
        "forceTerminateTransaction": ToolCommand(
            [_ID._replace(name="transactionalId")], _terminate, "Abort a transaction and fence its producer."
        ),
    },
    examples=["--bootstrap-server localhost:9092 list", "--bootstrap-server localhost:9092 find-hanging --topic orders"],
)
