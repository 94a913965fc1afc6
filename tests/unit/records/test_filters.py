import io
import itertools
import json
import operator

import fastavro
import msgpack
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import end_transaction_batch
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, FormatKind
from kafkalab.records.reading.batches import Chunk, Fetched
from kafkalab.records.record import TransactionStatus
from kafkalab.records.search.columns import ARRAY_RECORDS_MIN
from kafkalab.records.search.filters import compile_filter
from kafkalab.records.search.syntax import FilterError, begun_field, narrowed, quote
from tests.support.fakes.schema_registry import registry as registry
from tests.support.thorough import thorough

NOW_MS = 1_800_000_000_000
RECORDS = [
    Record(0, NOW_MS - 9_000_000, b"eu-1", b'{"amount":248.5,"paid":true,"items":[{"sku":"LAMP","qty":2},{"sku":"DESK","qty":1}]}'),
    Record(1, NOW_MS, b"eu-12", json.dumps({"amount": 7, "city": "서울", "이름": "Müller", "a b": 1}).encode(), (("trace-id", b"a1"),)),
    Record(2, NOW_MS, b"us-eu-1", '{ "amount" : "1000", "city": "서울", "url": "\\/api\\/v1"}'.encode(), (("try", b"1"), ("try", b"3"))),
    Record(3, NOW_MS, (4711).to_bytes(8), b"\xff\xfe rock and roll", (("a.b", b"c"),)),
    Record(4, NOW_MS, None, None),
]


def found(text, records=RECORDS, decoder=None):
    """Return the matches, which must be identical with and without the prefilters, and with and without compression."""
    wanted = compile_filter(text, decoder or Decoder("t"), NOW_MS)
    layouts = [build_batch(records), build_batch(records, codec=Codec.LZ4)]
    layouts.append(b"".join(build_batch([record], base_offset=offset) for offset, record in enumerate(records)))
    results = {
        tuple(
            record.offset
            for record in Chunk("t", 0, Fetched(data), 99, sieve).records(backwards=False, screen=screen)
            if wanted.test(record)
        )
        for data in layouts
        for sieve, screen in ((None, None), (wanted.sieve, wanted.screen))
    }
    assert len(results) == 1
    return list(results.pop())


@pytest.mark.parametrize(
    ("text", "offsets"),
    {
        "EU-1": [0, 1, 2],
        "key = eu-1": [0],
        "key != eu-1": [1, 2, 3, 4],
        "key:-12": [1],
        'key ~ "^eu-\\d$"': [0],
        "/lamp|ROLL$/i": [0, 3],
        "/eu.*1/": [0, 1, 2],
        "rock and roll": [3],
        '"rock" or "lamp"': [0, 3],
        '"amount":248': [0],
        "/api/v1": [2],
        "value.url = /api/v1": [2],
        "서울": [1, 2],
        "/서.*/": [1, 2],
        "MÜLLER": [1],
        "value.city = 서울": [1, 2],
        "value.이름 contains ller": [1],
        'value."a b" == 1': [1],
        "4711": [3],
        "key = 4711": [3],
        "key > 4000": [3],
        "value.amount > 100": [0, 2],
        'value.amount > 100 and key ~ "^eu-"': [0],
        "value.amount=7 || value.paid=true && offset>0": [1],
        "not (value.amount <= 7 OR value = null)": [0, 2, 3],
        "value.items[*].sku = DESK": [0],
        "value.items[0].qty = 1": [],
        "value.items[?qty > `1`].sku = LAMP": [0],
        "length(value.items) >= 2": [0],
        "headers.trace-id = a1": [1],
        "headers.try > 2": [2],
        "headers.a.b = c": [3],
        "headers:trace": [1],
        "timestamp < -2h": [0],
        "size = 0 and partition:0 and transaction = null": [4],
        "value.__class__ != null": [],
    }.items(),
)
def test_what_a_filter_finds(text, offsets):
    assert found(text) == offsets


