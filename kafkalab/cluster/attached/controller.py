"""Queries the quorum state, which is available only from the active controller."""

from typing import Final

from kafkalab.client.quorum import METADATA_QUORUM
from kafkalab.cluster.attached.focus import Aspect
from kafkalab.cluster.attached.gauges import Gauges
from kafkalab.cluster.attached.readings import CONTROLLER, Reading, Subjects
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import QuorumKey, QuorumLevel
from kafkalab.engine.telemetry.zookeeper import ZkBrokerKey, ZkBrokerLevel

SILENT_AFTER_MS: Final = 5_000
"""If a quorum voter has not fetched within this time, it is no longer shown as a follower. A healthy follower fetches twice per second,
even when idle.
"""


class QuorumReadings:
    """Reads which controllers are online, and which of them is active."""

    def __init__(self, gauges: Gauges) -> None:
        self.levels: dict[LevelKey, Level] = {}
        self.online_brokers: frozenset[int] = frozenset()
        """The controller may change when these do, because a broker can also be a controller."""
        self._gauges = gauges
        self.reading: Final = Reading(
            lambda: {CONTROLLER: {"": self.online_brokers}},
            _controllers,
            lambda survey, asked, levels: self.replace(levels),
            interval_s=5,
            aspect=Aspect.QUORUM,
        )

    def replace(self, levels: dict[LevelKey, Level]) -> None:
        """Replace all gauges of the controllers."""
        for key in self.levels.keys() | levels.keys():
            self._gauges.set(key, levels.get(key))
        self.levels = levels


def _controllers(survey: BrokerSurvey, _: Subjects) -> dict[LevelKey, Level]:
    """Return the state of each voter that is in contact with the quorum leader.

    In ZooKeeper mode, return which broker is the controller. The Kafka protocol does not expose that broker's session or controller epoch.
    """
    levels: dict[LevelKey, Level] = {}
    partitions = [partition for topic in survey.ask(ApiKey.DESCRIBE_QUORUM, METADATA_QUORUM, "topics") for partition in topic.partitions]
    for quorum in survey.granted(ApiKey.DESCRIBE_QUORUM, partitions):
        # The local clock may differ from the quorum leader's clock, so take the current time from the leader's own entry in the voter list.
        now_ms = max((voter.last_fetch_timestamp for voter in quorum.current_voters), default=-1)
        for voter in quorum.current_voters:
            leads = voter.replica_id == quorum.leader_id
            if leads or now_ms - voter.last_fetch_timestamp < SILENT_AFTER_MS:
                levels[QuorumKey(voter.replica_id)] = QuorumLevel(
                    state="leader" if leads else "follower",
                    epoch=quorum.leader_epoch,
                    leader_id=quorum.leader_id,
                    high_watermark=quorum.high_watermark if leads else -1,
                    log_end_offset=voter.log_end_offset,
                    directory_id=uuid_to_text(voter.replica_directory_id) if voter.replica_directory_id else "",
                    voters=tuple(voter.replica_id for voter in quorum.current_voters),
                )
    survey.node_id = survey.client.controller()
    # Trust the controller id only in ZooKeeper mode, because Kafka-compatible services without DescribeQuorum may report an arbitrary
    # broker as the controller. A broker is in ZooKeeper mode if it supports LeaderAndIsr.
    if survey.node_id is not None and survey.client.version(survey.node_id, ApiKey.LEADER_AND_ISR) is not None:
        levels[ZkBrokerKey(survey.node_id)] = ZkBrokerLevel(controller_id=survey.node_id)
        # A ZooKeeper-mode cluster has no KRaft quorum, so do not report the quorum data as missing.
        survey.gaps.pop(API_SPECS[ApiKey.DESCRIBE_QUORUM].name, None)
    return levels
