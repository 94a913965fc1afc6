"""Tests for resending dead letters on a real cluster."""

import json
import zlib

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, Cancelled
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, automatic, open_format
from kafkalab.records.formats.registry import registry_at
from kafkalab.records.reading.logs import FetchedLogs, PartitionUnavailable
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.writing import overwrites
from kafkalab.records.writing import resending as module
from kafkalab.records.writing.resending import Resending
from kafkalab.records.writing.sending import CLIENT_ID
from tests.support.clients.dead_letters import own_headers, records_in, spring_headers
from tests.support.clients.sample_records import produce

pytestmark = pytest.mark.integration

NOW_MS = 4_000_000_000_000
OWN_HEADERS = (("trace", b"a"), ("trace", None), ("__TypeId__", b"\xff\0"))


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, port=0) as lab:
        yield lab


@pytest.fixture
def client(lab):
    with KafkaClient(lab.bootstrap_servers, CLIENT_ID, timeout_s=60) as client:
        yield client


def letter(topic, partition, offset, value=b"v", key=b"k", **facts):
    return ListedRecord("dlt", 0, 0, NOW_MS, key, value, (*OWN_HEADERS, *spring_headers(topic, partition, offset, **facts)))


def shared(topic, offset, timestamp_ms=NOW_MS):
    facts = {"topic": topic, "partition": 0, "offset": offset, "message": "Offset rejected by client."}
    return ListedRecord("dlq.jobs", 0, 0, timestamp_ms, None, None, tuple((f"__dlq.errors.{k}", str(v).encode()) for k, v in facts.items()))


def with_originals(lab, topic, count):
    lab.create_topic(topic)
    produce(lab, topic, ({"key": b"k", "value": b"original %d" % n, "headers": [("n", b"%d" % n)]} for n in range(count)))
    return records_in(lab, topic)


def own_letter(topic, key, value, partition=None, offset=None):
    return ListedRecord("dlq", 0, 0, NOW_MS, key, value, (*OWN_HEADERS, *own_headers(topic, partition, offset)))


def compacted(lab, topic, *records, policy="compact"):
    """Create a compacted topic with (key, value) records, and return a dead letter for each."""
    lab.create_topic(topic, 1, config={"cleanup.policy": policy})
    produce(lab, topic, ({"key": key, "value": value} for key, value in records))
    return [own_letter(topic, key, value, 0, offset) for offset, (key, value) in enumerate(records)]


def overwrite_kinds(resending):
    return [resend.version.overwrite and resend.version.overwrite.kind for resend in resending.resends]


def values_in(lab, topic):
    return [record.value for record in records_in(lab, topic)]


def outcomes(resending):
    return [resend.outcome for resend in resending.resends]


def test_bytes_go_unchanged_to_the_original_partition_in_the_original_order(lab, client):
    lab.create_topic("plain", 3)
    resending = Resending(client, [letter("plain", 2, 8, b"\0\xfflater"), letter("plain", 2, 7, None), letter("plain", 0, 1, b"", None)])
    assert not records_in(lab, "plain") and outcomes(resending) == ["unsent"] * 3
    resending.run(client)
    written = sorted((record.partition, record.offset, record.key, record.value, record.headers) for record in records_in(lab, "plain"))
    assert written == [(0, 0, None, b"", OWN_HEADERS), (2, 0, b"k", None, OWN_HEADERS), (2, 1, b"k", b"\0\xfflater", OWN_HEADERS)]
    assert outcomes(resending) == ["sent"] * 3