CHANGES = [
    Record(
        0,
        5000,
        b"7",
        b'{"id": 7, "old": {"state": "PAID", "sum": 1.50, "tags": [1, 2]}, "new": {"state": "PAID", "sum": 1.5, "tags": [1, 2]}}',
    ),
    Record(
        1,
        5000,
        b"8",
        b'{"id": 9, "old": {"state": "PAID", "sum": 2, "tags": [1, 2]}, "new": {"state": "SENT", "sum": "10", "tags": [2, 3]}}',
    ),
    Record(2, 5000, b"9", b'{"id": true, "old": null, "new": {"state": "NEW"}, "kind": "size"}', (("state", b"NEW"),)),
    Record(3, 5000, None, b'{"file": "value.txt", "kind": "key", "from": "2026-03-01T10:00:00+09:00", "to": "2026-03-01T02:00:00Z"}'),
    Record(4, 5000, None, b'{"a": 99999999999999.99, "b": 99999999999999.98, "kind": null, "file": "value[x]"}'),
    Record(5, 5000, b"1", None),
]


@pytest.mark.parametrize(
    ("text", "offsets"),
    {
        "value.old.state = value.new.state": [0],
        "value.old.state != value.new.state": [1, 2],
        "(value.old.sum == value.new.sum)": [0],
        "value.old.sum < value.new.sum": [1],
        "value.old.state < value.new.state": [1],
        "value.old.tags != value.new.tags": [1],
        "value.old = value.new": [0],
        "value.old.sum = value.new.tags": [1],
        "value.new.tags > value.old.sum": [0, 1],
        "value.a > value.b and value.a != value.b": [4],
        "value.from < value.to": [3],
        "key = value.id": [0],
        "value.id = key": [0],
        'headers.state = value.new."state"': [2],
        "length(value.old.tags) = length(value.new.tags)": [0, 1],
        "offset < value.id": [0, 1],
        "value.new.state > value.nothing": [],
        # These have always compared with text.
        "value.file = value.txt": [3],
        "value.file = value[x]": [4],
        "value.kind = key": [3],
        "value.kind = size": [2],
        "value.kind < size": [3],
        'value.old.state = "value.new.state"': [],
        "value.file : value.t": [3],
    }.items(),
)
def test_a_filter_compares_two_fields(text, offsets):
    assert found(text, CHANGES) == offsets


INNER = {"amount": 12.5, "city": "서울", "items": [{"sku": "LAMP"}, {"sku": "DESK"}]}
EMBEDDED = [
    Record(0, 0, None, json.dumps({"payload": json.dumps(INNER)}).encode()),
    Record(1, 0, None, json.dumps({"payload": json.dumps(INNER)}).replace('\\"', "\\u0022").encode()),
    Record(2, 0, None, json.dumps(json.dumps({"payload": INNER})).encode()),
    Record(3, 0, None, b'{"payload": "{broken"}', (("meta", json.dumps(INNER).encode()),)),
]


@pytest.mark.parametrize(
    ("text", "offsets"),
    {
        "value.payload.amount > 12": [0, 1, 2],
        "value.payload.amount < 12": [],
        "value.payload.city = 서울": [0, 1, 2],
        "value.payload.items[1].sku = DESK": [0, 1, 2],
        "value.payload.items[*].sku = LAMP": [0, 1, 2],
        "length(value.payload.items) = 2": [0, 1, 2],
        "value.payload.* = 12.5": [0, 1, 2],
        "headers.meta.amount = 12.5": [3],
        "서울": [0, 1, 2, 3],
        "type(value.payload) = string": [0, 1, 3],
        'value.payload = "{broken"': [3],
    }.items(),
)
def test_a_path_into_a_string_opens_its_json(text, offsets):
    assert found(text, EMBEDDED) == offsets


def test_the_search_sees_what_the_chosen_format_shows():
    assert found("fe 20 7", decoder=Decoder("t", value_format=FormatChoice(FormatKind.HEX))) == [3]


def test_the_sieve_prefilter_skips_decoding_nonmatching_records():
    sieve = compile_filter("value.amount < 100 and key:eu", Decoder("t"), NOW_MS).sieve
    assert [record.offset for record in Chunk("t", 0, Fetched(build_batch(RECORDS[:2])), 99, sieve).records(backwards=True)] == [1]


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("sign", "holds"), {"=": operator.eq, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}.items()
)
def test_numbers_are_compared_rightly_at_every_change_of_digits(sign, holds):
    limits = [-10, -0.5, 0, 0.5, 1, 9, 10, 99.5, 100, 100.25, 109, 190, 999, 1000, 2**53, 2**53 + 1]
    numbers = [*limits, 100.0, 1e-7, 1e22]
    records = [Record(0, 0, None, json.dumps({"n": number}).encode()) for number in numbers]
    for limit in limits:
        assert found(f"value.n {sign} {limit}", records) == [offset for offset, number in enumerate(numbers) if holds(number, limit)]


