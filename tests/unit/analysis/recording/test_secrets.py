"""A recording masks secrets, and can leave out what programs print."""

import pytest

from kafkalab.analysis.recording.file import open_recording, save_recording
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry.evidence import CodeLocation, SecretMark, StackSample, StackSampled
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted
from kafkalab.analysis.telemetry.secret_marks import marked
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.passwords import MASK
from kafkalab.common.texts import translatable
from kafkalab.runner.compose.secrets import add_service_secrets
from tests.unit.analysis.recording.samples import START_MS, content_of, recording_of

SECRETS = KnownSecrets(["made-up"])


@pytest.fixture
def path(tmp_path):
    return tmp_path / "run.kafkalab"


def saved(path, *events, **options):
    save_recording(path, recording_of(RecordedFrame(events, {}, 0, START_MS)), **options)
    return list(open_recording(path).events())


def printed(text, secrets=SECRETS):
    return OutputPrinted(at_ms=START_MS, node_id=-1, run_id="made-up", lines=(marked(OutputLine(START_MS, text), secrets),))


def failure(error):
    return FailureNoted(at_ms=START_MS, node_id=-1, title=translatable("Your program crashed: {error}").format(error=error), detail="")


def test_a_marked_value_is_masked_in_text_but_not_in_ids(path):
    (event,) = saved(path, printed("made-up and made-up"))
    assert event.lines == (OutputLine(START_MS, f"{MASK} and {MASK}"),)
    assert event.run_id == "made-up"


def test_a_sentence_that_quotes_a_marked_value_stays_translatable(path):
    _, event = saved(path, printed("made-up"), failure("made-up"))
    assert event.title.values == {"error": MASK}


def test_the_source_of_a_stack_sample_is_masked(path):
    sample = StackSample(CodeLocation("main.py", 1, source=("token = 'other'", "login('made-up')")))
    (event,) = saved(path, StackSampled(at_ms=START_MS, node_id=-1, pid=1, sample=marked(sample, SECRETS)))
    assert event.sample.location.source == (f"token = '{MASK}'", f"login('{MASK}')")


def test_marks_outside_the_text_are_ignored(path):
    line = OutputLine(START_MS, "ordinary", secret_marks=(SecretMark("text", 50, 2**40), SecretMark("source", 0, 8)))
    (event,) = saved(path, OutputPrinted(at_ms=START_MS, node_id=-1, run_id="r", lines=(line,)))
    assert event.lines[0].text == "ordinary"


def test_the_variables_of_a_compose_service_are_masked(path):
    secrets = KnownSecrets()
    add_service_secrets({"environment": {"DB_PASSWORD": "made$$up", "API_TOKEN": None}, "command": None}, secrets)
    (event,) = saved(path, printed("made$up", secrets))
    assert event.lines[0].text == MASK


@pytest.mark.parametrize("option", ["output", "contents"])
def test_output_can_be_left_out(path, option):
    saved(path, printed("unrecognized"), failure("unrecognized"), **{option: False})
    assert b"unrecognized" not in content_of(path)


def test_a_copy_of_a_recording_without_output_says_so(path):
    saved(path, printed("hello"), output=False)
    save_recording(path, open_recording(path))
    assert not open_recording(path).about.has_output
