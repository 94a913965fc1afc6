"""Tests for client text commands: validation, and their effects on a real broker."""

import shlex
from collections.abc import Callable, Iterator

import pytest
from confluent_kafka import Consumer, KafkaError, Message, TopicPartition

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import LATEST, list_offsets, partitions_of
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.command import Call
from kafkalab.cluster.errors import HostError
from kafkalab.lab.workload.orders import CLIENT_ORDERS, ClientCommands, validate_client_command
from kafkalab.lab.workload.programs.program import ProgramState
from kafkalab.lab.workload.programs.roster import ProgramRoster
from tests.support.waiting import wait_for

Give = Callable[[str], object]


def order_of(line: str) -> Call:
    verb, *words = shlex.split(line)
    return CLIENT_ORDERS[verb.replace("-", "_")].read(words)


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("start-producer p t lingr.ms=5", "Did you mean linger.ms?"),
        ("start-producer p t acks=1", "acks: Idempotence requires acks=all"),
        ("start-producer p t transaction_records=2 enable.idempotence=false", "Transactions require"),
        ("start-consumer c t copy_to=u", "enable.auto.commit: Disable auto-commit"),
        ("start-consumer c t copy_to=t enable.auto.commit=false", "its own output"),
        ("start-consumer c t copy_to=a/b", "copy_to: Enter up to 249"),
        ("start-consumer c t max.poll.interval.ms=9000", "less than max.poll.interval.ms"),
        ("start-consumer c t enable.auto.commit=false seeks_back=true fails_on=x failed_to=t", "failed_to: The client would consume"),
        ("change-program c grop.id=g", "Did you mean group.id?"),
        ("write t {{sek}}", "Unknown generator sek"),
        ("write t count=0", "at least 1"),
    ],
)
def test_an_error_is_found_without_a_cluster(line: str, said: str) -> None:
    with pytest.raises(ValueError, match=said):
        validate_client_command(order_of(line))


def test_a_stopped_program_is_listed_replaced_and_removed() -> None:
    roster = ProgramRoster(ClusterAccess)
    orders = ClientCommands(roster)
    order_of("start-producer p t stopped compression.type=none rate=3").execute(orders)
    order_of("start-consumer p u stopped").execute(orders)
    assert [(status.spec.kind, status.state) for status in roster.statuses().values()] == [("consumer", ProgramState.STOPPED)]
    orders.remove_program("p")
    with pytest.raises(HostError, match="There is no built-in client named p"):
        orders.start_program("p")


def test_dated_is_a_header_of_write() -> None:
    assert order_of("write t v dated=today").values["headers"] == {"dated": "today"}


def test_a_login_needs_a_secure_cluster() -> None:
    with pytest.raises(HostError, match="secure"):
        order_of("start-consumer c t user=alice").execute(ClientCommands(ProgramRoster(ClusterAccess)))


@pytest.fixture
def lab() -> Iterator[Lab]:
    config = {
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.num.partitions": 1,
        "group.initial.rebalance.delay.ms": 0,
        "broker.session.timeout.ms": 30_000,
    }
    with Lab(brokers=1, controllers=1, port=0, config=config) as running:
        yield running


@pytest.fixture
def roster(lab: Lab) -> Iterator[ProgramRoster]:
    roster = ProgramRoster(lambda: ClusterAccess(lab.bootstrap_servers))
    yield roster
    roster.close()


@pytest.fixture
def give(roster: ProgramRoster) -> Give:
    return lambda line: order_of(line).execute(ClientCommands(roster))


def read(lab: Lab, topic: str, isolation: str = "read_committed") -> list[Message]:
    settings = {"group.id": "judge", "enable.partition.eof": True, "isolation.level": isolation, "fetch.wait.max.ms": 10}
    consumer = Consumer({**lab.client_config(), **settings, "enable.auto.commit": False})
    consumer.assign([TopicPartition(topic, 0, 0)])
    messages = []
    while (message := consumer.poll(60)).error() is None:
        messages.append(message)
    consumer.close()
    assert message.error().code() == KafkaError._PARTITION_EOF
    return messages


def keys(lab: Lab, topic: str, isolation: str = "read_committed") -> list[str]:
    return [message.key().decode() for message in read(lab, topic, isolation)]


def await_end(roster: ProgramRoster, name: str) -> None:
    wait_for(lambda: not roster.statuses()[name].is_alive, "the program's end")
    assert roster.statuses()[name].failure == ""