def test_the_original_is_used_only_if_it_is_the_record_that_failed(lab, client):
    originals = with_originals(lab, "kept", 300)
    selected = [
        letter("kept", 0, 0, b"original 0"),
        letter("kept", 0, 1, b"serialized again", timestamp_ms=originals[1].timestamp_ms),
        letter("kept", 0, 2, b"from another cluster", timestamp_ms=5),
        letter("kept", 0, 3, b"without a timestamp"),
        shared("kept", 299),
    ]
    resending = Resending(client, selected)
    assert outcomes(resending) == ["unsent", "unsent", "unsent", "undecided", "unsent"]
    resending.choose(resending.resends, "selected")
    resending.run(client)
    assert [(record.value, record.headers) for record in records_in(lab, "kept")[300:]] == [
        (b"original 0", (("n", b"0"),)),
        (b"original 1", (("n", b"1"),)),
        (b"from another cluster", OWN_HEADERS),
        (b"without a timestamp", OWN_HEADERS),
        (b"original 299", (("n", b"299"),)),
    ]


def test_records_that_cannot_be_resent_say_why_and_do_not_stop_the_others(lab, client, snapshot):
    with_originals(lab, "mixed", 1)
    client.retry(lambda: client.coordinator("any group"))
    selected = [
        letter("mixed", 0, 9, group="billing"),
        letter("mixed", 0, 9, group="shipping"),
        letter("mixed", 0, 10)._replace(transaction_status=TransactionStatus.ABORTED),
        letter("mixed", 0, 11)._replace(headers=OWN_HEADERS),
        letter("mixed", 0, 12)._replace(headers=(("dead-letter-reason", b"bad"),)),
        letter("mixed", 0, 13)._replace(transaction_status=TransactionStatus.CONTROL),
        letter("missing", 0, 0),
        letter("__consumer_offsets", 0, 0),
        shared("mixed", 5),
        shared("mixed", 0, timestamp_ms=5),
    ]
    resending = Resending(client, selected)
    resending.run(client)
    assert outcomes(resending) == ["sent", *["refused"] * 9]
    assert [f"{resend.refusal:s}" for resend in resending.resends[1:]] == snapshot
    assert len(records_in(lab, "mixed")) == 2 and "missing" not in lab.describe().topics


def test_a_failure_midway_tells_which_records_were_sent(lab, client):
    lab.create_topic("small", 3, config={"max.message.bytes": "400"})
    sizes = ((0, 1), (1, 1), (1, 500), (1, 1), (2, 1))
    resending = Resending(client, [letter("small", partition, n, bytes(size)) for n, (partition, size) in enumerate(sizes)])
    with pytest.raises(BrokerError, match="MESSAGE_TOO_LARGE"):
        resending.run(client)
    assert outcomes(resending) == ["sent", "sent", "unsent", "unsent", "unsent"] and len(records_in(lab, "small")) == 2


def test_continuing_after_a_lost_response_writes_no_duplicates(lab, client):
    class Impatient(KafkaClient):
        def send(self, node_id, api_key, body, **options):
            response = super().send(node_id, api_key, body, **options)
            if api_key is ApiKey.PRODUCE and body["topic_data"][0]["partition_data"][0]["index"] == 1:
                raise Cancelled
            return response

    lab.create_topic("unheard", 3)
    resending = Resending(client, [letter("unheard", partition, 0) for partition in range(3)])
    with Impatient(lab.bootstrap_servers, CLIENT_ID, timeout_s=60) as impatient, pytest.raises(Cancelled):
        resending.run(impatient)
    assert outcomes(resending) == ["sent", "in doubt", "unsent"]
    resending.run(client)
    assert outcomes(resending) == ["sent"] * 3 and len(records_in(lab, "unheard")) == 3


def test_resending_causes_no_findings(lab, client):
    originals = with_originals(lab, "quiet", 1)
    lab.clear_findings()
    for _ in range(12):
        Resending(client, [letter("quiet", 0, 0, originals[0].value)]).run(client)
    assert len(records_in(lab, "quiet")) == 13 and not [finding for finding in lab.findings() if finding.client_id != "rdkafka"]