TEXTS = st.text('aA1 "\\/<é서\n.', max_size=4)


@settings(max_examples=150, deadline=None, derandomize=True)
@given(st.lists(st.tuples(TEXTS, TEXTS | st.integers(0, 12), st.booleans()), min_size=1, max_size=5), st.data())
def test_the_sieve_prefilter_loses_no_match(contents, data):
    records = [Record(0, 0, key.encode(), json.dumps({"x": x}, ensure_ascii=escapes).encode()) for key, x, escapes in contents]
    texts = st.sampled_from([quote(str(part)) for content in contents for part in content[:2]] + ["1"])
    fields = st.sampled_from(["key", "value", "value.x"])
    conditions = st.tuples(fields, st.sampled_from(["=", ":", ">", "!="]), texts) | st.tuples(
        fields, st.just("~"), st.sampled_from(["/^a/", "/a.*1/", "/^$/", "/a*/", "/1$|^A/", "/\\ba/", "/[^a]서/"])
    )
    found(data.draw(st.sampled_from([" and ", " or "])).join(" ".join(data.draw(conditions)) for _ in range(2)), records)


@pytest.mark.parametrize(
    ("text", "offsets"),
    {"value.seat = 7": [0, 1, 2], "value.seat > 7": [4], "value.paid = true": [1], "value.1 = 7": [3], "value.2 : aisle": [3]}.items(),
)
def test_members_are_found_in_the_binary_formats_that_are_recognised(text, offsets):
    container = io.BytesIO()
    fastavro.writer(container, {"type": "record", "name": "T", "fields": [{"name": "seat", "type": "int"}]}, [{"seat": 7}], "deflate")
    values = [b'{"seat": 7}', msgpack.packb({"seat": 7, "paid": True}), container.getvalue(), b"\x08\x07\x12\x05aisle"]
    assert found(text, [Record(offset, 0, None, value) for offset, value in enumerate([*values, msgpack.packb({"seat": 8})])]) == offsets


def test_a_binary_key_is_found_by_what_is_shown_for_it():
    keys = [b'{"seat": 7}', msgpack.packb({"seat": 7}), msgpack.packb({"seat": 8}), b"\x0a\x05aisle", None]
    records = [Record(offset, 0, key, b"") for offset, key in enumerate(keys)]
    assert found("key = " + quote('{"seat": 7}'), records) == [0, 1]
    assert found("key = " + quote('{"1": "aisle"}'), records) == [3]


def test_an_expression_that_would_backtrack_for_ever_ends():
    assert found("/(a+)+$/", [Record(0, 0, None, b"a" * 100_000 + b"!")]) == []


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("value.amount >", "incomplete"),
        ("key = a b", "error at “b”"),
        ("key ~ '(?<=a)b'", "lookaround"),
        ("/" + "[a-z가-힣]{900}-" * 8 + "/", "regular expression is too complex"),
        ("value.[a] = 1 and key = 1", "has a syntax error"),
        ("to_array(value|[@,@]|[@,@]) = 1", "too complex to evaluate"),
        ("open(value) = 1", "Unknown function"),
        ("offset > many", "with a number"),
        ("timestamp > soon", "not a valid time"),
        ("transaction = gone", "committed, aborted"),
        ("not " * 100 + "key = 1", "nested too deeply"),
        ("x" * 3000, "too long"),
    ],
    ids=lambda text: text[:20],
)
def test_an_error_is_explained(text, told):
    with pytest.raises(FilterError, match=told):
        compile_filter(text, Decoder("t"), NOW_MS)


@pytest.mark.parametrize("text", ["invalid key: a b", "open(2): no such file", "it's (not) here", "/a/b?key=1", "C:\\temp", "keyboard=us"])
def test_a_line_from_a_log_is_searched_as_text(text):
    assert found(text, [RECORDS[0], Record(1, 0, None, text.encode())]) == [1]


