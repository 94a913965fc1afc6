"""Commands for partitions, replicas and groups. They use only the Kafka protocol, so they work on any cluster.

The Kafka client is imported lazily to keep startup fast, because the app imports this module before showing its main window.
"""

import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Annotated, Any, Final

from kafkalab.cluster.command import Brokers, Settings, command
from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

if TYPE_CHECKING:
    from kafkalab.cluster.admin import AdminClient

LogEnd = Annotated[str, ("earliest", "latest")]

TIMEOUT_S: Final = 30.0
SECONDS_AGO_MAX: Final = 1_000_000 * 365 * 86_400
TOPIC: Final = "Topic"
GROUP: Final = "Group"


class WireCommands:
    """Admin commands. Per-partition arguments are keyed by names such as ``"orders-0"``."""

    _admin: AdminClient

    # --- partitions and records ----------------------------------------------------------------------

    @command(
        "Add partitions to {topic}",
        title="Add partitions",
        tip="Increases the topic's partition count. This cannot be undone, and can change which partition a key is sent to.",
        menu=TOPIC,
    )
    def add_partitions(self, topic: str, total: int, *, timeout: float = TIMEOUT_S) -> None:
        """Increase a topic's partition count to ``total``, and wait until the new partitions have leaders."""
        from kafkalab.client.topics import add_partitions

        with self._admin.session(translatable("Adding partitions to {topic!r}").format(topic=topic), timeout) as client:
            add_partitions(client, topic, total)

    @command("Delete records", tip="Permanently deletes the records before an offset.", menu=TOPIC)
    def delete_records(self, before: Settings, *, timeout: float = TIMEOUT_S) -> None:
        """Delete the records before the given offset in each partition, for example ``{"orders-0": 500}``."""
        from kafkalab.client.topics import delete_records

        with self._admin.session(translatable("Deleting records"), timeout) as client:
            delete_records(client, _by_partition(before, _non_negative_int, "500"))

    @command(
        "Empty topic {topic}",
        title="Empty topic",
        tip="Permanently deletes all records in the topic. Configs and committed offsets are kept.",
        menu=TOPIC,
    )
    def empty_topic(self, topic: str, *, timeout: float = TIMEOUT_S) -> None:
        """Delete all replicated records in a topic. Offsets are not reset."""
        from kafkalab.client.offsets import log_ranges, partitions_of
        from kafkalab.client.topics import delete_records

        with self._admin.session(translatable("Emptying {topic!r}").format(topic=topic), timeout) as client:
            delete_records(client, {partition: log.stop for partition, log in log_ranges(client, partitions_of(client, topic)).items()})

    # --- replicas ------------------------------------------------------------------------------------

    @command("Move replicas", tip="Reassigns multiple partitions. The throttle is removed when the reassignment completes.", menu=TOPIC)
    def move_replicas(self, plan: Settings, *, throttle: int | None = None, background: bool = False, timeout: float = TIMEOUT_S) -> None:
        """Reassign partitions to the given brokers, for example ``{"orders-0": [3, 1]}``. The first broker in each list is the preferred
        leader.

        :param throttle: the rate limit for each broker, in bytes per second.
        :param background: return as soon as the reassignment has started.
        """
        moved = _by_partition(plan, _brokers, "3,1")
        with self._admin.session(translatable("Moving replicas"), timeout) as client:
            self._admin.moves.start(client, moved, throttle)
            if not background:
                self._admin.moves.wait(client, moved)

    @command("Propose a plan", tip="Spreads replicas and preferred leaders evenly across brokers and racks.", menu=TOPIC)
    def propose_plan(
        self, topic: str | None = None, *, brokers: Brokers | None = None, replication_factor: int | None = None, timeout: float = TIMEOUT_S
    ) -> dict[str, list[int]]:
        """Return a balanced plan for :meth:`move_replicas` without applying it. Defaults to all topics and all online brokers."""
        from kafkalab.client.reassignments import propose_plan

        with self._admin.session(translatable("Proposing a plan"), timeout) as client:
            return {
                str(partition): list(replicas) for partition, replicas in propose_plan(client, topic, brokers, replication_factor).items()
            }

    @command("Throttle reassignments", tip="Changes the throttle for ongoing reassignments, or removes all throttles.", menu=TOPIC)
    def throttle_moves(self, bytes_per_second: int | None, *, timeout: float = TIMEOUT_S) -> None:
        """Set the per-broker rate limit for ongoing reassignments. None removes all replication throttles from the cluster."""
        with self._admin.session(translatable("Throttling reassignments"), timeout) as client:
            self._admin.moves.set_throttle(client, bytes_per_second)

    @command("Cancel reassignments", tip="Cancels ongoing reassignments. The partitions keep their original replicas.", menu=TOPIC)
    def cancel_moves(self, topic: str | None = None, *, timeout: float = TIMEOUT_S) -> None:
        """Cancel ongoing reassignments for one topic or for all topics, and remove their throttles."""
        with self._admin.session(translatable("Canceling reassignments"), timeout) as client:
            self._admin.moves.cancel(client, topic)

    # --- groups --------------------------------------------------------------------------------------

    @command(
        "Reset offsets for {group}",
        title="Reset offsets",
        tip="Resets the offsets of an inactive group to reprocess or skip records.",
        menu=GROUP,
    )
    def reset_offsets(
        self,
        group: str,
        topic: str | None = None,
        *,
        to: LogEnd | None = None,
        offset: int | None = None,
        shift: int | None = None,
        timestamp_ms: int | None = None,
        seconds_ago: int | None = None,
        dry_run: bool = False,
        timeout: float = TIMEOUT_S,
    ) -> dict[str, int]:
        """Reset a group's offsets for one topic, or for all topics that it has offsets for, and return the new offsets.

        Out-of-range offsets are clamped to the start or end of the log. ``dry_run`` previews the result without applying it. For a share
        group, the start offsets are reset. With a topic, a group that does not exist is created, as by ``kafka-consumer-groups``.
        """
        from kafkalab.client.groups import Committed, set_positions
        from kafkalab.client.resets import Target, plan_reset

        if seconds_ago is not None and not abs(seconds_ago) <= SECONDS_AGO_MAX:
            raise InvalidArgument(translatable("seconds_ago must be a number of seconds and cannot exceed one million years."))
        ago_ms = None if seconds_ago is None else round((time.time() - seconds_ago) * 1000)
        numbers = (("offset", offset), ("shift", shift), ("time", timestamp_ms), ("time", ago_ms))
        targets = [Target(kind, number) for kind, number in numbers if number is not None] + ([Target(to)] if to else [])
        if len(targets) != 1 or to not in (None, "earliest", "latest"):
            raise HostError(translatable("Specify exactly one of: to (earliest or latest), offset, shift, timestamp_ms, seconds_ago."))
        with self._admin.session(translatable("Resetting group {group!r}").format(group=group), timeout) as client:
            changes = plan_reset(client, group, targets[0], topic)
            if not dry_run:
                set_positions(client, group, {change.partition: Committed(change.new) for change in changes})
        return {str(change.partition): change.new for change in changes}

    @command("Set offsets for {group}", title="Set offsets", tip="Commits or deletes individual offsets for an inactive group.", menu=GROUP)
    def set_offsets(self, group: str, offsets: Settings, *, timeout: float = TIMEOUT_S) -> None:
        """Commit the given offsets: ``{"orders-0": 500}``. A value can also be an (offset, metadata) pair, or None to delete the offset."""
        from kafkalab.client.groups import Committed, set_positions

        def read(value: Any) -> Committed | None:
            offset, metadata = value if isinstance(value, tuple | list) else (value, "")
            return None if offset is None else Committed(_non_negative_int(offset), str(metadata))

        with self._admin.session(translatable("Setting offsets for group {group!r}").format(group=group), timeout) as client:
            set_positions(client, group, _by_partition(offsets, read, "500"))

    @command(
        "Remove members from {group}",
        title="Remove members",
        tip="Removes members from a group and immediately reassigns their partitions. Consumers that are still running will rejoin.",
        menu=GROUP,
    )
    def remove_members(self, group: str, member: str | None = None, *, timeout: float = TIMEOUT_S) -> list[str]:
        """Remove members from a group, and return their member ids. Members can be selected by member id, instance id or client id. By
        default, all members are removed.
        """
        from kafkalab.client.groups import remove_members

        with self._admin.session(translatable("Removing members from group {group!r}").format(group=group), timeout) as client:
            return remove_members(client, group, member)

    @command("Delete group {group}", title="Delete group", tip="Deletes an inactive group and its committed offsets.", menu=GROUP)
    def delete_group(self, group: str, *, timeout: float = TIMEOUT_S) -> None:
        """Delete an inactive group and its committed offsets."""
        from kafkalab.client.groups import delete_group

        with self._admin.session(translatable("Deleting group {group!r}").format(group=group), timeout) as client:
            delete_group(client, group)

    @command("Abort transaction {transactional_id}", title="Abort transaction", tip="Aborts the open transaction and fences its producer.")
    def abort_transaction(self, transactional_id: str, *, timeout: float = TIMEOUT_S) -> None:
        """Abort the open transaction for a transactional id, and fence the producer."""
        from kafkalab.client.transactions import abort_transaction

        with self._admin.session(translatable("Aborting transaction {name!r}").format(name=transactional_id), timeout) as client:
            abort_transaction(client, transactional_id)


def _non_negative_int(value: object) -> int:
    if (number := int(str(value))) < 0:
        raise ValueError(value)
    return number


def _brokers(value: Any) -> list[int]:
    return [_non_negative_int(broker) for broker in (value.split(",") if isinstance(value, str) else value)]


def _by_partition[T](given: Settings, read: Callable[[Any], T], example: str) -> dict[TopicPartition, T]:
    values = {}
    for name, value in given.items():
        try:
            topic, number = str(name).rsplit("-", 1)
            values[TopicPartition(topic, int(number))] = read(value)
        except (TypeError, ValueError) as e:
            raise HostError(
                translatable("Invalid argument {name}={value}. Use the format orders-0={example}.").format(
                    name=name, value=value, example=example
                )
            ) from e
    return values
