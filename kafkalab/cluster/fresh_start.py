"""Deletes all records and offsets of a running cluster with ordinary admin requests."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes, alter_topics, has_own_values, own_values, topic_values
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.group_descriptions import GroupListing, list_groups
from kafkalab.client.groups import request_deletion
from kafkalab.client.offsets import log_ranges
from kafkalab.client.topics import delete_records_in_each
from kafkalab.client.transactions import fence_producer, list_transactions
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.commands.fresh_start import topics_to_empty, tracks_offsets
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.cluster.kept_topics import find_kept_topics
from kafkalab.cluster.overrides_file import Owner
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import GroupKey

POLICY: Final = "cleanup.policy"
HIGH_WATERMARK: Final = -1
LEADER_WAIT_S: Final = 5.0
"""How long to wait for a partition's leader. A topic that was just created has none for a moment."""
_DELETABLE: Final[Changes] = {POLICY: "compact,delete"}
_WITHOUT_MEMBERS: Final = ("Empty", "Dead")
_WHAT: Final = translatable("Deleting all records and offsets")


class _Contents(NamedTuple):
    """What there is to delete."""

    logs: Mapping[TopicPartition, range]
    groups: list[GroupListing]
    transactional_ids: list[str]

    @property
    def filled_topics(self) -> set[str]:
        return {partition.topic for partition, log in self.logs.items() if log}

    @property
    def counts(self) -> dict[str, int]:
        return {
            "records": sum(map(len, self.logs.values())),
            "topics": len(self.filled_topics),
            "groups": len(self.groups),
            "transactions": len(self.transactional_ids),
        }


