"""Tests that an import reports how it interprets a file, and which parts are guesses."""

import pytest

from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.limits import Limits
from kafkalab.records.files.options import NO_HEADER, FileRejected, ImportOptions, ProblemKind, RowLayout
from kafkalab.records.formats import FormatError

RECORD = '{"key": "k", "value": "v"}\n'


@pytest.fixture
def checked(tmp_path):
    def check(name, content, limits=None, **options):
        (tmp_path / name).write_bytes(content.encode())
        file = RecordFile(ImportOptions(tmp_path / name, **options))
        file.check(limits=limits)
        return file.survey

    return check


def pairs(survey):
    return [(record.key and record.key.decode(), record.value and record.value.decode()) for record in survey.preview]


def matters(survey):
    return {matter for matter, _ in survey.doubts}


@pytest.mark.parametrize(
    ("content", "delimiter", "header_row", "first"),
    [
        ("sku,n\na,1\nb,2", ",", 1, '{"sku":"a","n":1}'),
        ("Name,Town\nAnna,Oslo", ",", 1, '{"Name":"Anna","Town":"Oslo"}'),
        ('sku;n\n"a,b,c";1\n"d,e,f";2', ";", 1, '{"sku":"a,b,c","n":1}'),
        ("sku\tn\na, b\t1", "\t", 1, '{"sku":"a, b","n":1}'),
        ("sep=|\nsku|n\na|1", "|", 2, '{"sku":"a","n":1}'),
        ('sku, n\n"a, b", 1', ",", 1, '{"sku":"a, b","n":1}'),
        ('"sku, long",n\n a,1', ",", 1, '{"sku, long":" a","n":1}'),
        ("ts,timestamp,ok\n1,2,TRUE", ",", 1, '{"ts":1,"timestamp":2,"ok":true}'),
        ("sku,n\na,99999999999999.99\nsku,n\nb,1", ",", 1, '{"sku":"a","n":99999999999999.99}'),
    ],
)
def test_an_unambiguous_table_raises_no_warning(checked, content, delimiter, header_row, first):
    survey = checked("a.csv", content)
    assert (survey.delimiter, survey.header_row, pairs(survey)[0], survey.doubts) == (delimiter, header_row, (None, first), [])


@pytest.mark.parametrize(
    "content",
    [
        "ann,user\nbo,admin\n",
        "ann,email,plain_text\nbo,sms,html\n",
        "code\nprose\npoetry\n",
        "ann,unknown\nbo,31\ncy,45\n",
        "ann,-\nbo,2026-03-01\n",
        "ann,gold\nbo,null\ncy,N/A\n",
    ],
)
def test_a_word_that_may_be_data_does_not_make_a_header(checked, content):
    assert ProblemKind.HEADER in matters(checked("a.csv", content))


@pytest.mark.parametrize("content", ["name,city\nann,Oslo\n", ",name,city\nx,ann,Oslo\n", "who,age\nann,-\nbo,31\n"])
def test_familiar_names_or_a_word_above_numbers_make_a_header(checked, content):
    survey = checked("a.csv", content)
    assert survey.header_row == 1
    assert ProblemKind.HEADER not in matters(survey)


@pytest.mark.parametrize(
    ("name", "content", "matter", "count", "choice"),
    [
        ("a.csv", "7,Ida,Rome\n8,Jo,Bern", ProblemKind.HEADER, 2, {"header_row": NO_HEADER}),
        ("a.csv", "us-7,a,x\nus-8,b,y", ProblemKind.HEADER, 2, {"header_row": NO_HEADER}),
        ("a.csv", "Ida,Rome\nJo,Bern", ProblemKind.HEADER, 1, {"header_row": 1}),
        ("a.csv", "Sales,,\nExported,today,\nid,n,m\n1,2,3\n4,5,6", ProblemKind.HEADER, 2, {"header_row": 3}),
        ("a.csv", "Orders\n\nkey;value\nk;v", ProblemKind.HEADER, 1, {"header_row": 3}),
        ("a.csv", "id;a,b\n1;c,d", ProblemKind.DELIMITER, 1, {"delimiter": ";"}),
        ("a.csv", "a:b\n1:2", ProblemKind.DELIMITER, 1, {"delimiter": ":"}),
        ("a.csv", "key,value,note\nk,v,n", ProblemKind.LAYOUT, 1, {"layout": RowLayout.RECORDS}),
        ("a.csv", "timestamp,value\n1,2", ProblemKind.LAYOUT, 1, {"layout": RowLayout.VALUES}),
        ("a.txt", "id,n\n1,2", ProblemKind.LAYOUT, 2, {"layout": RowLayout.LINES}),
        ("a.txt", "% Reached the end\n" + RECORD, ProblemKind.LAYOUT, 2, {"layout": RowLayout.LINES}),
        ("a.jsonl", '{"value": 21.5}', ProblemKind.LAYOUT, 1, {"layout": RowLayout.RECORDS}),
        ("a.jsonl", RECORD + '{"id": 1}\n' * 2, ProblemKind.LAYOUT, 3, {"layout": RowLayout.VALUES}),
        ("a.jsonl", '{"id": 1}\n' * 500 + RECORD, ProblemKind.LAYOUT, 501, {"layout": RowLayout.VALUES}),
        ("a.json", '{"records": [' + RECORD.strip() + "]}", ProblemKind.LAYOUT, 1, {"layout": RowLayout.VALUES}),
        ("a.csv", "id,n\n1,2\n3,n/a\n", ProblemKind.MIXED_COLUMNS, 2, {"text_columns": frozenset("n"), "header_row": 1}),
        ("a.csv", "id;n\n1;1.234\n", ProblemKind.MIXED_COLUMNS, 1, {"text_columns": frozenset("n")}),
        ("a.csv", "key,value,timestamp\nk,v,2026-03-01 12:00", ProblemKind.LOCAL_TIMES, 1, {"keep_timestamps": False}),
        ("a.csv", "key,value\nk,", ProblemKind.EMPTY_VALUES, 1, None),
        ("a.csv", "key;value\n5,10511E+15;v", ProblemKind.ROUNDED_NUMBERS, 1, None),
        ("a.csv", "id,n\n5.10511E+15,1", ProblemKind.ROUNDED_NUMBERS, 1, None),
        ("a.csv", "name,n\na,1\nb,2\nTotal,3", ProblemKind.TOTAL_ROW, 3, None),
    ],
)
def test_a_guess_raises_a_warning_until_the_user_chooses(checked, name, content, matter, count, choice):
    survey = checked(name, content)
    assert (matter in matters(survey), survey.count) == (True, count)
    if choice is not None:
        assert checked(name, content, **choice).doubts == []


