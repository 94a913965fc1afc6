"""Describes a program that does not compile, crashes, or never connects."""

from typing import Final

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.output.final_errors import LINES_MAX, final_error
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.cluster.runs.limits import shortened
from kafkalab.common.texts import joined, one_line, translatable
from kafkalab.learn.exercises.results import Cause, Failure
from kafkalab.learn.grading.observation import Observation
from kafkalab.learn.grading.story import story_of

HEADLINE_LENGTH_MAX: Final = 240
_PYTHON_SYNTAX_ERRORS: Final = ("SyntaxError", "IndentationError", "TabError")
_PYTHON_BUGS: Final = ("TypeError", "AttributeError", "NameError", "UnboundLocalError", "KeyError", "IndexError", "ZeroDivisionError")
_JVM_BUGS: Final = (
    "NullPointerException",
    "ClassCastException",
    "IndexOutOfBoundsException",
    "ArrayIndexOutOfBoundsException",
    "ConcurrentModificationException",
    "ArithmeticException",
)
_BUGS: Final = (*_PYTHON_BUGS, *_JVM_BUGS, "ReferenceError")
"""The errors that a runtime raises for a slip in the code. Any other may be a program's way to give up on purpose."""


def last_exception(output: str) -> PrintedException | None:
    found = _exceptions(output)
    return found[-1] if found else None


def accidental_exit(seen: Observation) -> str:
    """Tell of a bug that was printed by a program that exited with an error. Such an exit can pass for a correct reaction to a fault."""
    statuses = [end.status for end in seen.history.exits if end.status]
    bugs = [error for error in _exceptions(seen.output) if _is_bug(error) and not error.is_caught]
    if not statuses or not bugs:
        return ""
    bug = bugs[-1]
    if bug.location is None:
        text = translatable("Your program printed {error}, and exited with status {status}.")
        return text.format(error=bug.short_type, status=statuses[-1])
    text = translatable("Your program printed {error} at {location}, and exited with status {status}.")
    return text.format(error=bug.short_type, location=one_line(shortened(str(bug.location), HEADLINE_LENGTH_MAX)), status=statuses[-1])


def describe(error: PrintedException) -> str:
    headline = one_line(shortened(error.headline if error.language else error.message, HEADLINE_LENGTH_MAX))
    return headline if error.location is None else f"{one_line(str(error.location))}: {headline}"


def crash(seen: Observation) -> Failure:
    """Describe a program that has exited with an error."""
    error = last_exception(seen.output)
    if error is None and (found := final_error(_lines(seen.output)[-LINES_MAX:])) is not None:
        error = found.exception
    if error is None:
        problem = translatable("Your program exited with status {status}.").format(status=seen.status)
        return Failure(kind="exited", problem=problem, cause=_why_crashed(seen, None))
    is_syntax_error = error.language == "python" and error.type in _PYTHON_SYNTAX_ERRORS
    if error.location is not None and (error.language is None or is_syntax_error) and not seen.requests.has_connected:
        problem = translatable("Your program does not compile.")
        return Failure(kind="compile-error", problem=problem, cause=Cause("compile-error", describe(error)), location=error.location)
    problem = translatable("Your program crashed: {error}").format(error=describe(error))
    return Failure(kind="exception", problem=problem, cause=_why_crashed(seen, error), location=error.location)


def not_connected(seen: Observation) -> Failure:
    if seen.status is None:
        problem = translatable("Your program never connected to Kafka.")
        text = translatable(
            "It was still running at the time limit, and the cluster had received no request from it. The cluster's address is in "
            "KAFKA_BOOTSTRAP_SERVERS, and differs for each case."
        )
        return Failure(kind="not-connected", problem=problem, cause=Cause("no-connection", text))
    problem = translatable("Your program exited before it connected to Kafka.")
    if seen.spec.is_service:
        return Failure(kind="not-connected", problem=problem, cause=must_keep_running(seen))
    text = translatable(
        "Send the records to the address in KAFKA_BOOTSTRAP_SERVERS, and wait until they are confirmed before exiting, because "
        "sending only queues a record."
    )
    return Failure(kind="not-connected", problem=problem, cause=Cause("no-flush", text))


def must_keep_running(seen: Observation) -> Cause:
    text = translatable("More records can arrive at any time. Subscribe to {topic}, and keep polling until the check stops your program.")
    return Cause("exited-early", text.format(topic=seen.spec.input.topic))


def _why_crashed(seen: Observation, error: PrintedException | None) -> Cause:
    if error is not None and error.type == "ModuleNotFoundError" and seen.has_own_python:
        text = translatable(
            "The command “python” is KafkaLab's own, which has confluent-kafka. For other packages, create a .venv in the folder."
        )
        return Cause("missing-module", text)
    if error is not None and "code=_NO_OFFSET" in error.message:
        text = translatable(
            "There was nothing new to commit. A commit covers the whole poll, so commit once, after its last record, and not after an "
            "empty poll."
        )
        return Cause("nothing-to-commit", text)
    for record in seen.missing:
        if record.is_malformed and record.number in seen.fetched and not seen.history.writes_of(record):
            text = translatable(
                "It had fetched {label}, which is malformed and probably caused this. Catch the parser's error, send the record to "
                "{topic}, and continue."
            )
            return Cause("malformed-record", text.format(label=record.label, topic=seen.spec.output.dead_letter_topic))
    if seen.fault:
        stories = [story_of(seen, record) for record in seen.missing if seen.history.writes_of(record)]
        return Cause("no-recovery", joined((translatable("It did not recover from the fault."), *stories[:1]), " "))
    return Cause("program-error", translatable("See what your program printed for the details."))


def _is_bug(error: PrintedException) -> bool:
    return error.short_type in _BUGS or (error.type == "panic" and error.message.startswith("runtime error"))


def _exceptions(output: str) -> list[PrintedException]:
    reader = ExceptionReader()
    found = [each for line in _lines(output) for each in reader.feed(line)] + reader.flush()
    return [each.exception for each in found]


def _lines(output: str) -> list[OutputLine]:
    return [OutputLine(0.0, text, "stderr") for text in output.splitlines()]
