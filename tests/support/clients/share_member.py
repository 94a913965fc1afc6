"""A scripted share group member. It sends exactly the ShareFetch and ShareAcknowledge requests that a test specifies."""

import uuid
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.waiting import WAIT_S, wait_for

Ask = Callable[[ApiKey, int, Mapping[str, Any]], Any]
Batch = tuple[int, ...]
"""First offset, last offset, and then the acknowledge types."""


class ShareMember:
    """A share group member that tracks its session epoch. Acknowledgements apply to partition ``index``."""

    def __init__(self, ask: Ask, topic_id: uuid.UUID, member_id: str, *, group_id: str = "g", partitions: Sequence[int] = (0,)) -> None:
        self.ask = ask
        self.topic_id = topic_id
        self.member_id = member_id
        self.group_id = group_id
        self.partitions = partitions
        self.epoch = 0

    def send(self, api_key: ApiKey, batches: Mapping[int, Sequence[Batch]], **fields: Any) -> Any:
        partitions = [
            {
                "partition_index": index,
                "acknowledgement_batches": [
                    {"first_offset": batch[0], "last_offset": batch[1], "acknowledge_types": batch[2:]} for batch in some
                ],
            }
            for index, some in batches.items()
        ]
        body = {"group_id": self.group_id, "member_id": self.member_id, "share_session_epoch": self.epoch}
        self.epoch += "share_session_epoch" not in fields
        return self.ask(api_key, 2, {**body, "topics": [{"topic_id": self.topic_id, "partitions": partitions}], **fields})

    def fetch(self, *batches: Batch, index: int = 0, **fields: Any) -> Any:
        limits = {"max_wait": 100, "min_bytes": 1, "max_bytes": 1 << 20, "max_records": 500, "batch_size": 500}
        return self.send(ApiKey.SHARE_FETCH, {**dict.fromkeys(self.partitions, ()), index: batches}, **(limits | fields))

    def take(self, *batches: Batch, **fields: Any) -> list[tuple[int, int, int]]:
        """Fetch, assert that there is no error, and return the acquired ranges."""
        response = self.fetch(*batches, **fields)
        assert not response.error_code and not any(row.error_code or row.acknowledge_error_code for row in rows(response).values())
        return acquired(response)

    def acknowledge(self, *batches: Batch, index: int = 0, **fields: Any) -> Errors:
        response = self.send(ApiKey.SHARE_ACKNOWLEDGE, {index: batches}, **fields)
        return Errors(response.error_code or rows(response)[index].error_code)


def join(ask: Ask, group_id: str, topic: str) -> uuid.UUID:
    """Subscribe a member to a topic, which initializes the group's state for that topic. Return the topic id."""

    def assigned() -> uuid.UUID | None:
        ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": [group_id]})
        body = {"group_id": group_id, "member_id": "joined", "subscribed_topic_names": [topic]}
        assignment = ask(ApiKey.SHARE_GROUP_HEARTBEAT, 1, body).assignment
        return assignment.topic_partitions[0].topic_id if assignment and assignment.topic_partitions else None

    return wait_for(assigned, "an assignment")


def rows(response: Any) -> dict[int, Any]:
    return {row.partition_index: row for topic in response.responses for row in topic.partitions}


def acquired(response: Any) -> list[tuple[int, int, int]]:
    """First offset, last offset and delivery count of each range."""
    return [
        (acquired_range.first_offset, acquired_range.last_offset, acquired_range.delivery_count)
        for row in rows(response).values()
        for acquired_range in row.acquired_records
    ]


def configure_group(admin: AdminClient, group_id: str, settings: Mapping[str, str]) -> None:
    entries = [ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET) for name, value in settings.items()]
    resource = ConfigResource("group", group_id, incremental_configs=entries)
    admin.incremental_alter_configs([resource])[resource].result(WAIT_S)

    def is_applied() -> bool:
        described = admin.describe_configs([resource])[resource].result(WAIT_S)
        return all(described[name].value == value for name, value in settings.items())

    wait_for(is_applied, "the group's settings")
