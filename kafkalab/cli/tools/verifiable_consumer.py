"""``kafka-verifiable-consumer.sh``: consumes as a group member, and reports assignments, records and commits."""

from collections.abc import Iterable
from contextlib import closing
from typing import Any, Final

from confluent_kafka import KafkaException, TopicPartition

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import log_error
from kafkalab.cli.tools.clients.events import accept_config, content_of, print_event
from kafkalab.cli.tools.clients.receiver import Receiver
from kafkalab.cli.tools.clients.settings import number
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option


def run(call: ToolCall) -> int:
    accept_config(call, "consumer.config")
    properties = _properties(call)
    limit, batch_max = call.number("max-messages", -1), number(properties, "max.poll.records", 500, least=1)
    with Stop() as stop, closing(Receiver(call, properties, stop)) as receiver:
        print_event("startup_complete")
        try:
            _Verifier(call, receiver).consume(limit, batch_max)
        except ToolError as e:
            log_error(call, "Error during processing, terminating consumer process:", e)
        if stop.status:
            print_event("shutdown_requested")
    print_event("shutdown_complete")
    if not stop.status:
        # Kafka's tool prints this event from its shutdown hook, so the event also appears after a normal exit.
        print_event("shutdown_requested")
    return stop.status


def _properties(call: ToolCall) -> dict[str, str]:
    protocol = call.text("group-protocol", "classic").lower()
    given = {
        "group.id": call.text("group-id"),
        "group.protocol": protocol,
        "group.instance.id": call.text("group-instance-id"),
        "group.remote.assignor": call.text("group-remote-assignor") if protocol == "consumer" else None,
        "partition.assignment.strategy": None if protocol == "consumer" else call.text("assignment-strategy", "RangeAssignor"),
        "session.timeout.ms": call.number("session-timeout"),
        "enable.auto.commit": call.has("enable-autocommit"),
        "auto.offset.reset": call.text("reset-policy", "earliest"),
    }
    named = {name: str(value) for name, value in given.items() if value is not None}
    return {"client.id": f"consumer-{given['group.id']}-1", **call.properties, **named}


class _Verifier:
    def __init__(self, call: ToolCall, receiver: Receiver) -> None:
        self._receiver = receiver
        self._topic = call.text("topic", "")
        self._is_verbose, self._commits = call.has("verbose"), not call.has("enable-autocommit")
        self._batch: list[Any] = []
        receiver.on_assigned = lambda partitions: print_event("partitions_assigned", partitions=_partitions_json(partitions))
        receiver.on_revoked = self._revoked

    def consume(self, limit: int, batch_max: int) -> None:
        count = 0
        for message in self._receiver.messages() if limit else ():
            if message is not None:
                self._batch.append(message)
                count += 1
            if count == limit:
                break
            if message is None or len(self._batch) >= batch_max:
                self._finish_batch()
        self._finish_batch()

    def _revoked(self, partitions: list[TopicPartition]) -> None:
        self._finish_batch()
        if partitions:
            print_event("partitions_revoked", partitions=_partitions_json(partitions))

    def _finish_batch(self) -> None:
        batch, self._batch = self._batch, []
        if not batch:
            return
        offsets: dict[int, list[int]] = {}
        for message in batch:
            offsets.setdefault(message.partition(), []).append(message.offset())
            if self._is_verbose:
                print_event("record_data", **content_of(message), topic=self._topic, partition=message.partition(), offset=message.offset())
        summaries = [
            {"topic": self._topic, "partition": partition, "count": len(read), "minOffset": read[0], "maxOffset": read[-1]}
            for partition, read in offsets.items()
        ]
        print_event("records_consumed", count=len(batch), partitions=summaries)
        if self._commits:
            self._commit([TopicPartition(self._topic, partition, read[-1] + 1) for partition, read in offsets.items()])

    def _commit(self, positions: list[TopicPartition]) -> None:
        try:
            error = next(
                (partition.error for partition in self._receiver.client.commit(offsets=positions, asynchronous=False) if partition.error),
                None,
            )
        except KafkaException as e:
            error = e.args[0]
        offsets = [{"topic": position.topic, "partition": position.partition, "offset": position.offset} for position in positions]
        print_event("offsets_committed", offsets=offsets, **({} if error is None else {"error": error.str()}), success=error is None)


def _partitions_json(partitions: Iterable[TopicPartition]) -> list[dict[str, object]]:
    return [{"topic": partition.topic, "partition": partition.partition} for partition in partitions]


COMMAND: Final = ToolCommand(
    [
        options.BROKERS._replace(required=True),
        options.TOPIC_TO_READ._replace(required=True),
        Option("group-id", "The group to join.", "GROUP", required=True),
        Option("group-instance-id", "Join as a static member with this name.", "NAME"),
        Option("group-protocol", "Rebalance protocol (default: classic).", "PROTOCOL", choices=("classic", "consumer")),
        Option("group-remote-assignor", "The broker's assignor, with the consumer protocol.", "NAME", choices=("uniform", "range")),
        Option("assignment-strategy", "Client-side assignor for the classic protocol (default: RangeAssignor).", "CLASS"),
        Option("session-timeout", "session.timeout.ms, with the classic protocol.", "MS"),
        Option(
            "reset-policy",
            "Where to start if there is no committed offset (default: earliest).",
            "POLICY",
            choices=("earliest", "latest", "none"),
        ),
        Option("max-messages", "Exit after this many records (-1 = no limit).", "N"),
        Option("close-timeout", "Timeout in milliseconds for the final commit and leaving the group (default: 30000).", "MS"),
        Option("enable-autocommit", "Commit in the background, instead of after each batch."),
        Option("verbose", "Report every record."),
        COMMAND_CONFIG,
        options.older("consumer.config", COMMAND_CONFIG),
    ],
    run,
    argparse=True,
    shows_progress=False,
    examples=["--bootstrap-server localhost:9092 --topic orders --group-id billing"],
)