def test_too_many_records_are_refused(client, monkeypatch):
    monkeypatch.setattr(module, "RECORDS_MAX", 2)
    with pytest.raises(ValueError, match="Select fewer records"):
        Resending(client, [letter("plain", 0, n) for n in range(3)])


def test_a_copy_that_follows_the_dead_letter_is_found(lab, client):
    lab.create_topic("again")
    produce(lab, "again", [{"key": b"k", "value": value, "timestamp": at_ms} for value, at_ms in ((b"a", 30), (b"b", 10), (b"b", 11))])
    letters = [letter("again", 0, offset, value)._replace(timestamp_ms=20) for offset, value in enumerate((b"a", b"b"))]

    def copies():
        return [resend.copy_offset for resend in Resending(client, letters).resends]

    assert copies() == [None, None]
    Resending(client, letters[1:]).run(client)
    assert copies() == [None, 3]


def test_a_dead_letter_that_lost_fields_is_resent_as_its_original(lab, client):
    lab.create_topic("lossy", 1)
    original = lab.produce("lossy", b'{"id": 7, "total": 10.50, "coupon": "WELCOME"}', key=b"k")
    Resending(client, [own_letter("lossy", b"k", b'{"id":7,"total":10.5}', 0, 0)]).run(client)
    assert values_in(lab, "lossy") == [original.value] * 2


@pytest.mark.parametrize(("choice", "sent"), [("original", [b"original 0"]), ("selected", [b"edited"]), (None, [])])
def test_an_uncertain_record_is_sent_as_chosen(lab, client, choice, sent):
    topic = f"chosen-{choice}"
    with_originals(lab, topic, 1)
    resending = Resending(client, [letter(topic, 0, 0, b"edited")])
    resending.choose(resending.resends, choice)
    resending.run(client)
    assert values_in(lab, topic)[1:] == sent


def test_an_empty_dead_letter_cannot_be_chosen(lab, client):
    (original,) = with_originals(lab, "skewed", 1)
    resending = Resending(client, [shared("skewed", 0, original.timestamp_ms - 1)])
    resending.choose(resending.resends, "selected")
    assert outcomes(resending) == ["undecided"]


def test_own_dead_letters_go_where_the_producers_put_their_keys(lab, client):
    keys = [b"BK-%d" % number for number in range(12)]
    lab.create_topic("own", 3)
    produce(lab, "own", ({"key": key, "value": b"first", "partition": zlib.crc32(key) % 3} for key in keys))
    Resending(client, [own_letter("own", key, b"again") for key in keys]).run(client)
    resent = {record.key: (record.partition, record.headers) for record in records_in(lab, "own") if record.value == b"again"}
    assert resent == {key: (zlib.crc32(key) % 3, OWN_HEADERS) for key in keys}


def test_any_record_goes_to_a_chosen_topic(lab, client):
    with_originals(lab, "failed-in", 1)
    lab.create_topic("chosen", 1)
    plain = ListedRecord("notes", 7, 0, NOW_MS, None, b"note", (("x-retry-count", b"1"),))
    Resending(client, [shared("failed-in", 0), plain], "chosen").run(client)
    written = [(record.value, record.headers) for record in records_in(lab, "chosen")]
    assert written == [(b"original 0", (("n", b"0"),)), (b"note", plain.headers)]


def test_a_dead_letter_of_a_partition_that_is_gone_is_partitioned_by_key(lab, client):
    lab.create_topic("shrunk", 1)
    Resending(client, [letter("shrunk", 4, 0)]).run(client)
    assert values_in(lab, "shrunk") == [b"v"]


