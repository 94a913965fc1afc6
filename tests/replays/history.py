"""Lists each change in what the judges say about a service."""

import re
from collections.abc import Iterable, Iterator, Sequence

from kafkalab.analysis.telemetry.group_statuses import GroupStatus
from tests.conformance.status.run import Sample
from tests.replays.replay import PolledSample
from tests.replays.run_file import RecordedRun, Subject


def history(run: RecordedRun, subject: Subject, local: Sequence[Sample], polled: Sequence[PolledSample]) -> Iterator[str]:
    """Yield the changes of status, and the last summary. Times count from the service's fault, if it has one."""
    zero_s = (run.local_frames[0].at_ms if subject.fault is None else subject.fault.since_ms) / 1000
    yield f"{subject.name}: {'healthy' if subject.fault is None else subject.fault.status}"
    yield from _changes((sample.at_s - zero_s, _local_text(sample)) for sample in local)
    yield from _changes((sample.at_s - zero_s, _polled_text(sample.status)) for sample in polled)
    if local:
        yield from (f"    | {line}" for line in local[-1].lines)
        yield from (f"    | {finding.kind}: {finding.text}" for finding in local[-1].findings)


def _local_text(sample: Sample) -> str:
    findings = [f"{each.severity} {each.kind}" for each in sample.findings if not each.is_resolved]
    return f"{sample.status}{'' if sample.is_certain else '?'}: {sample.reason} {findings or ''}".rstrip()


def _polled_text(status: GroupStatus) -> str:
    text = f"attached {status.status}{'' if status.is_certain else '?'}"
    if status.record is not None:
        text += f" at offset {status.record.offset} of partition {status.partition}, with {status.other_partitions} others"
    return f"{text}: {status.doubt}" if status.doubt else text


def _changes(texts: Iterable[tuple[float, str]]) -> Iterator[str]:
    """Leave out a text that differs from the one before it only in its numbers."""
    previous = ""
    for at_s, text in texts:
        gist = re.sub(r"[-\d ,.]+", "", text)
        if gist != previous:
            yield f"{at_s:6.1f} s  {text}"
        previous = gist
