"""Tests that an import does not pass off the records of an unfinished transaction as ordinary ones."""

import pytest

from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.options import ImportOptions


@pytest.mark.parametrize(
    ("status", "doubts"), [("undecided", ["uncommitted"]), ("aborted", ["uncommitted"]), ("committed", []), ("none", [])]
)
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("a.jsonl", '{"topic": "a", "partition": 0, "offset": 4, "key": "k", "value": "v", "transaction": "STATUS"}'),
        ("a.csv", "topic,partition,offset,key,value,transaction\na,0,4,k,v,STATUS\n"),
    ],
)
def test_the_user_decides(tmp_path, name, text, status, doubts):
    (tmp_path / name).write_text(text.replace("STATUS", status), encoding="utf-8")
    file = RecordFile(ImportOptions(tmp_path / name))
    file.check()
    assert [matter for matter, _ in file.survey.doubts] == doubts
