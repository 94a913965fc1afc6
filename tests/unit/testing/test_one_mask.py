"""Tests every text that people share against one table of secrets."""

import json
import logging
from base64 import b64encode
from dataclasses import replace
from unittest.mock import Mock, patch

import pytest
import typer
from typer.testing import CliRunner

from kafkalab.analysis.recording.file import save_recording
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, OffsetRange, PrintedException
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted, Run
from kafkalab.cli.exec import fail
from kafkalab.cli.exercise_output import CheckPrinter
from kafkalab.cli.main import commands
from kafkalab.cli.tools import launch
from kafkalab.cli.tools.frame.command import ToolCommand, report_exception, report_on_output
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cluster.data_dir.output_files import keep_output, output_files
from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.passwords import MASK
from kafkalab.common.processes.log_format import LineFormatter
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.lab.connect.masking import PasswordMasker
from kafkalab.lab.control.guesses import advice_for, advice_for_option, command_line
from kafkalab.lab.control.text import result_text
from kafkalab.learn.exercises import reports as exercise_reports
from kafkalab.learn.exercises.exercise import BUILT_IN
from kafkalab.learn.exercises.results import CaseResult, Cause, CheckResult, Failure
from kafkalab.runner.archive import OutputArchive
from kafkalab.testing.audit import reports as audit_reports
from kafkalab.testing.report import application_lines
from tests.unit.analysis.recording.samples import START_MS, content_of, recording_of

# Every part of every secret has "zq" in it, unless it is in LEAKS.
VARIABLE = "zq-from/the+environment-zq"
SECRETS = {
    "separators": "login with token=zq1,zq2;zq3&zq4",
    "a separator first": "login with api_key=&zq",
    "an equals sign": "password=zq;zq=zq",
    "spaces": "db.password = zq horse zq",
    "spaces in a variable": "DB_PASSWORD=zq zq",
    "brackets": 'password=zq("zq',
    "a quote": "password=zq'zq\"zq",
    "a doubled quote": "password: 'zq''s zq'",
    "braces": "UID=shop;PWD={zq;a=zq}zq;Database=orders",
    "a query": "https://api/orders?access_token=zq,zq;a=zq&page=2",
    "JSON": json.dumps({"message": "login with secret=zq,zq", "level": "info"}),
    "a second setting": f"token=zq,password='{'zq' * 50} zq'",
    "a URL": "amqp://shop:zq@zq:zq@broker/orders",
    "a slash in a URL": "amqp://shop:zq/zq@broker/orders",
    "a user with a domain": "mysql://shop@eu:zq@db/orders",
    "an Azure key": "AccountName=shop;AccountKey=zq+zq/zq==;EndpointSuffix=core.windows.net",
    "a signed URL": "https://files/orders.csv?sv=2025&sig=zq%2Bzq&sp=r",
    "a webhook": "posting to https://hooks.slack.com/services/zq1/zq2/zq3",
    "a user for curl": "curl -u shop:zq:zq https://api",
    "an option": "billing --api-token  -zq,zq",
    "a header": "Authorization: Token zq:zq",
    "a word that looks like a placeholder": "login with password=PASSWORD",
    "a variable": f"rejected {VARIABLE}",
    "Base64": f"rejected {b64encode(f'shop:{VARIABLE}'.encode()).decode()}",
}
ARGUMENTS = [
    ["--ssl-passphrase", "zq horse zq"],
    ["--api-token", "-zq"],
    ["--client-secret=zq, zq"],
    ["--env", "STRIPE_KEY=zq zq"],
    ["--add-config", "a=b,secret.id=zq"],
    ["-p", VARIABLE],
    ["-pzq7zq7zq"],
    ["--user", "shop:zq zq"],
    ["--env", "ALERT_WEBHOOK_URL=https://chat/zq"],
]
LEAKS = ("zq", "=PASSWORD", b64encode(f"shop:{VARIABLE}".encode()).decode()[8:24])


@pytest.fixture(autouse=True)
def variable(monkeypatch):
    monkeypatch.setenv("BILLING_PASSWORD", VARIABLE)


@pytest.fixture
def places(tmp_path, capsys, caplog):
    return Places(tmp_path, capsys, caplog)


def summary_with(text):
    exception = ExceptionSummary(PrintedException("OSError", text, "python", wrapper=text), 1, 0, 0, text, clue=text, may_be_cause=True)
    exception = exception._replace(fetched=(OffsetRange("orders", 0, 0, 1),))
    return ApplicationSummary(name="billing", exceptions=(exception,), lines=(text,))


def check_with(text, command=("billing",)):
    failure = Failure(kind="crashed", problem="It crashed.", cause=Cause("crash", text))
    case = CaseResult(name="crash", title="A crash", state="failed", failure=failure, output=text)
    return CheckResult(exercise=BUILT_IN[0], command=tuple(command), seed=1, cases=(case,), secrets=own_secrets())


