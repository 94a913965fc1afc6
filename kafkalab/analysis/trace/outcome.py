"""Decides whether a group has finished with a record. The trace and Flow both ask here."""

from typing import Literal

from kafkalab.engine.telemetry.share import InFlightLevel

Outcome = Literal["open", "committed", "archived"]


def outcome_of(offset: int, committed_offset: int, share: InFlightLevel | None) -> Outcome:
    """Return what has become of the record at ``offset`` in one group.

    :param committed_offset: the offset that is in effect, which excludes open and aborted transactions.
    :param share: the in-flight records of a share group, which finishes records one by one.
    """
    if share is None:
        return "committed" if offset < committed_offset else "open"
    if any(each.first_offset <= offset <= each.last_offset for each in share.given_up):
        return "archived"
    is_accepted = any(each.state == "acknowledged" and each.first_offset <= offset <= each.last_offset for each in share.ranges)
    return "committed" if is_accepted or offset < share.start_offset else "open"
