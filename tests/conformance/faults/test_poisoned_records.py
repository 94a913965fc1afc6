"""Tests that an undecodable record stops only the coordinator for the partition that contains the record."""

from pathlib import Path
from typing import Final

import pytest

from kafkalab import Lab
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.conformance.faults.test_transactions_failover import GROUP_KEY, TRANSACTION_KEY, coordinator
from tests.conformance.oracle.test_transactions import init
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

CONFIG: Final = {"offsets.topic.num.partitions": 2, "transaction.state.log.num.partitions": 2}
POISONED: Final = ("__consumer_offsets-0", "__transaction_state-0")
IN_PARTITION_0, IN_PARTITION_1 = "b", "a"
CUT_KEY: Final = b"\x00\x00\x00\x09cut"
"""A key of a known type, with a string that is shorter than its declared length."""


def errors(lab: Lab, name: str) -> tuple[int, int]:
    """Return the error codes for a group and a transactional producer with this name."""
    with RawClient(lab.bootstrap_servers) as client:
        return client.ask(ApiKey.DESCRIBE_GROUPS, 5, {"groups": [name]}).groups[0].error_code, client.ask(*init(name)).error_code


@pytest.mark.expects_warnings
def test_only_the_poisoned_partition_stops_and_names_the_offset(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with Lab(brokers=1, controllers=1, data_dir=tmp_path, config=CONFIG) as lab:
        for key_type in (GROUP_KEY, TRANSACTION_KEY):
            coordinator(lab, IN_PARTITION_1, key_type)
        wait_for(lambda: errors(lab, IN_PARTITION_1) == (Errors.NONE,) * 2, "both coordinators")
        lab.stop(1)
        for partition in POISONED:
            (segment,) = tmp_path.rglob(f"{partition}/*.log")
            segment.write_bytes(build_batch([Record(0, 1, CUT_KEY, b"")]))
        lab.restart(1)
        said = [f"could not load the coordinator state from {partition}: the record at offset 0 is invalid" for partition in POISONED]
        wait_for(lambda: all(line in caplog.text for line in said), "the log names both records")
        wait_for(lambda: errors(lab, IN_PARTITION_1) == (Errors.NONE,) * 2, "the other partitions serve")
        wait_for(lambda: errors(lab, IN_PARTITION_0) == (Errors.NOT_COORDINATOR,) * 2, "the poisoned partitions refuse")
