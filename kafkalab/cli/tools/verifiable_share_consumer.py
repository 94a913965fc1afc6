"""``kafka-verifiable-share-consumer.sh``: consumes as a share group member, and reports records and acknowledgements."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import POLL_S, log_error
from kafkalab.cli.tools.clients.events import content_of, print_event
from kafkalab.cli.tools.clients.share_receiver import ShareMessage, share_consumer
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.client.configs import alter_at
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.share_consumer import AcquiredRecord, ShareConsumer
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.metadata_records import CONFIG_GROUP

_TYPES: Final = {kind.name.lower(): kind for kind in AcknowledgeType if kind is not AcknowledgeType.GAP}
_MODES: Final = ("auto", "sync", "async")


def run(call: ToolCall) -> int:
    verifier, group, limit = _ShareVerifier(call), call.text("group-id", ""), call.number("max-messages", -1)
    properties = {"client.id": f"consumer-{group}-1", **call.properties, "group.id": group}
    print_event("startup_complete")
    with Stop() as stop:
        try:
            if strategy := call.text("offset-reset-strategy", "").lower():
                call.client.retry(lambda: alter_at(call.client, None, CONFIG_GROUP, {group: {"share.auto.offset.reset": strategy}}))
                print_event("offset_reset_strategy_set", offsetResetStrategy=strategy)
            with share_consumer(call, properties, verifier.acknowledged) as consumer:
                while not (0 <= limit <= verifier.confirmed or stop.status):
                    verifier.take(consumer, consumer.poll(5 * POLL_S))
        except (ToolError, ClientError) as e:
            log_error(call, "Error during processing, terminating share consumer process:", as_tool_error(e))
        if stop.status:
            print_event("shutdown_requested")
    print_event("shutdown_complete")
    if not stop.status:
        # Kafka's tool prints this event from its shutdown hook, so the event also appears after a normal exit.
        print_event("shutdown_requested")
    return stop.status


def _pattern(call: ToolCall) -> list[AcknowledgeType]:
    if (mode := call.text("acknowledgement-mode", "auto").lower()) not in _MODES:
        raise UsageError(f"--acknowledgement-mode must be one of {', '.join(_MODES)}.")
    words = [word.strip().lower() for word in call.text("ack-pattern", "").split(",") if word]
    if not _TYPES.keys() >= set(words):
        raise UsageError(f"--ack-pattern may have only {', '.join(_TYPES)}.")
    if words and mode == "auto":
        raise UsageError("--ack-pattern requires --acknowledgement-mode to be 'sync' or 'async', not 'auto'")
    if set(words) == {"renew"}:
        raise UsageError("--ack-pattern must contain at least one non-RENEW type", hint="Otherwise, records would be renewed forever.")
    return [_TYPES[word] for word in words]


class _ShareVerifier:
    def __init__(self, call: ToolCall) -> None:
        self._is_verbose, self._pattern = call.has("verbose"), _pattern(call)
        self.confirmed = 0

    def take(self, consumer: ShareConsumer, acquired: Sequence[AcquiredRecord]) -> None:
        """Print the acquired records and acknowledge them.

        A record that is acknowledged with RENEW is printed again. It is then acknowledged with the next type in the configured
        acknowledgement pattern.
        """
        pattern, renewals = self._pattern or [AcknowledgeType.ACCEPT], 0
        while acquired:
            self._report(acquired)
            kinds = [pattern[(delivery.record.offset + renewals) % len(pattern)] for delivery in acquired]
            for delivery, kind in zip(acquired, kinds, strict=True):
                consumer.acknowledge(delivery, kind)
            failures, renewals = consumer.commit(), renewals + 1
            renewed = (delivery for delivery, kind in zip(acquired, kinds, strict=True) if kind is AcknowledgeType.RENEW)
            acquired = [delivery for delivery in renewed if delivery.partition not in failures]

    def _report(self, acquired: Sequence[AcquiredRecord]) -> None:
        offsets: dict[TopicPartition, list[int]] = {}
        for delivery in acquired:
            offsets.setdefault(delivery.partition, []).append(delivery.record.offset)
            if self._is_verbose:
                print_event(
                    "record_data", **content_of(ShareMessage(delivery)), **delivery.partition._asdict(), offset=delivery.record.offset
                )
        print_event("records_consumed", count=len(acquired), partitions=[_summary(*entry) for entry in offsets.items()])

    def acknowledged(self, partition: TopicPartition, kinds: Mapping[int, AcknowledgeType], failure: ClientError | None) -> None:
        outcome: dict[str, object] = {"success": failure is None}
        if failure is not None:
            outcome["error"] = as_tool_error(failure).message if isinstance(failure, BrokerError) else str(failure)
        else:
            self.confirmed += len(kinds)
            outcome |= {"ackTypeCounts": Counter(kind.name for kind in kinds.values())} if self._pattern else {}
        print_event("offsets_acknowledged", count=len(kinds), partitions=[_summary(partition, sorted(kinds))], **outcome)


def _summary(partition: TopicPartition, offsets: list[int]) -> dict[str, object]:
    return {**partition._asdict(), "count": len(offsets), "offsets": offsets}


COMMAND: Final = ToolCommand(
    [
        options.BROKERS._replace(required=True),
        options.TOPIC_TO_READ._replace(required=True),
        Option("group-id", "The share group to join.", "GROUP", required=True),
        Option("max-messages", "Exit after this many confirmed acknowledgments (-1 = no limit).", "N"),
        Option(
            "acknowledgement-mode",
            "Acknowledgment mode: auto, sync or async. In every mode, each batch is committed before the next fetch.",
            "MODE",
        ),
        Option("ack-pattern", f"List of acknowledgment types ({', '.join(_TYPES)}), applied round-robin by record offset.", "TYPES"),
        Option("offset-reset-strategy", "First set the group's share.auto.offset.reset: earliest or latest.", "STRATEGY"),
        Option("verbose", "Report every record."),
        COMMAND_CONFIG,
    ],
    run,
    argparse=True,
    shows_progress=False,
    examples=["--bootstrap-server localhost:9092 --topic jobs --group-id workers --offset-reset-strategy earliest"],
)
