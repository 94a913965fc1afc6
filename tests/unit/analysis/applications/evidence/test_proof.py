"""Tests that only what is proven is stated: that an exception ended the process, and that a record caused it."""

import json

import pytest

from kafkalab.analysis.applications.evidence.suites import is_test_command
from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.output.deferred import is_deferred
from kafkalab.analysis.output.text_reader import read_text
from kafkalab.analysis.proof import ALREADY_COMMITTED
from kafkalab.analysis.recording.contents import frame_without_contents
from kafkalab.analysis.recording.frames import RecordedFrame, encode_frame
from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.analysis.telemetry.evidence import PrintedException, RecordPosition, SecretMark, StackSample, StackSampled
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted
from tests.unit.analysis.applications.evidence.test_exceptions import CHF, HELD_CHF, LINE, REFUSED, Program, orders
from tests.unit.analysis.applications.evidence.test_matching import match, offsets, order
from tests.unit.analysis.applications.evidence.test_position import NO_EMAIL, WITH_EMAIL, crash, named, program, summary_text
from tests.unit.analysis.applications.world import BAD, GOOD

__all__ = ["program"]

AT_START = "JSONDecodeError: Expecting value: line 1 column 1 (char 0)"
CUT = "JSONDecodeError: Unterminated string starting at: line 1 column 8 (char 7)"
NOT_UTF8 = "UnicodeDecodeError: 'utf-8' codec can't decode byte 0xff in position 0: invalid start byte"
NOT_UTF32 = "UnicodeDecodeError: 'utf-32-be' codec can't decode bytes in position 4-7: code point not in range(0x110000)"
IN_POOL = REFUSED._replace(text='File "/usr/lib/python3.11/concurrent/futures/thread.py", line 58, in run')


def say(program, text, **fields):
    line = OutputLine(program.world.cluster.now_ms + 100, text, **fields)
    program.world.event(OutputPrinted, node_id=-1, run_id=program.run.id, lines=(line,))


@pytest.mark.parametrize(
    ("headline", "statement", "culprit"),
    [
        ("KeyError: 'CHF'", 'RATES[order["currency"]]', order(currency="CHF")),
        ("KeyError: 'CHF'", 'RATES[customer["currency"]]', order(currency="CHF")),
        ("KeyError: 'CHF'", 'RATES[CURRENCY[order["country"]]]', order(currency="CHF")),
        ("KeyError: 'CHF'", 'RATES[order.get("currency", "CHF")]', order(currency="CHF")),
        ("KeyError: 'CHF'", "", order(currency="CHF")),
        ("KeyError: 'SKU-7'", 'STOCK[item["sku"].upper()]', order(items=[{"sku": "SKU-7"}])),
        ("KeyError: 'ORD-12'", "PAID[order.id]", order(id="ORD-12")),
        ('NumberFormatException: For input string: "two"', "parseInt(order.getSeatCount())", order(seat_count="two")),
        ('NumberFormatException: For input string: "two"', "parseInt(record.value())", b"two"),
        ("KeyError: 'currency'", "", order("currency")),
        ("AttributeError: 'Order' object has no attribute 'email'", "", order(channel="email")),
        ("JsonParseException: Unexpected character ('<'): expected 'true' or 'false'", "", b"<a>true</a>"),
    ],
)
def test_what_an_exception_quotes_makes_a_suspect(headline, statement, culprit):
    assert offsets(match(headline, [order(), culprit], statement)) == [1]


@pytest.mark.parametrize(
    ("headline", "culprit", "is_same"),
    [
        (CUT, b'{"id": "cut', True),
        (CUT, b'{"number": "cut', False),
        (AT_START, b"oops", True),
        (NOT_UTF8, b"\xff", True),
        (NOT_UTF8, b"a\xff", False),
        (NOT_UTF32, b'\0\0\0\0\1{"id": 7}', True),
    ],
)
def test_a_record_gives_the_same_parser_error_only_if_the_messages_are_equal(headline, culprit, is_same):
    found = match(headline, [order(), culprit])
    assert offsets(found) == [1]
    assert ("the same" in found.observation.text) is is_same