class FreshStart:
    """One run of ``delete_all_records``. All methods raise :class:`HostError` on failure."""

    def __init__(self, cluster: ClusterInterface, hub: TelemetryHub, admin: AdminClient, timeout_s: float) -> None:
        self._cluster = cluster
        self._hub = hub
        self._admin = admin
        self._timeout_s = timeout_s

    def count(self) -> dict[str, int]:
        """Return how much :meth:`run` would delete."""
        return self._read_contents().counts

    def run(self) -> dict[str, int]:
        """Delete everything, and return how much it was."""
        contents = self._read_contents()
        self.repair()
        self._check_groups(contents.groups)
        try:
            self._delete(contents)
        except HostError as e:
            advice = translatable("Some data may have been deleted. Run the command again to delete the rest.")
            raise HostError(joined((e, advice), "\n")) from e
        # These describe records and offsets that no longer exist.
        self._cluster.clear_ledger()
        self._cluster.clear_findings()
        return contents.counts

    def repair(self) -> None:
        """Restore the cleanup policies that an interrupted run has left changed."""
        configs = self._admin.temporary_configs
        if topics := configs.originals([POLICY]):
            with self._admin.task(_WHAT, self._timeout_s) as client:
                configs.forget_outdated(client, topics, [POLICY])
            self._restore_policies()

    def _read_contents(self) -> _Contents:
        self._check_brokers()
        with self._admin.task(_WHAT, min(self._timeout_s, LEADER_WAIT_S)) as client:
            topics = client.retry(client.metadata).topics
            partitions = [TopicPartition(name, state.partition) for name in topics for state in topics[name].partitions]
            # Query the internal topics too. A coordinator without a leader would hide its groups and transactions.
            logs = log_ranges(client, partitions)
        with self._admin.task(_WHAT, self._timeout_s) as client:
            emptied = set(topics_to_empty(topics))
            emptied -= find_kept_topics(client, emptied).names
            return _Contents(
                logs={partition: log for partition, log in logs.items() if partition.topic in emptied},
                groups=[group for group in list_groups(client) if tracks_offsets(group.protocol)],
                transactional_ids=[state.transactional_id for _, state in list_transactions(client, state_filters=["Ongoing"])],
            )

    def _check_brokers(self) -> None:
        """Require every broker. One that misses the deletion keeps its records, and serves them again if it is elected."""
        snapshot = self._cluster.describe()
        absent = [node.node_id for node in snapshot.nodes if BROKER in node.roles and (node.fenced or not node.is_running)]
        if absent:
            text = translatable("Nothing was deleted, because all brokers must be online. Restart or resume these brokers first: {ids}.")
            raise HostError(text.format(ids=", ".join(map(str, absent))))
        if any(link.is_cut for link in snapshot.network_faults):
            raise HostError(translatable("Nothing was deleted, because a network link is cut. Heal all links first."))

    def _check_groups(self, groups: Collection[GroupListing]) -> None:
        if active := sorted(group.group_id for group in groups if group.state not in _WITHOUT_MEMBERS):
            self._cluster.flush_telemetry()
            text = translatable(
                "Nothing was deleted, because these groups have members: {groups}. Stop their applications first. A consumer that crashed "
                "remains a member until its session expires or it is removed."
            )
            raise HostError(text.format(groups=", ".join(map(self._with_applications, active))))

    def _with_applications(self, group_id: str) -> str:
        group = self._hub.view().get(GroupKey(group_id))
        members = () if group is None else group.members
        names = sorted({member.application or member.client_id for member in members})
        return f"{group_id} ({', '.join(names)})" if names else group_id

    def _delete(self, contents: _Contents) -> None:
        with self._admin.task(_WHAT, self._timeout_s) as client:
            # Transactions come first. One that committed later would restore its offsets, and expose only some of its records.
            for transactional_id in contents.transactional_ids:
                fence_producer(client, transactional_id)
            for group in contents.groups:
                _delete_group(client, group.group_id)
            # An empty partition of a compacted topic is left alone, so that its topic's config need not change.
            filled = contents.filled_topics
            with self._allowing_deletion(client, filled):
                before = {partition: HIGH_WATERMARK for partition in contents.logs if partition.topic in filled}
                delete_records_in_each(client, before).all()

    @contextmanager
    def _allowing_deletion(self, client: KafkaClient, topics: Collection[str]) -> Iterator[None]:
        """Add ``delete`` to the cleanup policy of compacted topics during the block, because Kafka rejects DeleteRecords without it."""
        policies = {name: values[POLICY] for name, values in topic_values(client, topics, [POLICY]).items()}
        compacted = [name for name, policy in policies.items() if "compact" in policy and "delete" not in policy]
        originals: dict[Owner, Changes] = {name: {POLICY: own_values(client, name, [POLICY]).get(POLICY)} for name in compacted}
        try:
            if compacted:
                self._admin.temporary_configs.change(client, dict.fromkeys(compacted, _DELETABLE), originals)
                self._wait_until_applied(dict.fromkeys(compacted, _DELETABLE))
            yield
        finally:
            self._restore_policies()

    def _restore_policies(self) -> None:
        configs = self._admin.temporary_configs
        originals = {str(topic): values for topic, values in configs.originals([POLICY]).items()}
        if not originals:
            return
        try:
            # Use a separate client, which still has time after the deletion has timed out.
            with self._admin.task(_WHAT, self._timeout_s) as client:
                client.retry(lambda: alter_topics(client, originals))
            self._wait_until_applied(originals)
        except HostError as e:
            text = translatable("Set cleanup.policy back to compact for these topics, because it could not be restored: {topics}.")
            raise HostError(joined((e, text.format(topics=", ".join(originals))), "\n")) from e
        configs.forget(originals, [POLICY])

    def _wait_until_applied(self, changes: Mapping[str, Changes]) -> None:
        self._admin.wait_until_applied(
            _WHAT, lambda broker: all(has_own_values(broker, name, change) for name, change in changes.items()), self._timeout_s
        )


def _delete_group(client: KafkaClient, group_id: str) -> None:
    try:
        request_deletion(client, group_id)
    except BrokerError as e:
        if e.error is Errors.NON_EMPTY_GROUP:
            raise ClientError(translatable("A consumer has just joined {group}. Stop it first.").format(group=group_id)) from e
        # The group has expired, or an attempt whose response was lost has deleted it.
        if e.error is not Errors.GROUP_ID_NOT_FOUND:
            raise
