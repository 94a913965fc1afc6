"""Says what a move has caused, from the engine's events and the difference between two positions."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.events import BrokerFenced, Event, LogTruncated, PartitionChanged
from kafkalab.learn.puzzles.position import NO_BROKER, Belief, Cargo, Message, Move, Position, Verb
from kafkalab.learn.puzzles.setup import ACKS_ALL, Setup
from kafkalab.learn.puzzles.wording import brokers_text

_REJECTIONS: Final[Mapping[str, str]] = {
    "NOT_ENOUGH_REPLICAS": translatable("Broker {broker} rejected order {order}, because the ISR is smaller than min.insync.replicas."),
    "OUT_OF_ORDER_SEQUENCE_NUMBER": translatable("Broker {broker} rejected order {order}, because an earlier sequence number is missing."),
}
_OTHER_REJECTION: Final = translatable("Broker {broker} responded to order {order} with {error}.")
_ELECTIONS: Final[Mapping[str, str]] = {
    "isr": translatable("Broker {broker} was elected leader from the ISR."),
    "unclean": translatable("Broker {broker} was elected leader, although it was not in the ISR."),
    "last known leader": translatable("Broker {broker} was elected again, because it was the last known leader."),
}
_OTHER_ELECTION: Final = translatable("Broker {broker} was elected leader.")


class Change(NamedTuple):
    """One move and its effects."""

    move: Move
    before: Position
    after: Position
    events: Sequence[Event]
    setup: Setup

    def has_delivered(self, cargo: Cargo) -> bool:
        return self.move.verb is Verb.DELIVER and self.move.message is not None and self.move.message.cargo is cargo

    def new_messages(self, cargo: Cargo) -> list[Message]:
        """Return the messages of one kind that were sent during the move."""
        waiting = list(self.before.messages)
        if self.move.message is not None:
            waiting.remove(self.move.message)
        return [message for message in self.after.messages if message.cargo is cargo and message not in waiting]


def narrate(change: Change) -> str:
    """Return a sentence about the move, followed by its consequences."""
    parts = (_move_itself, _broken_connections, _truncations, _elections, _responses, _producer, _consumer)
    return joined((sentence for part in parts for sentence in part(change)), " ")


def _move_itself(change: Change) -> Iterator[str]:
    move = change.move
    match move:
        case Move(Verb.DELIVER, Message() as message):
            yield from _delivery(change, message)
        case Move(Verb.DROP):
            yield translatable("The message was lost, and its connection broke.")
        case Move(Verb.KILL_BROKER):
            yield translatable("Broker {broker} crashed.").format(broker=move.broker)
        case Move(Verb.CUT_POWER) if change.after.broker(move.broker).log != change.before.broker(move.broker).log:
            yield translatable("Broker {broker} lost power, and with it the order that it had not flushed.").format(broker=move.broker)
        case Move(Verb.CUT_POWER):
            yield translatable("Broker {broker} lost power.").format(broker=move.broker)
        case Move(Verb.RESTART_BROKER):
            yield translatable("Broker {broker} restarted.").format(broker=move.broker)
        case Move(Verb.KILL_CLIENT) if change.after.consumer is not None:
            yield translatable("The consumer crashed, and forgot everything.")
        case Move(Verb.KILL_CLIENT):
            yield translatable("The producer crashed, and forgot its producer ID.")
        case Move(Verb.RESTART_CLIENT) if change.after.consumer is not None:
            text = translatable("The consumer restarted, asked for the committed offset, and continues at offset {offset}.")
            yield text.format(offset=change.after.consumer.next_offset)
        case Move(Verb.RESTART_CLIENT):
            yield translatable("The producer restarted, and got the new producer ID {id}.").format(id=change.after.producer.producer_id)
        case Move(Verb.AWAIT_SESSION):
            fenced = [event.broker_id for event in change.events if isinstance(event, BrokerFenced)]
            yield translatable("The controller noticed that {brokers} is down.").format(brokers=brokers_text(fenced))
        case Move(Verb.AWAIT_LAG):
            yield translatable("The leader stopped waiting for copies.")


def _delivery(change: Change, message: Message) -> Iterator[str]:
    if message.cargo is Cargo.ORDER:
        yield from _write(change, message)
    elif message.cargo is Cargo.COPY:
        has_grown = len(change.after.broker(message.follower).log) > len(change.before.broker(message.follower).log)
        text = (
            translatable("Broker {broker} wrote its copy of order {order}.")
            if has_grown
            else translatable("Broker {broker} ignored an outdated copy.")
        )
        yield text.format(broker=message.follower, order=message.order)
    elif message.cargo is Cargo.REJECTION:
        yield translatable("The producer received the rejection.")
    elif message.cargo is Cargo.FETCHED_ORDER:
        yield translatable("The consumer received order {order}.").format(order=message.order)
    elif message.cargo is Cargo.COMMIT:
        text = translatable("The broker stored the committed offset {offset}. The consumer does not know that yet.")
        yield text.format(offset=change.after.committed_offset)
    elif message.cargo is Cargo.COMMIT_RESPONSE:
        yield translatable("The consumer now knows that its commit is stored.")


def _write(change: Change, message: Message) -> Iterator[str]:
    offset = len(change.before.broker(message.broker).log)
    is_acknowledged = bool(change.new_messages(Cargo.ACKNOWLEDGMENT))
    if len(change.after.broker(message.broker).log) > offset:
        text = translatable("Broker {broker} wrote order {order} at offset {offset}.")
        yield text.format(broker=message.broker, order=message.order, offset=offset)
        if not is_acknowledged and not change.new_messages(Cargo.REJECTION):
            yield translatable("With acks=all, it waits for the in-sync replicas before it acknowledges.")
    elif not change.new_messages(Cargo.REJECTION):
        text = translatable("Broker {broker} recognized the sequence number of order {order}, and did not write it again.")
        yield text.format(broker=message.broker, order=message.order)


def _broken_connections(change: Change) -> Iterator[str]:
    is_crash = change.move.verb in (Verb.KILL_BROKER, Verb.CUT_POWER, Verb.KILL_CLIENT)
    if is_crash and not set(change.before.messages) <= set(change.after.messages):
        yield translatable("What waited on its connections is lost.")


def _truncations(change: Change) -> Iterator[str]:
    for event in change.events:
        if isinstance(event, LogTruncated) and event.to_offset < event.from_offset:
            yield translatable("Broker {broker} deleted the order that the leader does not have.").format(broker=event.node_id)


def _elections(change: Change) -> Iterator[str]:
    changes = [event for event in change.events if isinstance(event, PartitionChanged)]
    elections = [event for event in changes if event.new_leader != event.old_leader]
    in_sync = [broker.id for broker in change.after.brokers if broker.is_in_sync]
    if elections and elections[-1].new_leader == NO_BROKER:
        yield translatable("No other replica may become the leader, so the partition is unavailable.")
    elif elections:
        yield _ELECTIONS.get(elections[-1].election, _OTHER_ELECTION).format(broker=elections[-1].new_leader)
    elif changes and in_sync:
        yield translatable("The ISR is now {brokers}.").format(brokers=brokers_text(in_sync))


def _responses(change: Change) -> Iterator[str]:
    for message in change.new_messages(Cargo.REJECTION):
        yield _REJECTIONS.get(message.error, _OTHER_REJECTION).format(broker=message.broker, order=message.order, error=message.error)
    if not change.new_messages(Cargo.ACKNOWLEDGMENT):
        return
    if change.setup.acks == ACKS_ALL:
        yield translatable("The acknowledgment is on its way.")
    else:
        yield translatable("With acks=1, it sent the acknowledgment without waiting for copies.")


def _producer(change: Change) -> Iterator[str]:
    for outcome in change.after.producer.outcomes:
        if outcome in change.before.producer.outcomes:
            continue
        if outcome.belief is Belief.CONFIRMED:
            text = translatable("The producer received the acknowledgment, and now believes that order {order} is safe.")
            yield text.format(order=outcome.order)
        elif outcome.belief is Belief.FAILED:
            yield translatable("The producer gave up, and reports that order {order} failed.").format(order=outcome.order)
    for message in change.new_messages(Cargo.ORDER):
        if change.has_delivered(Cargo.ACKNOWLEDGMENT):
            yield translatable("It sent order {order} next.").format(order=message.order)
        else:
            yield translatable("The producer sent order {order} again.").format(order=message.order)


def _consumer(change: Change) -> Iterator[str]:
    if change.setup.consumer is None or change.after.consumer is None:
        return
    was_received = change.has_delivered(Cargo.FETCHED_ORDER)
    if len(change.after.bills) > len(change.before.bills):
        yield translatable("It billed the order again.") if change.before.bills else translatable("It billed the order.")
    elif len(change.after.bills) < len(change.before.bills):
        yield translatable("The consumer believes that its commit failed, and canceled the bill.")
    elif change.after.consumer.commit is Belief.FAILED and change.before.consumer != change.after.consumer:
        yield translatable("The consumer believes that its commit failed.")
    elif was_received and change.setup.consumer.bills_first:
        yield translatable("It found the order's ID in the database, and did not bill it again.")
    if change.new_messages(Cargo.COMMIT):
        yield translatable("Its commit is on its way.") if was_received else translatable("The consumer sent its commit again.")
    if change.new_messages(Cargo.FETCHED_ORDER):
        yield translatable("The broker sent the order again.")
