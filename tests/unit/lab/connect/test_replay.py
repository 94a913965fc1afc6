"""Tests for reconstructing connectors and their history from a real worker's records."""

import json
from collections.abc import Iterable

import pytest

from kafkalab.analysis.connect_records import Store, store_of
from kafkalab.common.passwords import MASK
from kafkalab.lab.connect.masking import PasswordMasker
from kafkalab.lab.connect.replay import ConnectReplay
from kafkalab.records.record import ListedRecord
from tests.support.fakes.connect_worker import PASSWORDS, RECORDS

STORES = {"connect-configs": Store.CONFIGS, "connect-status": Store.STATUSES, "connect-offsets": Store.OFFSETS}


def listed(topic: str, key: str, value: str | None, at: int = 0) -> ListedRecord:
    return ListedRecord(topic, 0, at, at, key.encode(), None if value is None else value.encode())


def replayed(records: Iterable[tuple[str, str, str | None]]) -> ConnectReplay:
    replay = ConnectReplay()
    for at, (topic, key, value) in enumerate(records):
        replay.replay(STORES[topic], listed(topic, key, value, at))
    return replay


def test_connectors_with_tasks_topics_and_offsets() -> None:
    bad, src = replayed(RECORDS).connectors()
    assert (src.name, src.is_sink, src.status.state, src.tasks[0].state, src.topics) == ("src", False, "RUNNING", "RUNNING", ("lines",))
    assert src.offsets == (('{"filename": "/data/in.txt"}', '{"position": 4}'),)
    ((task, failure),) = bad.failures
    assert bad.is_sink and (task, failure.root_cause) == (0, "java.nio.file.NoSuchFileException: /nonexistent/out.txt")


def test_the_history_has_every_kind_of_change_and_no_password() -> None:
    history = replayed(RECORDS).history(PasswordMasker())
    told = {(change.connector, change.what, change.detail) for change in history}
    assert {("src", "target state", "STOPPED"), ("src", "config changed", f"batch.size=10  db.password={MASK}")} <= told
    assert {("a b?#é", "deleted", ""), ("bad", "restart requested", ""), ("src", "offset reset", '{"filename": "/data/in.txt"}')} <= told
    assert not any(password in str(history) for password in PASSWORDS)


def test_a_late_report_of_the_former_worker_does_not_count() -> None:
    def state_after(generation: int) -> str:
        late = json.dumps({"state": "UNASSIGNED", "worker_id": "old:1", "generation": generation})
        return replayed([*RECORDS, ("connect-status", "status-task-src-0", late)]).connectors()[1].tasks[0].state

    assert (state_after(11), state_after(12)) == ("RUNNING", "UNASSIGNED")


@pytest.mark.parametrize("value", ["", "7", "[]", '{"properties": 1, "tasks": "x", "state": []}', '{"tasks": Infinity}', "[" * 5_000])
def test_records_of_another_form_are_skipped(value: str) -> None:
    keys = [("connect-configs", "connector-x"), ("connect-configs", "commit-src"), ("connect-status", "status-task-src-0")]
    rubbish = [(topic, key, value) for topic, key in [*keys, ("connect-offsets", "[1]"), ("connect-configs", "")]]
    assert [(connector.name, len(connector.tasks)) for connector in replayed([*RECORDS, *rubbish]).connectors()] == [("bad", 1), ("src", 1)]


def test_the_topic_type_is_detected_from_any_of_its_records() -> None:
    records = [listed(topic, key, value) for topic, key, value in RECORDS if value is not None]
    assert all(store_of(record.key, record.value) is STORES[record.topic] for record in records)
    assert store_of(b"task-17", b'{"title": "paint"}') is None