def test_a_parser_error_proves_nothing(working, program):
    line = LINE._replace(source=("order = json.loads(message.value())",))
    crash(program, [GOOD, b"ping", GOOD], [], PrintedException("JSONDecodeError", AT_START.partition(": ")[2], "python", line))
    (exception,) = working.summary.exceptions
    assert exception.record.offset == 21
    assert not exception.is_record_proven
    assert not any(finding.is_record_proven for finding in working.findings.values())


def test_a_missing_field_makes_a_suspect(working, program, snapshot):
    crash(program, [WITH_EMAIL, GOOD, WITH_EMAIL], [21, 22], NO_EMAIL)
    assert named(working) == {21}
    assert not any(finding.is_record_proven for finding in working.findings.values())
    assert ALREADY_COMMITTED not in "".join(finding.text for finding in working.findings.values())
    assert summary_text(working) == snapshot


@pytest.mark.parametrize(("exception", "is_proven"), [(HELD_CHF, True), (CHF, False)], ids=["seen by the hook", "quoted"])
def test_the_findings_say_whether_their_record_is_proven(working, program, exception, is_proven):
    crash(program, orders("EUR", "CHF", "EUR"), [], exception)
    assert named(working) == {21}
    assert {finding.is_record_proven for finding in working.findings.values()} == {is_proven}


def test_the_only_record_in_a_range_is_not_proven(working, program):
    working.run(5)
    crash(program, [GOOD], [], REFUSED)
    assert "exited with status 1 after it received" in summary_text(working)


@pytest.mark.parametrize("exception", [NO_EMAIL, None])
def test_a_record_that_was_never_reached_is_no_suspect(working, program, exception):
    crash(program, [WITH_EMAIL, WITH_EMAIL, WITH_EMAIL, WITH_EMAIL, BAD], [21, 22], exception)
    assert "offset 24" not in "".join(finding.text for finding in working.findings.values()).lower()


@pytest.mark.parametrize("exception", [IN_POOL, REFUSED._replace(is_caught=True)], ids=["in a pool", "logged in a function"])
def test_commits_do_not_bound_a_worker(working, program, exception):
    crash(program, [GOOD, GOOD], [21, 22], exception)
    assert working.summary.exceptions[0].fetched[0].holds(RecordPosition("orders", 0, 3))
    assert named(working) == set()


@pytest.mark.parametrize(
    ("language", "text", "expected"),
    [
        ("python", 'File "/shop/billing.py", line 3, in <module>', False),
        ("node", "Error: x\n    at work (/shop/a.js:4:1)", True),
        ("node", "Error: x\n    at work (/shop/a.js:4:1)\n    at Runner.run (/shop/node_modules/kafkajs/src/runner.js:1:1)", False),
        ("java", "\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker", True),
        ("java", "\tat org.springframework.kafka.listener.Container.run\n\tat java.base/java.util.concurrent.FutureTask.run", False),
    ],
)
def test_which_traces_are_a_workers(language, text, expected):
    assert is_deferred(PrintedException("Error", "x", language, text=text)) is expected


@pytest.mark.parametrize(("above", "expected"), [("future: <Task finished name='Task-2'>", True), ("ERROR no mail was sent", False)])
def test_a_task_that_nobody_awaits_is_a_worker(above, expected):
    trace = 'Traceback (most recent call last):\n  File "/shop/mail.py", line 8, in notify\n    send(user["email"])\nKeyError: \'email\''
    assert is_deferred(read_text(f"{above}\n{trace}")) is expected


