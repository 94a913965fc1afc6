"""Tests that a runtime's own warnings do not count as what a program printed after its error."""

import pytest

from kafkalab.analysis.output.final_errors import final_error
from kafkalab.analysis.output.later_lines import last_line_after
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine

WARNINGS = {
    "unsafe": (
        "WARNING: A terminally deprecated method in sun.misc.Unsafe has been called",
        "WARNING: sun.misc.Unsafe::arrayBaseOffset has been called by com.google.protobuf.UnsafeUtil$MemoryAccessor (file:/app/a.jar)",
        "WARNING: Please consider reporting this to the maintainers of class com.google.protobuf.UnsafeUtil$MemoryAccessor",
        "WARNING: sun.misc.Unsafe::arrayBaseOffset will be removed in a future release",
    ),
    "native": (
        "WARNING: A restricted method in java.lang.System has been called",
        "WARNING: java.lang.System::load has been called by org.xerial.snappy.SnappyLoader in an unnamed module (file:/app/a.jar)",
        "WARNING: Use --enable-native-access=ALL-UNNAMED to avoid a warning for callers in this module",
        "WARNING: Restricted methods will be blocked in a future release unless native access is enabled",
    ),
    "python": ("<sys>:0: RuntimeWarning: remaining subinterpreters; close them with Interpreter.close()",) * 4,
}
ERROR = "ERROR the rates could not be loaded"
EXCEPTION = PrintedException("IllegalStateException", "the rates could not be loaded", "java", text=ERROR)
each_kind = pytest.mark.parametrize("warnings", WARNINGS.values(), ids=WARNINGS)


def printed(*texts):
    return [OutputLine(1_000.0 * number, text)._replace(stream="stderr") for number, text in enumerate(texts)]


@each_kind
def test_a_warning_does_not_show_that_an_exception_was_outlived(warnings):
    assert last_line_after(EXCEPTION, 0, printed(ERROR, *warnings)) is None


@each_kind
def test_the_programs_own_warning_does(warnings):
    own = "WARNING: using yesterday's rates"
    assert last_line_after(EXCEPTION, 0, printed(ERROR, own, *warnings)).text == own


@each_kind
def test_the_last_error_is_found_before_warnings(warnings):
    assert final_error(printed(ERROR, *warnings)).exception.message == "the rates could not be loaded"
