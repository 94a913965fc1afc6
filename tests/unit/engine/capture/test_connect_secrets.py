"""Tests that passwords in Connect's topics never appear in captured requests, recordings or exports."""

import gzip
import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.analysis.requests.export import export_rows
from kafkalab.engine.capture.cutting import RECORD_BYTES_MAX
from kafkalab.engine.record.batch import HEADER_BYTES
from tests.support.clients.wire import Wire, fetch
from tests.support.fakes.connect_worker import PASSWORDS, RECORDS, produce_keyed
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

CONFIGS = [(key, value) for topic, key, value in RECORDS if topic == "connect-configs"]
TRACE = ("status-task-db-0", '{"state":"FAILED","trace":"no driver for jdbc:x?password=hunter22","generation":1}')
HUGE = ("connector-" + "x" * 100, json.dumps({"properties": {"password": "hunter22" * RECORD_BYTES_MAX}}, separators=(",", ":")))


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, port=0) as made:
        made.capture()
        yield made


def captured(lab: Lab, folder: Path, topic: str, records: list[tuple[str, str | None]], client_id: str = "", codec: int = 0) -> bytes:
    """Write and read these records, and return the captured and exported data."""
    lab.create_topic(topic, 1, 1)
    with Wire(lab.bootstrap_servers, client_id or topic) as wire:
        _, read = wire.ask(produce_keyed(topic, records, codec), fetch(topic))
    assert codec or all(value.encode() in read for _, value in records if value), "the client gets the records whole"
    rows = wait_for(lambda: len(found := [row for row in lab.requests(topic=topic) if row.response_size]) == 2 and found, "both rows")
    for name in ("rows.jsonl", "rows.pcapng"):
        export_rows(rows, folder / name)
    frames = [row.message(is_response=is_response).frame.kept for row in rows for is_response in (False, True)]
    return b"".join([*frames, *(path.read_bytes() for path in folder.iterdir())])


@pytest.mark.parametrize(
    ("topic", "records"), [("all", CONFIGS), ("one", CONFIGS[1:2]), ("trace", [TRACE]), ("cut", [CONFIGS[0], HUGE, TRACE])]
)
def test_settings_keys_and_traces_are_not_kept(lab: Lab, tmp_path: Path, topic: str, records: list[tuple[str, str | None]]) -> None:
    kept = captured(lab, tmp_path, topic, records)
    assert records[0][0].encode() in kept and not any(password.encode() in kept for password in PASSWORDS)


def test_the_compressed_records_of_a_worker_are_not_kept(lab: Lab, tmp_path: Path) -> None:
    payload = produce_keyed("zipped", CONFIGS[1:2], codec=1)[2]["topic_data"][0]["partition_data"][0]["records"][HEADER_BYTES:]
    assert b"hunter22" in gzip.decompress(payload)
    kept = captured(lab, tmp_path, "zipped", CONFIGS[1:2], "connect-cluster-configs", codec=1)
    assert payload[20:40] not in kept and b"hunter22" not in kept


def test_records_that_only_look_alike_are_kept(lab: Lab, tmp_path: Path) -> None:
    records = [("task-17", '{"title":"paint-it"}'), ("lake", '{"properties":{"name":"task-force"}}')]
    kept = captured(lab, tmp_path, "shapes", records, "shop-configs")
    assert all(value.encode() in kept for _, value in records)