def test_the_first_entry_does_not_decide_the_layout(checked):
    survey = checked("a.jsonl", '{"value": "a", "timestamp": 1772366400000}\n' + RECORD)
    assert (pairs(survey), survey.doubts) == ([(None, "a"), ("k", "v")], [])
    with pytest.raises(FormatError, match=r"Line 1.*no “value” field"):
        checked("a.jsonl", '{"kye": "k", "valeu": "v"}\n' + RECORD * 2)


@pytest.mark.parametrize(
    ("options", "first"),
    [
        ({}, ("7", "a")),
        ({"header_row": NO_HEADER, "layout": RowLayout.VALUES}, (None, '{"column_1":7,"column_2":"a"}')),
        ({"column_names": ("id", "text"), "key_field": "id"}, ("7", '{"id":7,"text":"a"}')),
        ({"column_names": ("value", "key")}, ("a", "7")),
        ({"column_names": ("key", "value"), "header_row": 1}, ("8", "b")),
    ],
)
def test_a_table_without_a_header(checked, options, first):
    assert pairs(checked("a.csv", "7,a\n8,b\n", **options))[0] == first


def test_the_output_of_a_console_consumer_with_keys(checked):
    survey = checked("a.txt", 'k\t{"a": 1, "b": 2}\n', delimiter="\t", header_row=NO_HEADER, layout=RowLayout.RECORDS)
    assert (pairs(survey), survey.doubts) == ([("k", '{"a": 1, "b": 2}')], [])


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("a.jsonl", '{"key": "k", "value": "v", "payload": "p"}'),
        ("a.jsonl", '{"payload": "p", "key": "k", "value": "v"}'),
        ("a.csv", "key,Value,payload\nk,v,p"),
    ],
)
def test_the_native_field_name_wins_and_the_ignored_alias_is_reported(checked, name, content):
    survey = checked(name, content)
    assert (pairs(survey), survey.doubts) == ([("k", "v")], [(ProblemKind.LAYOUT, "These fields are ignored: payload.")])


def test_the_lines_that_a_spreadsheet_has_changed_are_named(checked):
    ((_, text),) = checked("a.csv", "key;value\na;b\n1,23457E+12;b\na;FALSCH\n").doubts
    assert text.endswith("Lines: 3, 4.")


def test_the_text_among_numbers_is_named_even_if_it_comes_first(checked):
    ((_, text),) = checked("a.csv", "id,n\n1,about 5\n2,6\n").doubts
    assert "“about 5” on line 2" in text


def test_the_description_has_delimiter_header_and_layout(checked):
    assert checked("a.csv", "Title\nkey;value\nk;v").description() == [
        "The delimiter is a semicolon.",
        "The header is on line 2.",
        "The file contains records with keys and values.",
    ]


@pytest.mark.parametrize(
    ("name", "content", "options", "reason"),
    [
        ("a.jsonl", '{"value": ' + "[" * 200_000, {}, "nested too deeply"),
        ("a.jsonl", '{"value": ' + "1" * 5000 + "}", {}, "too many digits"),
        ("a.json", '```json\n[{"a": 1}]\n```', {}, "code fence"),
        ("a.csv", "id,n\n1,a\0", {}, "Line 2.*NUL byte"),
        ("a.csv", "id,id\n1,2", {}, "named “id”"),
        ("a.csv", "id,n\n1,2", {"header_row": 9}, "Line 9 cannot be the header"),
        ("a.csv", "1,2,3", {"header_row": NO_HEADER, "layout": RowLayout.RECORDS}, "Specify column names"),
        ("a.csv", "key,value,timestamp\nk,v,1969-01-01 12:00", {}, "not a timestamp"),
        ("a.jsonl", RECORD, {"key_field": "id"}, "table rows are imported as record values"),
    ],
    ids=lambda given: str(given)[:20],
)
def test_a_rejection_names_the_cause(checked, name, content, options, reason):
    with pytest.raises(FormatError, match=reason):
        checked(name, content, **options)


def test_a_record_is_rejected_from_the_first_byte_over_the_limit(checked):
    # The batch header takes 61 bytes, and the record has 9 bytes of overhead.
    limits = Limits("t", 1, 1000)
    assert checked("a.txt", "a\n" + "x" * 930, limits).count == 2
    with pytest.raises(FileRejected, match=r"Line 2.*1,001 bytes.*is 1,000"):
        checked("a.txt", "a\n" + "x" * 931, limits)


def test_a_record_that_fits_only_compressed(checked):
    assert "Lines: 1" in checked("a.txt", "x" * 5000, Limits("t", 1, 1000, (1, 1))).notes[0]
    with pytest.raises(FileRejected, match=r"max\.message\.bytes"):
        checked("a.txt", "x" * 5000, Limits("t", 1, 1000, (1, 0)))
