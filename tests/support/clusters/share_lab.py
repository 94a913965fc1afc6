"""One broker with a ``jobs`` topic of ten records, and a share group ``g`` whose members the test controls directly."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.writing.drafts import Draft, Typed
from kafkalab.records.writing.sending import Sending
from tests.support.clients.share_member import ShareMember
from tests.support.waiting import WAIT_S, wait_for

Join = Callable[[str], ShareMember]


def heartbeat(member: ShareMember, epoch: int) -> Any:
    body = {"group_id": "g", "member_id": member.member_id, "member_epoch": epoch, "subscribed_topic_names": ["jobs"]}
    return member.ask(ApiKey.SHARE_GROUP_HEARTBEAT, 1, body)


@contextmanager
def share_lab(lock_ms: int) -> Iterator[tuple[Lab, Join, Callable[[], None]]]:
    """Yield the lab and two functions. The first adds a member, using the member's name as its client id. The second writes the records.
    The delivery limit is 2.
    """
    config = {
        "offsets.topic.num.partitions": 1,
        "share.coordinator.state.topic.num.partitions": 1,
        "group.share.assignment.interval.ms": 0,
        "group.share.min.record.lock.duration.ms": 1_000,
        "group.share.record.lock.duration.ms": lock_ms,
        "group.share.delivery.count.limit": 2,
    }
    with Lab(brokers=1, controllers=1, combined=True, config=config) as lab, ExitStack() as clients:
        lab.create_topic("jobs", partitions=1, replication_factor=1)

        def connect(name: str) -> KafkaClient:
            return clients.enter_context(KafkaClient(lab.bootstrap_servers, name, timeout_s=WAIT_S, request_timeout_s=WAIT_S))

        def join(name: str) -> ShareMember:
            client, epoch = connect(name), 0
            node_id, topic_id = client.retry(lambda: client.coordinator("g")), client.topic("jobs").topic_id
            member = ShareMember(lambda key, _version, body: client.send(node_id, key, body), topic_id, name)

            def is_assigned() -> bool:
                nonlocal epoch
                response = heartbeat(member, epoch)
                epoch = epoch if response.error_code else response.member_epoch
                return bool(response.assignment and response.assignment.topic_partitions)

            wait_for(is_assigned, "the member's partition")
            assert Errors(member.fetch().error_code) is Errors.NONE
            wait_for(
                lambda: member.take() == [] and "g" in lab.describe().groups and bool(lab.describe().groups["g"].committed), "the start"
            )
            return member

        yield (
            lab,
            join,
            lambda: Sending("jobs", Draft(None, Typed("job {{seq}}"), (), is_template=True).records(), 10).run(connect("waiter")),
        )
