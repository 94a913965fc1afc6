"""Stack traces in the formats of the supported runtimes and loggers, each with what should be found in it."""

import json
from typing import Final, NamedTuple

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine


class Sample(NamedTuple):
    text: str
    language: str
    type: str
    message: str
    place: str
    """The file, line and function."""
    names_record: bool = False
    """Whether it names offset 40 of orders-0."""


def exceptions_in(text: str) -> list[PrintedException]:
    reader = ExceptionReader()
    found = [each for line in text.split("\n") for each in reader.feed(OutputLine(0, line))]
    return [each.exception for each in found + reader.flush()]


def _python(function: str, line: int, statement: str, last: str, path: str = "/app/billing.py") -> str:
    return f'Traceback (most recent call last):\n  File "{path}", line {line}, in {function}\n    {statement}\n{last}'


_LIBRARY: Final = "/app/.venv/lib/python3.12/site-packages/client/api.py"
_DIRECT: Final = "\n\nThe above exception was the direct cause of the following exception:\n\n"
_DURING: Final = "\n\nDuring handling of the above exception, another exception occurred:\n\n"
PYTHON: Final = _python("charge", 16, "rate = RATES[currency]\n           ~~~~~^^^^^^^^^^", "KeyError: 'CHF'")
JAVA: Final = """\
java.lang.NumberFormatException: bad amount
\tat java.base/java.lang.Integer.parseInt(Integer.java:668)
\tat com.shop.Billing.charge(Billing.java:16)"""
NODE: Final = """\
TypeError: no amount
    at JSON.parse (<anonymous>)
    at async charge (file:///app/billing.mjs:16:9)
    at async Runner.processEachMessage (/app/node_modules/kafkajs/src/consumer/runner.js:231:9)"""
GO_FRAMES: Final = "main.(*Billing).charge(0x0, {0x1, 0x2})\n\t/app/billing.go:16 +0x1d\nmain.main()\n\t/app/main.go:9 +0x2b"
GO: Final = f"panic: no amount\n\ngoroutine 1 [running]:\n{GO_FRAMES}"
_GO_RECOVERED: Final = f"""\
goroutine 7 [running]:
runtime/debug.Stack()
\t/usr/local/go/src/runtime/debug/stack.go:26 +0x5e
main.handle.func1()
\t/app/main.go:30 +0x25
panic({{0x4a, 0xc0}})
\t/usr/local/go/src/runtime/panic.go:792 +0x132
{GO_FRAMES}"""
_DOTNET_FRAMES: Final = """\
   at System.Number.ThrowFormatException[TChar](ReadOnlySpan`1 value)
   at Shop.Billing.Charge(Order order) in C:\\My Shop\\Billing.cs:line 16"""
DOTNET: Final = f"System.FormatException: bad amount\n{_DOTNET_FRAMES}"
_WRAPPER_FRAME: Final = "\tat org.springframework.kafka.listener.Container.run(Container.java:99) ~[spring-kafka-4.0.0.jar:4.0.0]"
_POSITION: Final = {"topic": "orders", "partition": 0, "offset": "40"}

_IN_PYTHON: Final = Sample(PYTHON, "python", "KeyError", "'CHF'", "billing.py:16 charge")
_IN_JAVA: Final = Sample(JAVA, "java", "java.lang.NumberFormatException", "bad amount", "Billing.java:16 Billing.charge")
_IN_NODE: Final = Sample(NODE, "node", "TypeError", "no amount", "billing.mjs:16 charge")
_IN_GO: Final = Sample(GO, "go", "panic", "no amount", "billing.go:16 main.(*Billing).charge")
_IN_DOTNET: Final = Sample(DOTNET, "dotnet", "System.FormatException", "bad amount", "Billing.cs:16 Billing.Charge")
_LAZY_MESSAGE: Final = "lazy import of 'rules' raised an exception during resolution"
_LAZY_NOTE: Final = _python("<module>", 3, "lazy import rules", f"ImportError: {_LAZY_MESSAGE}")
_NO_MODULE: Final = Sample(
    _python("charge", 16, "rules.apply()", "ModuleNotFoundError: No module named 'rules'"),
    "python",
    "ModuleNotFoundError",
    "No module named 'rules'",
    "billing.py:16 charge",
)