@pytest.mark.parametrize(
    ("fields", "later", "may_be_cause", "has_ended_process"),
    [
        pytest.param({"is_uncaught": True}, "", True, True, id="uncaught"),
        pytest.param({"language": "java"}, "", True, True, id="uncaught in Java"),
        pytest.param({}, "", True, False, id="without the hook"),
        pytest.param({"is_caught": True}, "make: *** [run] Error 1", True, False, id="a tool's line"),
        pytest.param({"is_caught": True}, "decoding with 'utf-32-be' codec failed", True, False, id="a codec's note"),
        pytest.param({}, "out of stock", True, False, id="perhaps caught in the module"),
        pytest.param({"ends_thread": True}, "", True, False, id="in a thread"),
        pytest.param({"is_caught": True}, "", True, False, id="caught last"),
        pytest.param({"is_caught": True}, "INFO [Consumer clientId=a] Closed", True, False, id="a library's line"),
        pytest.param({"is_caught": True}, "out of stock", False, False, id="outlived"),
    ],
)
def test_whether_an_exception_ended_the_process(working, program, fields, later, may_be_cause, has_ended_process):
    working.write(*orders("EUR", "CHF"))
    working.fetch()
    program.print(CHF._replace(**fields))
    say(program, later)
    program.end(1)
    (exception,) = working.summary.exceptions
    assert exception.may_be_cause is may_be_cause
    assert exception.has_ended_process is has_ended_process
    assert ("crashed" in summary_text(working)) is has_ended_process
    assert ("out of stock" in summary_text(working)) is (later == "out of stock")


def test_a_recording_without_contents_leaves_out_the_suspects_field_and_the_last_line(working, program):
    working.write(WITH_EMAIL, GOOD)
    working.fetch()
    program.print(NO_EMAIL._replace(is_caught=True))
    say(program, "out of stock")
    program.end(1)
    frame = RecordedFrame([], {ApplicationKey("billing.py"): working.summary}, 0, 1)
    assert b"out of stock" in encode_frame(frame)
    assert b"out of stock" not in encode_frame(frame_without_contents(frame))
    assert b"email" not in encode_frame(frame_without_contents(frame))


def test_a_last_line_with_a_secret_is_not_quoted(working, program):
    working.receive()
    program.print(REFUSED._replace(is_caught=True))
    say(program, "using made-up", secret_marks=(SecretMark("text", 6, 13),))
    program.end(1)
    assert "made-up" not in summary_text(working)


def test_the_record_of_an_outlived_exception_is_no_suspect(working, program):
    working.write(GOOD, b'{"id": "cut', GOOD)
    working.fetch()
    with pytest.raises(json.JSONDecodeError) as error:
        json.loads('{"id": "cut')
    program.print(PrintedException("JSONDecodeError", str(error.value), "python", LINE, is_caught=True))
    say(program, "out of stock")
    program.end(1)
    assert "offset 21" not in working.findings["quits-after-batch"].text


def test_an_exception_that_is_retried_explains_a_stall(working, program):
    working.run(40, working.receive, lambda: program.print(REFUSED._replace(is_caught=True)), lambda: say(program, "retrying"))
    assert working.summary.exceptions[0].may_be_cause


@pytest.mark.parametrize(("line", "is_shown"), [("lock.acquire()", True), ("consumer.poll(1)", False)])
def test_ctrl_c_locates_a_hang_before_the_first_commit(world, line, is_shown):
    world.join()
    program = Program(world)
    world.run(3, world.receive)
    world.event(StackSampled, node_id=-1, pid=4321, sample=StackSample(LINE, text=line, is_interruption=True))
    program.end(130)
    assert (world.summary.stack is not None) is is_shown


def test_a_failed_test_command_has_not_crashed(working):
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    program = Program(working, command=("go", "test", "./..."))
    working.run(2)
    crash(program, [GOOD, BAD], [], REFUSED)
    assert "crashed" not in summary_text(working)
    assert not any(finding.is_warning for finding in working.findings.values())


@pytest.mark.parametrize(
    "command", ["mvn -q test", "./gradlew :shop:test", "python -m pytest -x", "npm run test:unit", "go test ./...", "node --test a.js"]
)
def test_a_test_command(command):
    assert is_test_command(command.split())


@pytest.mark.parametrize("command", ["mvn test spring-boot:run", "python app.py test", "node app.js test", "go run main.go test"])
def test_a_command_that_starts_a_program(command):
    assert not is_test_command(command.split())


@pytest.mark.parametrize("has_python_hook", [False, True])
def test_the_hook_is_advised_only_if_it_is_off(working, program, has_python_hook):
    program.change(has_python_hook=has_python_hook)
    crash(program, [WITH_EMAIL, GOOD, WITH_EMAIL], [], NO_EMAIL)
    advice = [finding.advice for finding in working.findings.values()]
    assert ("--stacks" in " ".join([summary_text(working), *advice])) is not has_python_hook