@pytest.mark.parametrize(("text", "offsets"), [("", [1, 2, 3, 4]), ("rock and roll", [3]), ("key = eu-1 or key = eu-12", [1])])
def test_a_condition_is_added_to_any_filter(text, offsets):
    assert found(narrowed(text, "offset > 0")) == offsets


@pytest.mark.parametrize(
    ("text", "stored"),
    [
        ("+82 10", r"\u002B82 10"),
        ("""'say "hi"'""", r"say \u0022hi\u0022"),
        ("서울😀", r"서울\uD83D\uDE00"),
        ("value.x = 서울😀", r"서울\uD83D\uDE00"),
        ("/M.ller/", r"M\u00fcller"),
        ("/a&b/", r"a\u0026b"),
        ("not /é/", r"\\u00e9"),
    ],
)
def test_a_text_is_found_however_its_writer_escapes_it(text, stored):
    assert found(text, [Record(0, 0, None, f'{{"x":"{stored}"}}'.encode())]) == [0]


def built(text, records, decoder=None):
    wanted = compile_filter(text, decoder or Decoder("t"), NOW_MS)
    chunk = Chunk("t", 0, Fetched(build_batch(records)), 99, wanted.sieve)
    return [record.offset for record in chunk.records(backwards=False, screen=wanted.screen)]


SCREENED = (
    *("partition = 1", "producer = 7", "offset > 3", "timestamp < -2h", f"timestamp > {NOW_MS}", "size > 80", "transaction = aborted"),
    *("key != eu-1", "key !~ ^eu", 'not "city"', "value = null", "value.city != 서울", "value.paid = null", "value.amount != 7"),
)


@pytest.mark.parametrize("text", SCREENED)
def test_the_screen_prefilter_skips_decoding_nonmatching_records(text):
    assert built(text, RECORDS[:3]) == found(text, RECORDS[:3]) != [0, 1, 2]


@pytest.mark.integration
@pytest.mark.parametrize("kind", [FormatKind.AUTO, thorough(FormatKind.JSON), thorough(FormatKind.HEX)])
def test_combined_screen_prefilters_lose_no_match(kind):
    odd = [b"", b" null", b'{"amount":7} x', b' {"amount":7}', b'{"amount":[7]}', b'{"amount":7,"amount":8}', b"{\xff", b"city" * 3000]
    records = [*RECORDS, *(Record(0, NOW_MS - 9_000_003 + index, content, content) for index, content in enumerate(odd))]
    for first, second in itertools.combinations([*SCREENED, "key:eu", "headers:try"], 2):
        for text in (f"{first} and not {second}", f"not {first} or {second}"):
            found(text, records, Decoder("t", value_format=FormatChoice(kind)))


@pytest.mark.parametrize(
    "odd",
    [None, b"", b"7", b' {"city":"Paris"}', b'{"city":"Paris","x":"\xff"}', b'{"city":"Paris","x":NaN}', b'{"city":1e999}', b"x" * 20_000],
    ids=lambda odd: repr(odd)[:40],
)
@pytest.mark.parametrize("kind", [FormatKind.AUTO, thorough(FormatKind.TEXT)])
@pytest.mark.integration
def test_one_odd_record_in_a_large_batch_is_judged_as_in_a_small_one(odd, kind):
    records = [Record(0, NOW_MS + (-9) ** (number % 12), b"eu" * number, b'{"city":"Paris"}') for number in range(ARRAY_RECORDS_MIN)]
    assert built("value.city != Paris", records) == built('not "PARIS"', records) == []
    records[70] = Record(0, NOW_MS, None, odd, (("source", b"web" * 40),))
    assert found("key = null", records) == [70]
    for text in (*SCREENED, "value.city != Paris", "value.city.name = null", 'not "paris"', "not key:eu", "size < 30"):
        found(text, records, Decoder("t", value_format=FormatChoice(kind)))