SAMPLES: Final = {
    "python": _IN_PYTHON,
    "python-logged": _IN_PYTHON._replace(text=f"ERROR:root:Failed on orders [0] at offset 40\n{PYTHON}", names_record=True),
    "python-heading-in-log-line": _IN_PYTHON._replace(text=f"ERROR:root:orders[0]@40: {PYTHON}", names_record=True),
    "python-task": _IN_PYTHON._replace(text=f"Task exception was never retrieved\nfuture: <Task finished name='Task-2'>\n{PYTHON}"),
    "python-cause": _IN_PYTHON._replace(text=PYTHON + _DIRECT + _python("main", 30, "raise Rejected from error", "Rejected: a\nb")),
    "python-rethrown": _IN_PYTHON._replace(text=PYTHON + _DURING + _python("charge", 18, "raise Rejected", "Rejected")),
    "python-expected-miss": _IN_PYTHON._replace(text=_python("charge", 14, "cache[key]", "LookupError: 7") + _DURING + PYTHON),
    "python-hidden-by-library": _IN_PYTHON._replace(
        text=_python("get", 1, "next(it)", "StopIteration", _LIBRARY) + _DURING + _python("get", 3, "raise Gone", "client.Gone", _LIBRARY),
        type="client.Gone",
        message="",
        place="",
    ),
    "python-root-in-library": _IN_PYTHON._replace(
        text=_python("get", 1, "send()", "socket.gaierror: no host", _LIBRARY) + _DIRECT + PYTHON, type="socket.gaierror", message="no host"
    ),
    "python-timeout": _IN_PYTHON._replace(
        text=_python("charge", 16, "await post()", "asyncio.exceptions.CancelledError")
        + _DIRECT
        + _python("main", 3, "f()", "TimeoutError"),
        type="TimeoutError",
        message="",
    ),
    "python-group": _IN_PYTHON._replace(
        text="""\
  + Exception Group Traceback (most recent call last):
  |   File "/app/billing.py", line 30, in main
  |     async with asyncio.TaskGroup() as group:
  | ExceptionGroup: unhandled errors in a TaskGroup (2 sub-exceptions)
  +-+---------------- 1 ----------------
    | Traceback (most recent call last):
    |   File "/app/billing.py", line 16, in charge
    |     RATES[currency]
    | KeyError: 'CHF'
    +---------------- 2 ----------------
    | Traceback (most recent call last):
    |   File "/app/billing.py", line 20, in ship
    | ValueError: closed
    +------------------------------------"""
    ),
    "python-pydantic": _IN_PYTHON._replace(
        text=_python("charge", 16, "Order(**value)", "pydantic.ValidationError: 1 validation error for Order\namount\n  Field required"),
        type="pydantic.ValidationError",
        message="1 validation error for Order\namount\n  Field required",
    ),
    "python-syntax": Sample(
        '  File "/app/billing.py", line 3\n    def f(:\n          ^\nSyntaxError: invalid syntax',
        "python",
        "SyntaxError",
        "invalid syntax",
        "billing.py:3",
    ),
    "python-loguru": _IN_PYTHON._replace(
        text="""\
2026-03-01 10:00:00.000 | ERROR    | __main__:charge:17 - Failed on orders-0@40
Traceback (most recent call last):

  File "/app/billing.py", line 30, in <module>
    charge()
    └ <function charge at 0x7f>

> File "/app/billing.py", line 16, in charge
    RATES[currency]
    └ {}

KeyError: 'CHF'""",
        names_record=True,
    ),
    "python-rich": _IN_PYTHON._replace(
        text="╭─ Traceback (most recent call last) ─╮\n│ /app/billing.py:16 in charge   │\n│ ❱ 16 │ RATES[c] │\n╰────╯\nKeyError: 'CHF'"
    ),
    "python-json": _IN_PYTHON._replace(text=json.dumps({"message": "Failed", "exc_info": PYTHON, **_POSITION}), names_record=True),
    "python-logfmt": _IN_PYTHON._replace(text=f"level=error event=failed exception={json.dumps(PYTHON)}"),
    "python-structlog": _IN_PYTHON._replace(
        text=json.dumps(
            {
                "level": "error",
                "event": "failed",
                "exception": [
                    {"exc_type": "KeyError", "exc_value": "'CHF'", "frames": [{"filename": "billing.py", "lineno": 16, "name": "charge"}]}
                ],
            }
        )
    ),
    "python-lazy-import": _NO_MODULE._replace(text=f"{_LAZY_NOTE}{_DIRECT}{_NO_MODULE.text}"),
    "python-lazy-import-used-by-library": _NO_MODULE._replace(
        text=_LAZY_NOTE + _DIRECT + _python("load", 9, "getattr(module, name)", f"ModuleNotFoundError: {_NO_MODULE.message}", _LIBRARY),
        place="billing.py:3 <module>",
    ),
    "python-lazy-import-structlog": _NO_MODULE._replace(
        text=json.dumps(
            {
                "level": "error",
                "event": "failed",
                "exception": [
                    {
                        "exc_type": "ModuleNotFoundError",
                        "exc_value": _NO_MODULE.message,
                        "frames": [{"filename": "billing.py", "lineno": 16, "name": "charge"}],
                    },
                    {
                        "exc_type": "ImportError",
                        "exc_value": _LAZY_MESSAGE,
                        "is_cause": True,
                        "frames": [{"filename": "billing.py", "lineno": 3, "name": "<module>"}],
                    },
                ],
            }
        )
    ),
    "python-other-interpreter": _IN_PYTHON._replace(
        text=_python("main", 30, "other.call(charge)", "concurrent.interpreters.ExecutionFailed: KeyError: 'CHF'")
        + f"\n\nUncaught in the interpreter:\n\n{PYTHON}"
    ),
    "java": _IN_JAVA,
    "java-uncaught": _IN_JAVA._replace(text=f'Exception in thread "main" {JAVA}'),
    "java-spring": _IN_JAVA._replace(
        text=f"""\
2026-03-01T10:00:00.000Z ERROR 7 --- [ntainer#0-0-C-1] o.s.k.l.DefaultErrorHandler : Backoff FixedBackOff{{}} exhausted for orders-0@40

org.springframework.kafka.listener.ListenerExecutionFailedException: Listener method threw exception
Endpoint handler details:
{_WRAPPER_FRAME}
\tSuppressed: org.springframework.kafka.listener.ListenerExecutionFailedException: Restored Stack Trace
\t\tat com.shop.Closer.close(Closer.java:5)
Caused by: {JAVA}
\tSuppressed: java.io.IOException: closing
\t\tat com.shop.Closer.close(Closer.java:5)
\tCaused by: java.io.IOException: closed
\t\t... 12 common frames omitted""",
        names_record=True,
    ),
    "java-root-in-library": _IN_JAVA._replace(
        text=f"{JAVA}\nCaused by: com.fasterxml.Bad: token\n at [Source: x]\n\tat com.fasterxml.Parser.next(Parser.java:1)\n\t... 12 more",
        type="com.fasterxml.Bad",
        message="token\n at [Source: x]",
    ),
    "java-streams": _IN_JAVA._replace(
        text="org.apache.kafka.streams.errors.StreamsException: Exception caught in process. taskId=0_0, topic=orders, partition=0, "
        f"offset=40, stacktrace={JAVA}\n\n{_WRAPPER_FRAME}\nCaused by: {JAVA}",
        names_record=True,
    ),
    "java-deserialization": _IN_JAVA._replace(
        text="org.apache.kafka.common.errors.RecordDeserializationException: Error deserializing VALUE for partition orders-0 at offset 40."
        f" If needed, please seek past the record to continue consumption.\n{_WRAPPER_FRAME}\nCaused by: {JAVA}",
        names_record=True,
    ),
    "java-in-log-line": _IN_JAVA._replace(text=f"2026-03-01 10:00:00,000 ERROR [io.smallrye] (worker-1) SRMSG00200: Failed: {JAVA}"),
    "java-logstash": _IN_JAVA._replace(text=json.dumps({"message": "Failed on orders-0@40", "stack_trace": JAVA}), names_record=True),
    "java-fields-only": _IN_JAVA._replace(
        text=json.dumps({"log.level": "ERROR", "error.type": "java.lang.NumberFormatException", "error.message": "bad amount"}), place=""
    ),
    "node": _IN_NODE,
    "node-uncaught": _IN_NODE._replace(text=f"file:///app/billing.mjs:16\n  order.amount.x;\n        ^\n\n{NODE}\n\nNode.js v22.1.0"),
    "node-labeled": _IN_NODE._replace(text=f"Error: {NODE}"),
    "node-cause": _IN_NODE._replace(
        text="""\
Failed on orders-0@40: Rejected: declined
    at handle (/app/main.js:3:1) {
  details: {
    code: 7
  },
  [cause]: TypeError: no amount
      at charge (/app/billing.mjs:16:9)
}""",
        names_record=True,
    ),
    "node-syntax": Sample(
        "/app/billing.js:3\nlet a = ;\n        ^\n\nSyntaxError: Unexpected token\n    at wrapSafe (node:internal/modules/cjs/loader:14:1)",
        "node",
        "SyntaxError",
        "Unexpected token",
        "billing.js:3",
    ),
    "node-kafkajs": _IN_NODE._replace(
        text=json.dumps({"level": "ERROR", "message": "[Runner] Error when calling eachMessage", **_POSITION, "stack": NODE}),
        names_record=True,
    ),
    "node-kafkajs-batch": _IN_NODE._replace(
        text=json.dumps({"level": "ERROR", "message": "[Runner] Error when calling eachBatch", **_POSITION, "stack": NODE})
    ),
    "node-kafkajs-crash": _IN_NODE._replace(text=json.dumps({"level": "ERROR", "stack": f"KafkaJSNonRetriableError\n  Caused by: {NODE}"})),
    "node-pino": _IN_NODE._replace(text=json.dumps({"level": 50, "err": {"stack": f"Error: x\n    at f (/a.js:1:1)\ncaused by: {NODE}"}})),
    "node-winston": _IN_NODE._replace(text=f"error: failed {json.dumps({'stack': NODE.splitlines()})}"),
    "node-nest": _IN_NODE._replace(text=f"[Nest] 7  - 03/01/2026, 10:00:00 AM   ERROR [RpcExceptionsHandler] no amount\n{NODE}"),
    "go": _IN_GO,
    "go-fatal": _IN_GO._replace(
        text=f"fatal error: deadlock\n\ngoroutine 1 [select]:\n{GO_FRAMES}\n\ngoroutine 2 [select]:\n{GO_FRAMES}",
        type="fatal error",
        message="deadlock",
    ),
    "go-recovered": _IN_GO._replace(text=f"2026/03/01 10:00:00 no amount\n{_GO_RECOVERED}"),
    "go-slog": _IN_GO._replace(text=f'2026/03/01 10:00:00 ERROR failed err="no amount" stack={json.dumps(_GO_RECOVERED)}'),
    "go-zap": _IN_GO._replace(
        text=json.dumps(
            {"level": "error", "error": "no amount", **_POSITION, "stacktrace": "main.(*Billing).charge\n\t/app/billing.go:16"}
        ),
        type="error",
        names_record=True,
    ),
    "go-zap-console": _IN_GO._replace(
        text='2026-03-01T10:00:00Z\tERROR\tapp/billing.go:16\tfailed\t{"error": "no amount"}\nmain.(*Billing).charge\n\t/app/billing.go:16',
        type="error",
    ),
    "dotnet": _IN_DOTNET,
    "dotnet-inner": _IN_DOTNET._replace(
        text=f"Unhandled exception. Confluent.Kafka.ConsumeException: Local: Value deserialization error\n ---> {DOTNET}\n"
        "   --- End of inner exception stack trace ---\n   at Program.<Main>$(String[] args) in /src/Program.cs:line 3"
    ),
    "dotnet-framework": _IN_DOTNET._replace(text=f"System.Exception: failed ---> {DOTNET}"),
    "dotnet-console": _IN_DOTNET._replace(
        text="fail: Shop.Worker[0]\n      Gave up on orders [[0]] @40\n      " + DOTNET.replace("\n", "\n      "), names_record=True
    ),
    "dotnet-serilog": _IN_DOTNET._replace(text=f"[10:00:00 ERR] Gave up on orders [[0]] @40\n{DOTNET}", names_record=True),
    "dotnet-ecs": _IN_DOTNET._replace(
        text=json.dumps({"error": {"type": "System.FormatException", "message": "bad amount", "stack_trace": _DOTNET_FRAMES}})
    ),
}
