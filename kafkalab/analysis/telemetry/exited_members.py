"""Telemetry for removing group members whose process has exited. Kafka has no such feature, and waits for the session to expire."""

from dataclasses import dataclass
from typing import NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime


class MemberRemovalKey(NamedTuple):
    kind: str = "member-removal"

    @staticmethod
    def spec() -> KeySpec[MemberRemovalLevel]:
        return KeySpec(MemberRemovalLevel, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MemberRemovalLevel(ByFields):
    """Published while members are removed automatically."""

    is_on: bool = True


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ExitedMemberRemoved(Event):
    """KafkaLab made a member leave its group, because the member's process had exited."""

    group_id: str
    protocol: str  # the group's type, as in GroupLevel
    member_id: str
    client_id: str
    application: str
    instance: str
    session_timeout_ms: int
