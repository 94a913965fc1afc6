"""Tests for finding the error of a program that fails without a stack trace."""

import pytest

from kafkalab.analysis.output.final_errors import final_error
from kafkalab.analysis.telemetry.runs import OutputLine

MAVEN = """[INFO] Compiling 8 source files
[WARNING] /shop/Old.java:[3,1] uses a deprecated API
[ERROR] COMPILATION ERROR :
[ERROR] /my shop/src/Billing.java:[14,34] cannot find symbol
[INFO] BUILD FAILURE
[ERROR] Re-run Maven using the -X switch to enable full debug logging."""


def error_in(text, stream="stderr"):
    found = final_error([OutputLine(1.0, line, stream) for line in text.split("\n")])
    return None if found is None else found.exception


@pytest.mark.parametrize(
    ("text", "path", "message"),
    [
        (MAVEN, "/my shop/src/Billing.java", "cannot find symbol"),
        ("Billing.java:14: error: ';' expected\n1 error\nerror: compilation failed", "Billing.java", "';' expected"),
        ("# shop\n./main.go:14:2: undefined: charge", "./main.go", "undefined: charge"),
        ("e: file:///shop/Billing.kt:14:5 Unresolved reference 'x'", "/shop/Billing.kt", "Unresolved reference 'x'"),
        ("src/app.ts(14,7): error TS2304: Cannot find name 'x'.", "src/app.ts", "TS2304: Cannot find name 'x'."),
        ("C:\\shop\\Billing.cs(14,9): error CS1002: ; expected", "C:\\shop\\Billing.cs", "CS1002: ; expected"),
    ],
)
def test_a_compiler_error_has_its_line(text, path, message):
    error = error_in(text)
    assert (error.location.path, error.location.line) == (path, 14)
    assert error.message == message


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("processed 8\n2026/05/01 12:00:00 invalid character '<'\nexit status 1", "invalid character '<'"),
        ("could not charge 'ORD-1'\ncould not charge 'ORD-2'", "could not charge 'ORD-2'"),
        ("[INFO] Scanning\n[ERROR] No plugin found\n[ERROR] Re-run Maven", "No plugin found"),
    ],
)
def test_a_last_error_line_is_found(text, message):
    error = error_in(text)
    assert error.message == message
    assert error.location is None


@pytest.mark.parametrize(
    "text",
    [
        "",
        "processed 'ORD-39'",
        "2026/05/01 12:00:00 main.go:14: started",
        "could not charge 'ORD-1'\nok 2\nok 3\nok 4",
    ],
)
def test_ordinary_output_is_no_error(text):
    assert error_in(text) is None


@pytest.mark.parametrize("introduction", ["", "An exception occurred while executing the Java class. "])
def test_a_failed_maven_goal_is_reduced_to_its_cause(introduction):
    goal = "org.codehaus.mojo:exec-maven-plugin:3.6.4:java (default-cli)"
    error = error_in(f"[ERROR] Failed to execute goal {goal} on project shop: {introduction}/ by zero -> [Help 1]")
    assert error.message == "/ by zero"


def test_a_notice_on_the_other_stream_is_not_part_of_the_error():
    error = OutputLine(0.0, "Billing.java:28: error: ';' expected", "stderr")
    notice = OutputLine(0.0, "Deprecated Gradle features were used in this build.", "stdout")
    assert final_error([error, notice]).exception.text == error.text
