"""Reads the output of ``jcmd PID Thread.print``, and the virtual threads in the file of ``Thread.dump_to_file``."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from kafkalab.analysis.output.frames import Frame, is_own_line, java_frame, own_location
from kafkalab.analysis.stacks.threads import Activity, Role, ThreadSample, stack_text
from kafkalab.analysis.telemetry.evidence import CodeLocation

_HEADING: Final = re.compile(r'"(?P<name>.*)" #(?P<number>\d+) ')
_VIRTUAL_HEADING: Final = re.compile(r'#(?P<number>\d+) "(?P<name>.*)" virtual\b')
_VERSION: Final = re.compile(r"^Full thread dump .* \((\d+)[.+-]\S* ", re.MULTILINE)
_VIRTUAL_THREADS_SINCE: Final = 21
_CPU_TIME: Final = re.compile(r" cpu=(\S+)")
_POLL: Final = re.compile(r"org\.apache\.kafka\.clients\.consumer\.Kafka(Share)?Consumer\.poll")
_CALLING_PACKAGES: Final = (
    "org.apache.kafka.",
    "org.springframework.kafka.",
    "io.smallrye.reactive.messaging.",
    "io.micronaut.configuration.kafka.",
    "io.vertx.kafka.",
    "reactor.kafka.",
    "io.confluent.parallelconsumer.",
)
"""The clients and frameworks that call an application's handlers."""
_POLL_IN_SOURCE: Final = re.compile(r"[cC]onsumer\w*\.poll\(|\.poll\(Duration")
_RECORD_IN_SOURCE: Final = re.compile(r"ConsumerRecord|\.value\(\)")
_CONSUMER_NAME: Final = re.compile(r"consumer|kafka", re.IGNORECASE)
_ACTIVITIES: Final = (
    (Activity.SLEEPING, re.compile(r"(Thread|TimeUnit)\.sleep\w*")),
    (Activity.IDLE, re.compile(r"\w*(Queue|Deque)\.(take|poll)\w*|ServerSocket\w*\.accept|Scanner\.\w+|Quarkus\.\w+|Selector\w*\.select")),
    (Activity.IDLE, re.compile(r"SpringApplication\w*\.run|\w*Server\.(join|await\w*)")),
    (Activity.PARKED, re.compile(r"Thread\.join|CountDownLatch\.await|Object\.wait\w*|\w+\.awaitTermination|LockSupport\.park\w*")),
)
_STANDARD_INPUT: Final = "java.io.FileInputStream.read"
_IMPLEMENTATION_SUFFIX: Final = re.compile(r"(?<=\w)(Impl|Facade)$")


def read_thread_dump(dump: str, add_source: Callable[[CodeLocation], CodeLocation]) -> list[ThreadSample]:
    """Return the Java threads in a dump. ``add_source`` supplies the lines around a location, which may show that it is a consumer's."""
    return [_thread(heading, lines, add_source) for heading, lines in _blocks(dump, _HEADING)]


def may_have_virtual_threads(dump: str) -> bool:
    """Whether the JVM is new enough to have threads that ``Thread.print`` leaves out."""
    version = _VERSION.search(dump)
    # Java 8 gives HotSpot's own version instead, such as 25.412-b08.
    return version is not None and int(version[1]) >= _VIRTUAL_THREADS_SINCE and "-b" not in version[0]


def read_virtual_threads(dump: str, add_source: Callable[[CodeLocation], CodeLocation]) -> list[ThreadSample]:
    threads = []
    for heading, lines in _blocks(dump, _VIRTUAL_HEADING):
        # Java 21 prints its frames without "at".
        frames = [f"\tat {line.strip().removeprefix('at ')}" for line in lines[1:] if line.endswith(")")]
        threads.append(_thread(heading, [lines[0], *frames], add_source))
    return threads


def _blocks(dump: str, heading_pattern: re.Pattern[str]) -> Iterator[tuple[re.Match[str], list[str]]]:
    for block in dump.replace("\r\n", "\n").split("\n\n"):
        lines = block.strip().split("\n")
        if heading := heading_pattern.match(lines[0]):
            yield heading, lines


def _thread(heading: re.Match[str], lines: list[str], add_source: Callable[[CodeLocation], CodeLocation]) -> ThreadSample:
    frames = [frame for frame in map(java_frame, lines[1:]) if frame is not None]
    own_depths = [depth for depth, frame in enumerate(frames) if is_own_line(frame, "java")]
    called = frames[: own_depths[0]] if own_depths else frames
    is_polling = any(_POLL.fullmatch(frame.function) for frame in called)
    if not own_depths:
        return ThreadSample(heading["number"], is_polling=is_polling)
    own_lines = tuple(filter(None, (own_location([frames[depth]], "java") for depth in own_depths)))
    sources = ["\n".join(add_source(line).source) for line in own_lines]
    waiting_in = _short_name(called[-1]) if called else ""
    cpu_time = _CPU_TIME.search(lines[0], heading.end() - 1)
    return ThreadSample(
        heading["number"],
        own_lines,
        is_polling=is_polling,
        role=_role(heading["name"], frames[own_depths[0] :], "\n".join(sources)),
        activity=_activity(waiting_in, called),
        waiting_in=waiting_in,
        may_be_between_polls=bool(_POLL_IN_SOURCE.search(sources[0])) and not _RECORD_IN_SOURCE.search(sources[0]),
        cpu_time=cpu_time[1] if cpu_time else "",
        text=stack_text([f'"{heading["name"]}"', *lines[1:]]),
    )


def _role(thread_name: str, callers: Sequence[Frame], source: str) -> Role:
    if any(frame.function.startswith(_CALLING_PACKAGES) for frame in callers):
        return Role.HANDLER
    is_likely = _CONSUMER_NAME.search(thread_name) or _POLL_IN_SOURCE.search(source) or _RECORD_IN_SOURCE.search(source)
    return Role.LIKELY_CONSUMER if is_likely else Role.UNKNOWN


def _activity(waiting_in: str, called: Sequence[Frame]) -> Activity:
    if called and called[0].function.startswith(_STANDARD_INPUT):
        return Activity.IDLE
    return next((activity for activity, pattern in _ACTIVITIES if pattern.fullmatch(waiting_in)), Activity.WORKING)


def _short_name(frame: Frame) -> str:
    """Return a method's name as its caller writes it, such as ``HttpClient.send`` for ``jdk.internal.net.http.HttpClientFacade.send``."""
    owner, _, method = frame.function.rpartition(".")
    class_name = owner.rpartition(".")[2]
    if "$$" in class_name or class_name.startswith("$"):
        return ""
    return f"{_IMPLEMENTATION_SUFFIX.sub('', class_name.rpartition('$')[2])}.{method}"
