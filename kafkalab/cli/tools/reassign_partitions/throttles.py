"""Reassignment throttle configs (KIP-73, KIP-113)."""

from collections.abc import Collection, Iterable, Mapping
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.cli.tools.operations.lookups import brokers_in_service, commas
from kafkalab.cli.tools.reassign_partitions.plans import PlanFile
from kafkalab.client.configs import BROKER_RESOURCE, TOPIC_RESOURCE, Changes, alter_at
from kafkalab.client.errors import NO_SUCH_TOPIC
from kafkalab.client.reassignments import THROTTLED_RATES, THROTTLED_REPLICAS, moves_with, throttled_replicas

_DIR_RATE: Final = "replica.alter.log.dirs.io.max.bytes.per.second"


def plural(noun: str, items: Collection[object]) -> str:
    """The singular or plural noun, depending on the number of items."""
    return noun if len(items) == 1 else f"{noun}s"


def _alter(call: ToolCall, resource_type: int, changes: Mapping[str, Changes], broker: int | None = None) -> None:
    client = call.client
    client.retry(lambda: alter_at(client, client.controller() if broker is None else broker, resource_type, changes), final=NO_SUCH_TOPIC)


def _alter_brokers(call: ToolCall, brokers: Iterable[int], changes: Changes) -> None:
    in_service = brokers_in_service(call.client)
    for broker in brokers:
        if call.has("bootstrap-controller"):
            _alter(call, BROKER_RESOURCE, {str(broker): changes})
        elif broker in in_service:
            _alter(call, BROKER_RESOURCE, {str(broker): changes}, broker)
        else:
            call.hint(f"Broker {broker} is offline, so its throttle is unchanged. Run --verify when it is back.")


def set_throttles(call: ToolCall, plan: PlanFile) -> None:
    """Apply the throttles given on the command line to the planned reassignments and to any that are already in progress."""
    rate, dir_rate = (call.number(name, -1, bits=64) for name in ("throttle", "replica-alter-log-dirs-throttle"))
    if max(rate, dir_rate) >= 0:
        call.print("Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.")
    if rate >= 0:
        moves = moves_with(call.client, plan.replicas)
        _alter(call, TOPIC_RESOURCE, throttled_replicas(moves))
        brokers = {broker for move in moves.values() for broker in (*move.sources, *move.adding)}
        _alter_brokers(call, brokers, dict.fromkeys(THROTTLED_RATES, str(rate)))
        call.print(f"The inter-broker throttle limit was set to {rate} B/s")
    if dir_rate >= 0:
        _alter_brokers(call, {replica.broker for replica in plan.dirs}, {_DIR_RATE: str(dir_rate)})
        call.print(f"The replica-alter-dir throttle limit was set to {dir_rate} B/s")


def clear_throttles(call: ToolCall, plan: PlanFile) -> None:
    """Remove the throttle configs from all brokers and from the plan's topics, unless the user asked to preserve them."""
    if call.has("preserve-throttles"):
        return
    if call.has("bootstrap-controller"):
        call.hint(
            "Controllers do not list the brokers. To clear throttles on brokers outside the plan, run --verify with --bootstrap-server."
        )
        brokers = hash_order(plan.brokers, int)
    else:
        brokers = hash_order([*brokers_in_service(call.client), *plan.brokers], int)
    call.print(f"Clearing broker-level throttles on {plural('broker', brokers)} {commas(brokers)}")
    _alter_brokers(call, brokers, dict.fromkeys((*THROTTLED_RATES, _DIR_RATE)))
    topics = hash_order(partition.topic for partition in plan.replicas)
    call.print(f"Clearing topic-level throttles on {plural('topic', topics)} {commas(topics)}")
    _alter(call, TOPIC_RESOURCE, dict.fromkeys(topics, dict.fromkeys(THROTTLED_REPLICAS)))
