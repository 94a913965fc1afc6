"""Tests for what a summary says about an application's clients, and about one that has not begun to work."""

from dataclasses import replace

import pytest

from kafkalab.analysis.applications.facts import observed_facts
from kafkalab.analysis.telemetry.applications import ConsumerSummary, ProducerSummary
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.lab.control.text import result_text
from kafkalab.testing.report import application_lines
from tests.support.clients.wire import METADATA, fetch
from tests.unit.analysis.applications.world import Log
from tests.unit.analysis.findings.test_rejections import look_up
from tests.unit.analysis.requests.rows import fetched, row_of


def test_a_member_is_listed_with_its_group_its_protocol_and_its_records(world):
    world.join()
    world.work(3)
    (instance,) = world.summary.instances
    assert instance.consumers == (ConsumerSummary("pay-api", ("orders",), 6, "billing", "classic"),)
    assert instance.producers == ()


def test_a_reader_without_a_group_is_listed_with_its_records(world):
    world.run(2, world.receive)
    assert world.summary.instances[0].consumers == (ConsumerSummary("pay-api", ("orders",), 4, ""),)


def test_a_producer_is_listed_with_its_settings(world):
    world.run(3, world.produce)
    assert world.summary.instances[0].producers == (ProducerSummary("pay-api", ("orders",), 3, -1, True, ""),)
    assert world.summary.writes[0].topic == "orders"


def test_the_fetches_before_a_first_commit_are_then_counted_under_its_group(world):
    world.run(2, world.receive)
    assert [reads.group for reads in world.summary.reads] == [""]
    world.run(1, world.commit)
    (reads,) = world.summary.reads
    assert (reads.group, reads.records) == ("billing", 4)
    assert [(each.first_offset, each.position, each.committed) for each in reads.partitions] == [(0, 4, 4)]
    assert [consumer.group for consumer in world.summary.instances[0].consumers] == ["billing"]


@pytest.mark.parametrize("partitions", [1, 2])
def test_an_assignment_is_named_or_counted(world, partitions, snapshot):
    for number in range(1, partitions):
        Log(world, "orders", number)
    world.join()
    world.run(1)
    assert world.summary.lines[0] == snapshot


@pytest.mark.parametrize(
    "row",
    [
        pytest.param(lambda: row_of((ApiKey.API_VERSIONS, 0, {}), {}), id="handshake"),
        pytest.param(lambda: row_of(METADATA), id="metadata"),
        pytest.param(look_up, id="lookup"),
        pytest.param(lambda: row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {}), id="coordinator"),
        pytest.param(lambda: row_of((ApiKey.LIST_GROUPS, 0, {}), {"groups": []}), id="admin"),
        pytest.param(lambda: row_of(fetch("orders"), fetched("orders", b"")), id="empty fetch"),
    ],
)
def test_an_application_without_records_says_how_far_it_got(world, row, snapshot):
    world.send(row())
    world.run(1)
    assert world.summary.status == "ok"
    assert world.summary.lines == snapshot


def test_the_library_is_kept_if_a_later_connection_does_not_name_it(world):
    world.software = "librdkafka"
    world.join()
    world.software = ""
    world.work(1)
    assert world.summary.library == "librdkafka"


def test_a_consumer_that_still_writes_may_be_in_a_long_batch(working):
    output = Log(working, "invoices", 0)
    working.logs.remove(output)
    assert working.run(30, working.receive, output.produce)[-1] == "stuck"
    assert not working.summary.is_certain
    working.run(6, working.receive)
    assert working.summary.is_certain


def test_a_consumer_that_writes_only_to_its_own_input_is_certainly_stuck(working):
    assert working.run(30, working.receive, working.produce)[-1] == "stuck"
    assert working.summary.is_certain


def test_a_topic_has_no_lag_of_zero_while_one_partition_is_unmeasured(world):
    second = Log(world, "orders", 1)
    unread = Log(world, "orders", 2)
    unread.arrive()
    world.join()
    unread.find_no_offset()
    world.run(2, world.process, second.process)
    world.leave()
    world.exit(0)
    world.run(2)
    assert not world.summary.is_lag_known
    assert "orders: fetched 8 records" in world.summary.lines


@pytest.mark.parametrize("show", [lambda summary: "\n".join(application_lines([summary], [])), result_text], ids=["run", "ctl"])
def test_a_terminal_says_which_figures_cover_all_runs(working, show):
    working.run(2, working.receive)
    first = replace(working.summary, facts=observed_facts(working.summary))
    assert "all runs" not in show(first)
    second = replace(first, runs=2)
    assert "all runs" in show(second)
    assert "the lag includes" not in show(second)
    idle = tuple(instance._replace(consumers=()) for instance in first.instances)
    assert "the lag includes orders" in show(replace(second, instances=idle))