class Places:
    """Each method returns what people get to see of a text."""

    def __init__(self, folder, capsys, caplog):
        self._folder = folder
        self._capsys = capsys
        self._caplog = caplog

    def summary(self, text):
        return "\n".join(application_lines([summary_with(text)], []))

    def ctl(self, text):
        return result_text([summary_with(text)])

    def recording(self, text):
        printed = OutputPrinted(at_ms=START_MS, node_id=-1, run_id="run", lines=(OutputLine(START_MS, text),))
        frame = RecordedFrame([printed], {ApplicationKey("billing"): summary_with(text)}, 0, START_MS)
        save_recording(self._folder / "run.kafkalab", recording_of(frame))
        return content_of(self._folder / "run.kafkalab").decode(errors="replace")

    def saved_output(self, text):
        keep_output(self._folder / "output")
        OutputArchive(self._folder / "output", "billing", own_secrets(), lambda: 0).add([OutputLine(START_MS, text)], [])
        return "".join(file.path.read_text(encoding="utf-8") for file in output_files(self._folder / "output"))

    def audit_report(self, text):
        return audit_reports.as_junit(audit_reports.Report(["billing"], error=text, secrets=own_secrets()))

    def exercise_report(self, text):
        return exercise_reports.as_junit(check_with(text))

    def exercise_terminal(self, text, command=("billing",)):
        exercise = type("Exercise", (), {"title": "Billing"})
        CheckPrinter(exercise, command, to_stderr=False).show(check_with(text))
        return self._capsys.readouterr().out

    def log(self, text):
        return LineFormatter().format(logging.makeLogRecord({"msg": text, "exc_text": f"OSError: {text}"}))

    def event_log(self, text):
        with self._caplog.at_level(logging.DEBUG, "kafkalab.engine.events"):
            EventLog(Voice()).write(FailureNoted(at_ms=START_MS, node_id=-1, title="Failed", detail=text))
        return self._caplog.text

    def connect(self, text):
        masker = PasswordMasker()
        masker.settings("Plugin", {"db.password": VARIABLE})
        return masker.text(text)

    def error(self, text):
        with pytest.raises(typer.Exit):
            fail("exec", text, 2)
        return self._capsys.readouterr().err

    def tool_error(self, text):
        return self._failed_tool(ToolError(text, hint=text))

    def tool_error_on_stdout(self, text):
        return self._failed_tool(ToolError(text), report=report_on_output("topic"))

    def tool_error_as_json(self, text):
        return self._failed_tool(ToolError(text, hint=text), "--json")

    def tool_usage_error(self, text):
        return self._failed_tool(UsageError(text))

    def _failed_tool(self, error, *words, report=report_exception):
        tool = ToolCommand(run=Mock(side_effect=error), report=report, needs_arguments=False, shows_progress=False)
        with patch.object(launch, "load", return_value=tool):
            assert launch.run("topics", words) == 1
        return "".join(self._capsys.readouterr())


@pytest.mark.parametrize("place", [name for name in vars(Places) if not name.startswith("_")])
def test_no_part_of_a_secret_is_shared(places, place):
    shown = {name: getattr(places, place)(text) for name, text in SECRETS.items()}
    assert [name for name, text in shown.items() if MASK not in text or any(leak in text for leak in LEAKS)] == []


@pytest.mark.parametrize("words", [*ARGUMENTS, *([text] for text in SECRETS.values())])
def test_no_part_of_a_secret_argument_is_shared(places, words):
    run = Run(id="run", name="billing", origin="run", state="running", started_ms=0)
    shown = [
        advice_for(["test", "billing", *words]),
        advice_for_option(["exec", *words, "--tls", *words], "--tls"),
        command_line(["configs", *words]),
        result_text([replace(run, command=("billing", *words))]),
        audit_reports.as_junit(audit_reports.Report(["billing", *words], secrets=own_secrets())),
        places.exercise_terminal("", ["billing", *words]),
    ]
    assert [text for text in shown if not text or any(leak in text for leak in LEAKS)] == []


@pytest.mark.parametrize(
    "words",
    [["ps", "--", "token=zq"], ["exec", "--brokers", "token=zq"], ["serve", "--config", "ssl.key.password:zq"], ["token=zq"]],
)
def test_a_usage_error_does_not_repeat_a_secret(words):
    result = CliRunner().invoke(commands, words)
    assert result.exit_code == 2
    assert MASK in result.output
    assert "zq" not in result.output


def test_a_hint_cannot_set_the_mask_as_a_password():
    assert MASK not in command_line(["configs", "--add-config", "SCRAM-SHA-512=[password=zq]"])


def test_requested_output_and_records_are_not_masked():
    assert "zq" in result_text([OutputLine(START_MS, SECRETS["separators"])])
    assert "zq" in result_text(SECRETS["separators"])


@pytest.mark.parametrize("words", [["-profile"], ["-p127.0.0.1:9092"], ["-parallel=16"], ["-u", "1000:1000"], ["python", "-u", "a.py"]])
def test_ordinary_short_options_are_not_masked(words):
    assert own_secrets().mask_command(words) == words
    assert own_secrets().mask(" ".join(words)) == " ".join(words)


@pytest.mark.parametrize(
    "advice",
    [
        "--add-config 'SCRAM-SHA-256=[password=…]'.",
        "Write 'SCRAM-SHA-256=[password=…]' or 'SCRAM-SHA-256=[iterations=8192,password=…]'.",
        'required username="NAME" password="…";',
        "--group <group> or --delegation-token <Delegation Token ID>",
    ],
)
def test_the_placeholder_in_advice_is_not_masked(advice):
    assert own_secrets().mask(advice) == advice
