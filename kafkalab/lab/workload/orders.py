"""Text commands for writing records and controlling built-in clients. They provide the same operations as the UI's dialogs and buttons."""

import time
from collections.abc import Callable, Generator, Mapping
from dataclasses import replace
from difflib import get_close_matches
from itertools import islice
from typing import Annotated, Any, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.command import Call, Command, Settings, command, commands_of
from kafkalab.cluster.commands.cluster import setting_text
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.lab.workload.programs.program import ClientProgram, ProgramState
from kafkalab.lab.workload.programs.roster import PROGRAMS_MAX, TOO_MANY, ProgramRoster
from kafkalab.lab.workload.programs.settings import SETTINGS, Kind
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.records.formats import FormatError
from kafkalab.records.times import TimeError, parse_time
from kafkalab.records.writing.drafts import Draft, Typed
from kafkalab.records.writing.outcome import reporting_outcome
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S, Sending

Compression = Annotated[str, ("none", "gzip", "snappy", "lz4", "zstd")]

PROGRAM_TIMEOUT_S: Final = 60.0
"""The timeout for commands that control the built-in clients. It is long enough for a client to restart, even on a busy machine."""
LOOK_INTERVAL_S: Final = 0.02


class ClientCommands:
    """The commands that control the built-in clients. Each command blocks until it completes, and raises :class:`HostError` on failure."""

    def __init__(self, roster: ProgramRoster) -> None:
        self._roster = roster

    @command(
        translatable("Write to {topic}"),
        title=translatable("Write records"),
        tip=translatable("The key, value and headers support the same generators as the Generate records dialog."),
    )
    def write(
        self,
        topic: str,
        value: str = "",
        headers: Settings | None = None,
        *,
        key: str | None = None,
        count: int = 1,
        partition: int | None = None,
        seconds_ago: float = 0,
        rate: float = 0,
        compression: Compression = "none",
        client: str = CLIENT_ID,
        tombstone: bool = False,
        singly: bool = False,
    ) -> None:
        """Write records with acks=all and idempotence. With ``singly``, each record is sent in a separate batch."""
        draft = draft_of(None if tombstone else value, key, headers)
        timestamp_ms = int((time.time() - seconds_ago) * 1000) if seconds_ago else None
        records = replace(draft, partition=partition, timestamp_ms=timestamp_ms).records()
        self._send(topic, records, count, rate=rate, compression=compression, client=client, singly=singly)

    @command(translatable("Write to {topic}"), title=translatable("Write records"), tip=translatable("Write a record with a timestamp"))
    def write_dated(self, topic: str, value: str = "", *, key: str | None = None, dated: str = "now") -> None:
        """Write one record whose timestamp is a time such as ``13:50:07``. For :meth:`write`, ``dated=`` would be a header."""
        try:
            timestamp_ms = parse_time(dated, time.time_ns() // 1_000_000)
        except TimeError as e:
            raise HostError(*e.args) from e
        self._send(topic, replace(draft_of(value, key, None), timestamp_ms=timestamp_ms).records(), 1)

    def _send(
        self,
        topic: str,
        records: Generator[NewRecord],
        count: int,
        *,
        rate: float = 0,
        compression: Compression = "none",
        client: str = CLIENT_ID,
        singly: bool = False,
    ) -> None:
        access = self._roster.access()
        sending = Sending(topic, records, count, codec=Codec[compression.upper()], per_second=rate)
        producer = sending.producer
        with reporting_outcome(producer, count):
            try:
                with KafkaClient(
                    access.bootstrap_servers, client, timeout_s=RETRY_S, cancel=self._roster.closed, security=access.security
                ) as connected:
                    if count > 1 and not singly:
                        sending.run(connected)
                        return
                    producer.partitioner = self._roster.hand_partitioners[topic]
                    for number, record in enumerate(islice(records, count)):
                        connected.pause(1 / rate if rate and number else 0)
                        producer.add([record], producer.metadata(connected))
                        producer.flush(connected)
            except (ClientError, FormatError) as e:
                raise HostError(translatable("Could not write to {topic}: {reason}").format(topic=topic, reason=e)) from e

    @command(
        translatable("Add producer {name}"),
        title=translatable("Add producer"),
        tip=translatable("Replaces any built-in client with the same name."),
    )
    def start_producer(self, name: str, topic: str, settings: Settings | None = None, *, stopped: bool = False) -> None:
        """Add a built-in producer, and start it unless ``stopped`` is set."""
        self._put(ProgramSpec(name, "producer", topic), settings, stopped=stopped)

    @command(
        translatable("Add consumer {name}"),
        title=translatable("Add consumer"),
        tip=translatable("Replaces any built-in client with the same name."),
    )
    def start_consumer(self, name: str, topic: str, settings: Settings | None = None, *, stopped: bool = False) -> None:
        """Add a built-in consumer, and start it unless ``stopped`` is set. Does not wait for the consumer to join its group."""
        self._put(ProgramSpec(name, "consumer", topic), settings, stopped=stopped)

    @command(
        translatable("Change configs for {name}"),
        title=translatable("Client configs"),
        tip=translatable("The client shuts down gracefully and restarts with the new values."),
    )
    def change_program(self, name: str, settings: Settings | None = None, *, topic: str | None = None, stopped: bool = False) -> None:
        """Change a built-in client's configs, and restart the client unless ``stopped`` is set. Setting a config to None restores its
        default.
        """
        program = self._program(name)
        spec = _with_settings(replace(program.spec, topic=topic or program.spec.topic), settings)
        if stopped:
            program.spec = spec
            self.stop_program(name)
        # An unneeded restart would make a manual consumer forget its position and fetch its records again.
        elif not (spec.is_manual and spec == program.spec and self._roster.state_of(program) is ProgramState.RUNNING):
            self._roster.change(program, spec)
            self._await_start(program)

    @command(
        translatable("Start {name}"),
        title=translatable("Start client"),
        tip=translatable("Has no effect if the client is already running."),
    )
    def start_program(self, name: str) -> None:
        """Start a built-in client with its current configs."""
        program = self._program(name)
        if self._roster.state_of(program) not in (ProgramState.STARTING, ProgramState.RUNNING):
            self._roster.start(program)
        self._await_start(program)

    @command(
        translatable("Stop {name}"),
        title=translatable("Stop client"),
        tip=translatable("A producer flushes its buffer; a consumer commits its offsets and leaves its group"),
    )
    def stop_program(self, name: str) -> None:
        """Shut down a built-in client gracefully."""
        self._end(self._program(name), self._roster.stop)

    @command(
        translatable("Crash {name}"),
        title=translatable("Crash client"),
        tip=translatable("Kills the process: buffered records are lost, and the consumer group is not notified"),
    )
    def crash_program(self, name: str) -> None:
        """Kill a built-in client's process."""
        self._end(self._program(name), self._roster.crash)

    @command(
        translatable("Remove {name}"),
        title=translatable("Remove client"),
        tip=translatable("If the client is running, it is shut down gracefully before it is removed."),
    )
    def remove_program(self, name: str) -> None:
        """Stop a built-in client and remove it from the list."""
        self.stop_program(name)
        self._roster.remove(name)

    def _program(self, name: str) -> ClientProgram:
        if (program := self._roster.named(name)) is None:
            raise HostError(translatable("There is no built-in client named {name}.").format(name=name))
        self._roster.on_text_command(program)
        return program

    def _put(self, blank: ProgramSpec, settings: Settings | None, *, stopped: bool) -> None:
        spec = _with_settings(blank, settings)
        if self._roster.named(spec.name) is not None:
            self.remove_program(spec.name)
        if len(self._roster.all) >= PROGRAMS_MAX:
            raise HostError(TOO_MANY)
        self._roster.on_text_command(self._roster.add(spec))
        if not stopped:
            self.start_program(spec.name)

    def _end(self, program: ClientProgram, end: Callable[[ClientProgram], None]) -> None:
        end(program)
        self._await(program, lambda: not program.is_alive)

    def _await_start(self, program: ClientProgram) -> None:
        self._await(program, lambda: self._roster.state_of(program) is not ProgramState.STARTING)
        if program.state is ProgramState.FAILED:
            raise HostError(translatable("The client {name} failed: {reason}").format(name=program.spec.name, reason=program.failure))

    def _await(self, program: ClientProgram, is_done: Callable[[], bool]) -> None:
        ends_at = running_s() + PROGRAM_TIMEOUT_S
        self._roster.advance()
        while not is_done():
            if self._roster.closed.wait(LOOK_INTERVAL_S) or running_s() > ends_at:
                raise HostError(translatable("The client {name} is not responding.").format(name=program.spec.name))
            self._roster.advance()


CLIENT_ORDERS: Final[Mapping[str, Command]] = commands_of(ClientCommands)
"""The commands that control the built-in clients, keyed by method name."""


def validate_client_command(order: Call) -> None:
    """Validate a command as far as possible without a cluster.

    :raises ValueError: for the first error found.
    """
    values: Mapping[str, Any] = order.values
    try:
        match order.name:
            case "write":
                if values["count"] < 1 or values["rate"] < 0:
                    raise ValueError(translatable("The count must be at least 1, and the rate must not be negative."))
                next(draft_of(values["value"], values["key"], values["headers"]).records())
            case "write_dated":
                next(draft_of(values["value"], values["key"], None).records())
            case "start_producer" | "start_consumer":
                kind: Kind = "producer" if order.name == "start_producer" else "consumer"
                _with_settings(ProgramSpec(values["name"], kind, values["topic"]), values["settings"])
            case "change_program":
                _check_names(values["settings"] or {}, {**SETTINGS["producer"], **SETTINGS["consumer"]})
    except HostError as e:
        raise ValueError(*e.args) from None


def draft_of(value: str | None, key: str | None, headers: Settings | None) -> Draft:
    """Build the template for the records that a ``write`` command sends."""

    def typed(text: object) -> Typed | None:
        return None if text is None else Typed(str(text))

    return Draft(typed(key), typed(value), tuple((name, typed(text)) for name, text in (headers or {}).items()), is_template=True)


def _check_names(settings: Settings, known: Mapping[str, object]) -> None:
    for name in settings:
        if name not in known:
            (nearest,) = get_close_matches(name, known, 1, 0)
            raise HostError(translatable("Unknown client config {name}. Did you mean {nearest}?").format(name=name, nearest=nearest))


def _with_settings(spec: ProgramSpec, settings: Settings | None) -> ProgramSpec:
    known = SETTINGS[spec.kind]
    _check_names(settings or {}, known)
    given = {name: known[name].default if value is None else setting_text(value) for name, value in (settings or {}).items()}
    spec = replace(spec, values={**spec.values, **given})
    for name, problem in spec.problems().items():
        raise HostError(translatable("{setting}: {problem}").format(setting=name, problem=problem))
    return spec