@pytest.mark.parametrize("policy", ["compact", "compact,delete"])
def test_a_record_that_would_overwrite_newer_data_is_held(lab, client, policy):
    topic = policy.replace(",", "-")
    records = (b"changed", b"old"), (b"deleted", b"old"), (b"latest", b"only"), (b"changed", b"new"), (b"deleted", None)
    letters = compacted(lab, topic, *records, policy=policy)
    resending = Resending(client, [*letters[:3], own_letter(topic, b"cleaned", b"old"), own_letter(topic, None, b"keyless")])
    resending.run(client)
    assert [resend.version.overwrite.kind for resend in resending.resends if resend.outcome == "held"] == ["newer", "deleted", "vanished"]
    assert outcomes(resending) == ["held", "held", "sent", "held", "refused"]
    assert values_in(lab, topic)[5:] == [b"only"]


def test_a_topic_without_compaction_holds_nothing(lab, client):
    letters = compacted(lab, "uncompacted", (b"k", b"old"), (b"k", None), policy="delete")
    assert outcomes(Resending(client, letters[:1])) == ["unsent"]


def test_the_newest_dead_letter_of_a_key_is_sent_last(lab, client):
    old, new = compacted(lab, "twice", (b"k", b"old"), (b"k", b"new"))
    resending = Resending(client, [new, old._replace(offset=1)])
    assert overwrite_kinds(resending) == [None, "newer"]
    resending.allow_overwrites(True)
    resending.run(client)
    assert values_in(lab, "twice")[2:] == [b"old", b"new"]


def test_records_without_a_position_keep_the_order_of_their_log(lab, client):
    lab.create_topic("unplaced", 1)
    letters = [own_letter("unplaced", b"k", b"%d" % n)._replace(offset=n, timestamp_ms=NOW_MS - n) for n in (2, 1, 0)]
    Resending(client, letters).run(client)
    assert values_in(lab, "unplaced") == [b"0", b"1", b"2"]


def test_a_key_that_is_written_after_the_preview_is_not_overwritten(lab, client):
    resending = Resending(client, compacted(lab, "raced", (b"k", b"old")))
    assert outcomes(resending) == ["unsent"]
    lab.produce("raced", b"new", key=b"k")
    resending.run(client)
    assert values_in(lab, "raced") == [b"old", b"new"]


def test_a_search_that_reaches_its_limit_is_incomplete(lab, client, monkeypatch):
    letters = compacted(lab, "long", (b"k", b"old"), (b"other", b"1"), (b"last", b"2"))
    monkeypatch.setattr(overwrites, "SEARCH_BYTES_MAX", 0)
    resending = Resending(client, [letters[0], letters[2]])
    assert overwrite_kinds(resending) == ["unknown", None]
    assert outcomes(resending) == ["held", "unsent"]


def test_a_search_that_fails_is_incomplete(lab, client, monkeypatch):
    def fail(*arguments):
        raise PartitionUnavailable("offline")

    compacted(lab, "unreadable", (b"k", b"old"))
    monkeypatch.setattr(FetchedLogs, "fetch", fail)
    assert Resending(client, [own_letter("unreadable", b"k", b"old")]).resends[0].version.overwrite == ("unknown", None, "offline")


def test_a_topic_whose_config_cannot_be_read_is_checked(lab, client, monkeypatch):
    letters = compacted(lab, "secret", (b"k", b"old"), (b"k", b"new"))
    monkeypatch.setattr(overwrites, "topic_values", lambda *arguments: {})
    assert overwrite_kinds(Resending(client, letters[:1])) == ["newer"]


def wrapped(original, **fields):
    value = json.dumps({"originalMessage": original, "errorMessage": "timeout", **fields}).encode()
    return ListedRecord("parked", 0, 0, NOW_MS, None, value, ())


def with_orders(lab, topic):
    lab.create_topic(topic, 1)
    produce(lab, topic, ({"key": b"k", "value": b'{"id": %d, "total": 1.50}' % number} for number in range(3)))


def test_a_wrapper_leads_to_its_original_in_the_log(lab, client):
    with_orders(lab, "wrapped")
    Resending(client, [wrapped({"id": 1, "total": 1.5}, originalTopic="wrapped", originalPartition=0, originalOffset=1)]).run(client)
    assert [(record.key, record.value) for record in records_in(lab, "wrapped")[3:]] == [(b"k", b'{"id": 1, "total": 1.50}')]


