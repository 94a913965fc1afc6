"""Tests that an import does not write records that the topic's retention would delete at its next check."""

import time
from types import SimpleNamespace

import pytest

from kafkalab.records.files import limits
from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.options import FileRejected, ImportOptions, ProblemKind

DAY_MS = 86_400_000
CONFIGS = {"cleanup.policy": "delete", "message.timestamp.type": "CreateTime", "retention.ms": str(DAY_MS)}


@pytest.fixture
def checked(tmp_path, monkeypatch):
    def check(configs, timestamp_ms, **options):
        monkeypatch.setattr(limits, "topic_values", lambda client, topics, names: {"visits": configs} if configs else {})
        client = SimpleNamespace(retry=lambda attempt: SimpleNamespace(is_internal=False, partitions=[0]))
        lines = ['{"key": "a", "value": "new"}', f'{{"key": "b", "value": "old", "offset": 0, "timestamp": {timestamp_ms}}}']
        (tmp_path / "a.jsonl").write_text("\n".join(lines), encoding="utf-8")
        file = RecordFile(ImportOptions(tmp_path / "a.jsonl", **options))
        file.check(limits=limits.Limits.of_topic(client, "visits", 0))
        return file.survey

    return check


def days_ago(days):
    return int(time.time() * 1000 - days * DAY_MS)


@pytest.mark.parametrize("policy", ["delete", "compact,delete"])
@pytest.mark.parametrize("days", [2, None])
def test_a_record_that_is_past_the_retention_is_rejected(checked, policy, days):
    with pytest.raises(FileRejected, match=r"^Line 2: .*retention\.ms") as raised:
        checked(CONFIGS | {"cleanup.policy": policy}, days_ago(days) if days else 0)
    assert raised.value.kind is ProblemKind.TIMESTAMPS


@pytest.mark.parametrize(
    "change",
    [{"retention.ms": "-1"}, {"retention.ms": str(3 * DAY_MS)}, {"cleanup.policy": "compact"}, {"message.timestamp.type": "LogAppendTime"}],
)
def test_a_topic_that_keeps_an_old_record_takes_it(checked, change):
    assert checked(CONFIGS | change, days_ago(2)).doubts == []


def test_a_record_that_gets_or_has_no_old_timestamp_is_taken(checked):
    assert checked(CONFIGS, days_ago(2), keep_timestamps=False).doubts == []
    assert checked(CONFIGS, -1).doubts == []


def test_the_user_decides_if_the_retention_cannot_be_read(checked):
    assert [matter for matter, _ in checked({}, days_ago(8)).doubts] == ["old-timestamps"]
    assert checked({}, days_ago(6)).doubts == []
