"""Manages a broker's share sessions and the share-partitions that it leads.

A share-partition is loaded when its group first fetches from it, and is closed when the leader epoch changes. It is also closed when the
group has no sessions left on this broker. This avoids stale state, because the leader is not notified when an empty group's offsets are
altered or deleted.
"""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.share.levels import InFlightLevels
from kafkalab.engine.share.partition import SharePartition
from kafkalab.engine.share.session import SessionKey, ShareSession
from kafkalab.engine.share.settings import DeliverySettings, delivery_settings

if TYPE_CHECKING:
    from kafkalab.engine.common.config import BrokerConfig
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.coordinator.share.client import ShareStateClient
    from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
    from kafkalab.engine.replica.fetch_item import FetchItem
    from kafkalab.engine.replica.manager import ReplicaManager
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.share.dead_letters import DeadLetterWriter
    from kafkalab.engine.share.window import LockHolder
    from kafkalab.engine.telemetry.hub import TelemetrySink


@dataclass(slots=True)
class _GroupState:
    settings: DeliverySettings
    sessions: dict[str, ShareSession] = field(default_factory=dict)
    """The group's share sessions, keyed by member id."""
    shares: dict[tuple[str, int], SharePartition] = field(default_factory=dict)


class ShareLeader:
    """Owns the share sessions and share-partitions, and reacts to leadership and metadata changes."""

    def __init__(
        self,
        *,
        config: BrokerConfig,
        clock: Clock,
        sink: TelemetrySink,
        image: MetadataImage,
        replicas: ReplicaManager,
        store: ShareStateClient,
        dead_letters: DeadLetterWriter,
        holds: Holds | None = None,
    ) -> None:
        self.clock = clock
        self.store = store
        self.dead_letters = dead_letters
        self.holds = holds or Holds()
        self._config = config
        self._image = image
        self._replicas = replicas
        self._levels = InFlightLevels(replicas.node_id, clock, sink)
        self._groups: dict[str, _GroupState] = {}

    # --- sessions --------------------------------------------------------------------------------

    def open_session(self, group_id: str, holder: LockHolder) -> ShareSession | None:
        """Open a share session for a member, or return None if the session limit is reached.

        If the member already has a session, the session is replaced and the member keeps its acquisition locks.
        """
        group = self._groups.get(group_id) or _GroupState(delivery_settings(self._config, self._image, group_id))
        if (former := group.sessions.get(holder.member_id)) is not None:
            former.close()
        elif sum(len(share_group.sessions) for share_group in self._groups.values()) >= self._config.get_int(
            "group.share.max.share.sessions"
        ):
            return None
        self._groups[group_id] = group
        session = group.sessions[holder.member_id] = ShareSession(group_id, holder)
        return session

    def session(self, group_id: str, member_id: str, epoch: int) -> ShareSession:
        """Look up the existing share session that a request belongs to. This is also used for requests that close the session.

        :raises ApiError: if there is no session, or the request has the wrong session epoch.
        """
        group = self._groups.get(group_id)
        session = None if group is None else group.sessions.get(member_id)
        if session is None:
            raise ApiError(Errors.SHARE_SESSION_NOT_FOUND, f"Member {member_id} has no share session on this broker.")
        session.go_on(epoch)
        return session

    def places_of(self, group_id: str, member_id: str) -> list[SessionKey]:
        """Return the partitions in a member's session, or an empty list if it has no session.

        Requests within a session do not have to list these partitions again.
        """
        session = self._groups[group_id].sessions.get(member_id) if group_id in self._groups else None
        return [] if session is None else list(session.items)

    def close_session(self, session: ShareSession) -> None:
        """Close a session and release the records that its member holds."""
        if not session.is_closed:
            group = self._groups[session.group_id]
            del group.sessions[session.holder.member_id]
            session.close()
            for share in list(group.shares.values()):
                share.release(session.holder.member_id)
                self.changed(share)
            self._maybe_remove_group(session.group_id)

    def settings(self, group_id: str) -> DeliverySettings:
        group = self._groups.get(group_id)
        return delivery_settings(self._config, self._image, group_id) if group is None else group.settings

    # --- share-partitions ------------------------------------------------------------------------

    def share_partition(self, session: ShareSession, item: FetchItem, *, loads: bool) -> SharePartition:
        """Return the group's delivery state (the share-partition) for a partition in a share session.

        :param loads: whether to start loading the share-partition if it is not loaded yet.
        :raises ApiError: if ``item`` has an error or this broker is not the leader. Also raised if the share-partition is not loaded and
            ``loads`` is False.
        """
        if item.error:
            raise ApiError(Errors(item.error))
        group = self._groups[session.group_id]
        share = group.shares.get(item.key)
        if share is None:
            partition = self._replicas.partition_or_raise(item.key)
            if not partition.is_leader or partition.topic_id != item.topic_id:
                raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
            if loads:
                share = group.shares[item.key] = SharePartition(session.group_id, partition, group.settings, self)
        if share is None or not (loads or share.is_loaded):
            raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The group has not acquired any records from this leader.")
        return share

    def changed(self, share: SharePartition) -> None:
        """Publish a share-partition's state as telemetry, and unload the share-partition if it is closed or no longer needed."""
        group_id, tp = share.key.group_id, share.partition.topic_partition
        group = self._groups.get(group_id)
        if group is None or group.shares.get(tp) is not share:
            return
        if share.error is not None:
            del group.shares[tp]
            self._levels.forget(share, is_unused=not group.sessions)
            self._maybe_remove_group(group_id)
        elif not group.sessions and share.is_idle:
            share.close(ApiError(Errors.SHARE_SESSION_NOT_FOUND))
        elif share.is_loaded:
            self._levels.mark(share)

    def _maybe_remove_group(self, group_id: str) -> None:
        if (group := self._groups.get(group_id)) is not None and not group.sessions and not group.shares:
            del self._groups[group_id]

    def storage_failed(self, partition: HostedPartition, error: Exception) -> None:
        # Defer handling the storage failure to a later loop iteration. The failure handler completes all of the partition's fetches,
        # including the current one, so calling it now would cause reentrancy.
        self.clock.call_later(0, lambda: self._replicas.storage_failed(partition, error))

    # --- leadership and settings -----------------------------------------------------------------

    def on_leader(self, tp: TopicPartition, leader_epoch: int) -> None:
        """Force a reload of the partition's share group state, because another broker may have changed the state while it was the
        leader.
        """
        for share in [share for group in self._groups.values() if (share := group.shares.get(tp)) is not None]:
            if share.leader_epoch != leader_epoch:
                share.close(ApiError(Errors.NOT_LEADER_OR_FOLLOWER))

    def on_resigned(self, tp: TopicPartition) -> None:
        self.on_leader(tp, -1)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        if delta.changed_configs or delta.changed_features:
            for group_id, group in self._groups.items():
                group.settings = delivery_settings(self._config, image, group_id)
                for share in group.shares.values():
                    share.settings = group.settings
                    if share.is_loaded:
                        self._levels.mark(share)

    def shutdown(self) -> None:
        """Complete all pending requests."""
        for share in [share for group in self._groups.values() for share in group.shares.values()]:
            share.close(ApiError(Errors.NOT_LEADER_OR_FOLLOWER))
        self._levels.close()
