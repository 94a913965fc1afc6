"""The sentences with which a card in the topic diagram explains what its client has just done. Does not use Qt."""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from math import ceil

from kafkalab.client.partitioner import partition_of
from kafkalab.lab.workload.programs.order_records import CUSTOMER_NAMES
from kafkalab.ui.bridge.programs import PartitionReport, ProgramState, ProgramStatus
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_offset, join_names


def _partition_names(numbers: Iterable[int]) -> str:
    return join_names([f"P{number}" for number in numbers], 3)


def start_note(reports: Iterable[PartitionReport], log_starts: Mapping[int, int], reset: str) -> str:
    """Say where a consumer began to read. A committed offset whose record has been deleted is left out, because it may have been reset."""
    started = {each.partition: each for each in reports}
    found = {number: each.assigned_at for number, each in started.items() if each.assigned_at is not None}
    resumed = {number: offset for number, offset in found.items() if offset >= max(log_starts.get(number, 0), 0)}
    sentences = []
    if resumed:
        text = tr("{partitions}: began at committed offset {offsets}.")
        offsets = join_names([format_offset(offset) for offset in resumed.values()], 3)
        sentences.append(text.format(partitions=_partition_names(resumed), offsets=offsets))
    if fresh := [number for number, offset in found.items() if offset < 0 and started[number].committed < 0]:
        text = (
            tr("{partitions}: no commit, so began at the earliest record (auto.offset.reset).")
            if reset == "earliest"
            else tr("{partitions}: no commit, so began after the latest record (auto.offset.reset).")
        )
        sentences.append(text.format(partitions=_partition_names(fresh)))
    return " ".join(sentences)


def expiry_note(reports: Iterable[PartitionReport], log_starts: Mapping[int, int]) -> str:
    """Say that a consumer's position has fallen out of the log."""
    expired = [each.partition for each in reports if 0 <= each.position < log_starts.get(each.partition, 0)]
    text = tr("Its position in {partitions} has expired. Retention does not wait for consumers.")
    return text.format(partitions=_partition_names(expired)) if expired else ""


def placement_note(partition: int, *, is_chosen: bool, has_key: bool, is_hashed: bool) -> str:
    """Say why a record that the user sent went to its partition."""
    if is_chosen:
        text = tr("Sent to P{number} because you chose it. A key does not matter then.")
    elif not has_key:
        text = tr("No key, so records stick to one partition (now P{number}) for 16 KiB. There is no order across partitions.")
    elif is_hashed:
        text = tr("This key hashes to P{number}, so its records stay in order.")
    else:
        text = tr("Sent to P{number}, like the earlier records with this key, so they stay in order.")
    return text.format(number=partition)


def crash_note(session_timeout_ms: int, *, is_member: bool) -> str:
    """Say what the session timeout does to a crashed member of a classic group."""
    if is_member:
        text = tr("No heartbeats. It stays in the group until session.timeout.ms ({seconds} s) ends.")
    else:
        text = tr("Out of the group. Without heartbeats, a member lasts at most {seconds} s (session.timeout.ms).")
    return text.format(seconds=f"{session_timeout_ms / 1000:g}")


def timeout_note(program: ProgramStatus, now_ms: float, *, is_member: bool) -> str:
    """Say which timeout is running for a hung or crashed consumer, or which one has removed it."""
    spec, report = program.spec, program.report
    if program.state is ProgramState.CRASHED and spec.text("group.protocol") == "classic":
        # The last report can be older than the join. A consumer that hung before it crashed may have been removed by either timeout.
        is_session_timeout = is_member or (report.is_joined and not report.hung_at_ms)
        return crash_note(spec.number("session.timeout.ms"), is_member=is_member) if is_session_timeout else ""
    if program.state is not ProgramState.RUNNING or not report.hung_at_ms:
        return ""
    interval_ms = spec.number("max.poll.interval.ms")
    left_s = max(ceil((report.hung_at_ms + interval_ms - now_ms) / 1000), 0)
    if is_member:
        return tr("Heartbeats continue, but max.poll.interval.ms ends in {seconds} s.").format(seconds=left_s)
    text = tr("Left the group after {seconds} s without a poll (max.poll.interval.ms).")
    return "" if left_s else text.format(seconds=f"{interval_ms / 1000:g}")


def replaced_note() -> str:
    """Say why a restarted consumer does not read yet."""
    return tr("Its previous run stays in the group until session.timeout.ms ends.")


def repeat_note(program: ProgramStatus) -> str:
    """Say what becomes of the records that a crashed consumer had not committed, and what helps."""
    if program.state is not ProgramState.CRASHED or not program.report.uncommitted or program.spec.text("auto.offset.reset") != "earliest":
        return ""
    return tr("Uncommitted records will be read again. Commit sooner to repeat fewer, and process idempotently or use transactions.")


@lru_cache
def _partitions_without_customers(count: int) -> list[int]:
    return sorted(set(range(count)) - {partition_of(name.encode(), count) for name in CUSTOMER_NAMES})


def unused_partitions_note(count: int) -> str:
    """Say which of a topic's ``count`` partitions the demo producer never writes to."""
    if not count or not (unused := _partitions_without_customers(count)):
        return ""
    text = tr("None of its {count} keys hashes to {partitions}. Existing records never move.")
    return text.format(count=len(CUSTOMER_NAMES), partitions=_partition_names(unused))