def mixed_batches():
    """Build small batches with a mix of producers, codecs and timestamp types. Producer 8's first transaction is aborted."""
    batches, offset = [], 0
    for number in range(24):
        records = RECORDS[number % 4 :][: 1 + number % 3]
        producer_id = (-1, 7, 8)[number % 3]
        kind = {"codec": number % 5, "timestamp_type": number % 7 == 0, "producer_id": producer_id, "transactional": producer_id == 8}
        batches.append(build_batch(records, base_offset=offset, **kind))
        offset += len(records)
        if number == 11:
            marker = end_transaction_batch(8, 0, is_commit=False, coordinator_epoch=0, timestamp_ms=NOW_MS)
            batches.append(offset.to_bytes(8) + marker[8:])
            offset += 1
    return batches


@pytest.mark.exhaustive
@pytest.mark.parametrize("text", [*SCREENED, "lamp", "key:eu and producer = 7", "value.amount = 7 or offset = 20"])
@pytest.mark.parametrize("limits", [{}, {"GROUP_BYTES": 900}, {"GROUP_PAYLOAD_BYTES_MAX": 300}], ids=["whole", "groups", "too large"])
def test_batches_searched_together_give_the_matches_of_each(text, limits, monkeypatch):
    for name, limit in limits.items():
        monkeypatch.setattr(f"kafkalab.records.reading.batches.{name}", limit)
    wanted, fetched = compile_filter(text, Decoder("t"), NOW_MS), Fetched(b"".join(mixed_batches()), [(0, 8)])
    expected = list(filter(wanted.test, Chunk("t", 0, fetched, 99, None).records(backwards=False)))
    chunk = Chunk("t", 0, fetched, 99, wanted.sieve)
    assert list(filter(wanted.test, chunk.records(backwards=False, screen=wanted.screen))) == expected
    assert list(filter(wanted.test, chunk.records(backwards=True, screen=wanted.screen))) == expected[::-1]


def test_a_damaged_batch_hides_no_match_of_its_group():
    batches = [build_batch(RECORDS[:1], base_offset=offset, codec=Codec.LZ4) for offset in range(3)]
    batches[1] = batches[1][:-1] + b"!"
    wanted = compile_filter("size > 5", Decoder("t"), NOW_MS)
    records = Chunk("t", 0, Fetched(b"".join(batches)), 99, None).records(backwards=True, screen=wanted.screen)
    assert [(record.offset, record.transaction_status) for record in records] == [
        (2, TransactionStatus.PLAIN),
        (1, TransactionStatus.UNREADABLE),
        (0, TransactionStatus.PLAIN),
    ]


@pytest.mark.integration
@pytest.mark.parametrize("text", ["key = ORD-1", 'key ~ "^ORD-1$"', "ORD-1"])
def test_a_string_key_with_a_schema_is_found_without_its_quotes(registry, text):
    registry.add("t-key", {"type": "string"})
    records = [Record(0, 0, b"\0\0\0\0\1\x0aORD-2", b""), Record(1, 0, b"\0\0\0\0\1\x0aORD-1", b"")]
    assert found(text, records, Decoder("t", registry.choice(), registry.choice())) == [1]


@pytest.mark.integration
def test_with_a_registry_only_its_own_records_are_all_decoded(registry):
    registry.add("t-value", {"type": "record", "name": "Order", "fields": [{"name": "amount", "type": "int"}]})
    records, decoder = [*RECORDS, Record(5, 0, b"avro", b"\0\0\0\0\1\x0e")], Decoder("t", registry.choice(), registry.choice())
    assert found("amount", records, decoder) == [0, 1, 2, 5]
    assert found('not "amount"', records, decoder) == [3, 4]
    assert found("value.amount = 7", records, decoder) == [1, 5]
    assert built("lamp", records, decoder) == [0, 5]
    assert built("key = eu-12", records, decoder) == [1]


@pytest.mark.parametrize(
    ("text", "begun"),
    [("va", "va"), ('key = "a" AND value.i[*].s', "value.i[*].s"), ("length(va", "va"), ("key = va", ""), ('"a or va', "")],
)
def test_only_the_name_of_a_field_is_completed(text, begun):
    assert begun_field(text) == begun


@pytest.mark.parametrize(("text", "offsets"), [("key = 12", [0]), ('key contains "ff 41 "', [1]), ("41 4A", [1]), ('key = "41 4a"', [])])
def test_a_binary_key_is_found_by_the_hex_that_is_shown(text, offsets):
    assert found(text, [Record(0, 0, key, None) for key in (b"\x12", b"\xffAJ\0\1", b"AJ")]) == offsets