def test_the_key_of_a_wrapper_does_not_hide_its_original(lab, client):
    with_orders(lab, "rekeyed")
    selected = wrapped({"id": 1, "total": 1.5}, originalTopic="rekeyed", originalPartition=0, originalOffset=1)._replace(key=b"failure-1")
    assert Resending(client, [selected]).resends[0].version.content.key == b"k"


def test_an_event_that_only_looks_like_a_wrapper_does_not_name_its_topic(lab, client):
    selected = wrapped("text", originalTopic="alike")
    lab.create_topic("alike", 1)
    produce(lab, "alike", [{"value": selected.value}])
    assert outcomes(Resending(client, [selected])) == ["refused"]


def test_a_wrapper_without_a_position_gives_its_contents(lab, client):
    with_orders(lab, "unwrapped")
    resending = Resending(client, [wrapped('{"id": 9, "total": 2.10}', originalTopic="unwrapped")])
    assert resending.resends[0].version.mismatch is None
    resending.run(client)
    assert values_in(lab, "unwrapped")[3:] == [b'{"id": 9, "total": 2.10}']


def test_a_wrapper_that_is_sent_as_it_is_gets_a_warning(lab, client):
    with_orders(lab, "whole")
    selected = wrapped({"id": 1, "total": 1.5}, originalTopic="whole", originalPartition=0, originalOffset=1)
    (resend,) = Resending(client, [selected], unwrap=False).resends
    assert resend.version.content.value == selected.value
    assert resend.version.mismatch.missing == {"id", "total"}


def test_a_wrapper_stays_whole_among_other_wrappers(lab, client):
    selected = wrapped("text", originalTopic="elsewhere")
    lab.create_topic("archive", 1)
    produce(lab, "archive", [{"value": wrapped("other", originalTopic="elsewhere").value}])
    assert Resending(client, [selected], "archive").resends[0].version.content.value == selected.value


def test_an_empty_wrapper_does_not_become_a_tombstone(lab, client):
    with_orders(lab, "emptied")
    assert outcomes(Resending(client, [wrapped(None, originalTopic="emptied", originalKey="k")])) == ["refused"]


def test_a_bare_source_header_gives_the_topic(lab, client):
    lab.create_topic("sourced", 1)
    Resending(client, [ListedRecord("dlq", 0, 0, NOW_MS, b"k", b"v", (("source", b"sourced"),))]).run(client)
    assert values_in(lab, "sourced") == [b"v"]


def test_an_avro_wrapper_is_resent_with_the_registered_schema_of_its_topic(lab, client):
    address = RegistryAddress(lab.start_schema_registry(port=0))

    def encode(topic, fields, data):
        schema = {"type": "record", "name": "Value", "fields": [{"name": name, "type": kind} for name, kind in fields.items()]}
        registry_at(address).request("POST", f"/subjects/{topic}-value/versions", {"schema": json.dumps(schema)})
        return open_format(FormatChoice(FormatKind.REGISTRY, registry=address, subject=f"{topic}-value")).encode(json.dumps(data))

    def decoder_of(topic):
        return Decoder(topic, value_format=automatic(address, topic, "value"))

    try:
        lab.create_topic("typed", 1)
        produce(lab, "typed", [{"value": encode("typed", {"id": "long"}, {"id": 1})}])
        order = {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}
        value = encode("typed-dlq", {"payload": order, "error": "string"}, {"payload": {"id": 2}, "error": "timeout"})
        (resend,) = Resending(client, [ListedRecord("typed-dlq", 0, 0, NOW_MS, None, value, ())], decoder_of=decoder_of).resends
        assert resend.version.content.value == encode("typed", {"id": "long"}, {"id": 2})
        assert resend.version.mismatch is None
    finally:
        lab.stop_schema_registry()
