"""Telemetry of a program named ``flights``, which fails on a record that lacks a field."""

from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary
from kafkalab.analysis.telemetry.evidence import CodeLocation, ExceptionPrinted, PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted, Run, RunKey, Stream

RUN_ID = "run-1"
PID = 70
TRACEBACK = (
    "Traceback (most recent call last):",
    '  File "/project/main.py", line 42, in reserve',
    '    flight.free -= command["seats"]',
    "KeyError: 'seats'",
)
LOCATION = CodeLocation(
    path="/project/main.py",
    line=42,
    function="reserve",
    source_path="/project/main.py",
    source_start=41,
    source=("def reserve(command):", '    flight.free -= command["seats"]', '    reply(command, "reserved")'),
)
KEY_ERROR = PrintedException("KeyError", "'seats'", "python", LOCATION, "\n".join(TRACEBACK))


def run(**fields) -> dict:
    """Return the gauge of a running command."""
    usual = {"id": RUN_ID, "name": "flights", "origin": "run", "state": "running", "started_ms": 500.0, "pid": PID, "pids": (PID,)}
    value = Run(**usual | {"command": ("python", "main.py")} | fields)
    return {RunKey(value.id): value}


def summary(**fields) -> ApplicationSummary:
    usual = {"name": "flights", "status": "ok", "instances": (InstanceSummary(str(PID), run_id=RUN_ID),), "run_ids": (RUN_ID,)}
    return ApplicationSummary(**usual | fields)


def printed(at_ms: float, *texts: str, run_id: str = RUN_ID, stream: Stream = "stdout") -> OutputPrinted:
    return OutputPrinted(at_ms=at_ms, node_id=-1, run_id=run_id, lines=tuple(OutputLine(at_ms, text, stream) for text in texts))


def exception_printed(at_ms: float, exception: PrintedException = KEY_ERROR) -> ExceptionPrinted:
    return ExceptionPrinted(at_ms=at_ms, node_id=-1, run_id=RUN_ID, exception=exception)
