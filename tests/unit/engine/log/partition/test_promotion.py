"""Tests that a future replica keeps working after its directory has been renamed."""

import uuid
from pathlib import Path

from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import FileStorage
from kafkalab.engine.log.partition.log import Log
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.log.conftest import TP

TOPIC_ID = uuid.UUID(int=77 << 64)


def test_a_promoted_log_writes_its_topic_id_to_its_new_directory(tmp_path: Path, clock: ManualClock, storage: FileStorage) -> None:
    future = Log.open(tmp_path / f"{TP}.{TOPIC_ID.hex}-future", TP, LogConfig(), clock, storage=storage)
    future.promote()
    future.assign_topic_id(TOPIC_ID)
    future.close()
    assert Log.open(tmp_path / str(TP), TP, LogConfig(), clock, storage=storage).topic_id == TOPIC_ID