@pytest.mark.thorough
def test_records_are_written_with_all_their_fields(lab: Lab, give: Give) -> None:
    lab.create_topic("written", 1)
    give("write written 'n {{seq}}' key='{{cycle a b}}' count=3 singly compression=gzip source=web")
    give("write written key=a tombstone seconds-ago=3600")
    *plain, tombstone = read(lab, "written")
    assert [(message.key(), message.value()) for message in plain] == [(b"a", b"n 1"), (b"b", b"n 2"), (b"a", b"n 3")]
    assert (plain[0].headers(), tombstone.value()) == ([("source", b"web")], None)
    assert tombstone.timestamp()[1] < plain[0].timestamp()[1] - 3_000_000
    lab.alter_topic("written", {"max.message.bytes": 100})
    with pytest.raises(HostError, match="Could not write to written"):
        give("write written '{{text 500}}'")


@pytest.mark.thorough
def test_a_counted_producer_resumes_its_numbering(lab: Lab, roster: ProgramRoster, give: Give) -> None:
    lab.create_topic("counted", 1)
    give("start-producer p counted count=2 keys=-1 bootstrap_addresses=1")
    await_end(roster, "p")
    give("change-program p count=3")
    await_end(roster, "p")
    report = roster.statuses()["p"].report
    assert (keys(lab, "counted"), report.done, report.all_batched_records) == (["#0", "#1", "#2", "#3", "#4"], 3, 3)


@pytest.mark.thorough
def test_a_record_fails_after_max_block_ms(lab: Lab, roster: ProgramRoster, give: Give) -> None:
    lab.create_topic("blocked", 1)
    give("start-producer p blocked count=13 rate=500 queue.buffering.max.kbytes=1 linger.ms=100000 max.block.ms=20")
    wait_for(lambda: roster.statuses()["p"].report.failed == 3, "the failures")
    give("stop-program p")
    report = roster.statuses()["p"].report
    assert (report.done, report.failed, len(read(lab, "blocked"))) == (10, 3, 10) and "max.block.ms" in report.error


@pytest.mark.thorough
@pytest.mark.parametrize(("end", "committed"), [("commit", 5), ("abort", 0), ("never", 0)])
def test_transactions_end_as_they_are_set(lab: Lab, roster: ProgramRoster, give: Give, end: str, committed: int) -> None:
    lab.create_topic(end, 1)
    give(f"start-producer {end} {end} count=5 transaction_records=2 transaction_end={end} transaction.timeout.ms=600000")
    await_end(roster, end)
    wait_for(lambda: len(read(lab, end)) == committed, "the markers")
    assert len(read(lab, end, "read_uncommitted")) == 5


@pytest.mark.thorough
@pytest.mark.parametrize(("transactional", "again"), [("false", ["6", "7"]), ("true", [])])
def test_a_crashed_copier_repeats_records_unless_it_is_transactional(
    lab: Lab, roster: ProgramRoster, give: Give, transactional: str, again: list[str]
) -> None:
    source, target = f"in-{transactional}", f"out-{transactional}"
    lab.create_topic(source, 1)
    lab.create_topic(target, 1)
    give(f"write {source} key={{{{seq}}}} count=7")
    settings = f"group.id={source} group.instance.id=c session.timeout.ms=200000 enable.auto.commit=false commit_records=5"
    give(f"start-consumer c {source} {settings} copy_to={target} transactional={transactional}")
    wait_for(lambda: len(read(lab, target, "read_uncommitted")) == 7 and roster.statuses()["c"].report.uncommitted == 2, "the copies")
    give("crash-program c")
    give("change-program c count=2")
    await_end(roster, "c")
    wait_for(lambda: keys(lab, target) == [*"1234567", *again], "the committed copies")


@pytest.mark.integration
def test_keyless_records_sent_one_at_a_time_stick_to_a_partition(lab: Lab, give: Give) -> None:
    def ends(topic: str) -> list[int]:
        with KafkaClient(lab.bootstrap_servers, "counter") as client:
            return sorted(result.offset for result in list_offsets(client, dict.fromkeys(partitions_of(client, topic), LATEST)).values())

    lab.create_topic("typed", 3)
    lab.create_topic("bulk", 3)
    give("write typed home count=6 singly")
    for _ in range(3):
        give("write typed home")
    give("write bulk home count=9")
    assert (ends("typed"), ends("bulk")) == ([0, 0, 9], [3, 3, 3])
