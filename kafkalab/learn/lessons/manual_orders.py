"""The lesson commands that stand for the Poll, Commit and Seek buttons of *Your consumer*."""

from collections.abc import Callable
from typing import Final

from kafkalab.cluster.command import command, commands_of
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.lab.workload.orders import LOOK_INTERVAL_S, ClientCommands
from kafkalab.lab.workload.programs.program import ClientProgram
from kafkalab.lab.workload.programs.report import PartitionReport
from kafkalab.lab.workload.programs.roster import ProgramRoster
from kafkalab.lab.workload.programs.spec import ManualStep

STEP_TIMEOUT_S: Final = 30.0


class ManualOrders:
    """Operates a consumer with ``polling=manual``. Each command starts the consumer if necessary, and returns when the consumer reports its
    effect.
    """

    def __init__(self, roster: ProgramRoster) -> None:
        self._roster = roster

    @command(translatable("Poll with {name}"), title=translatable("Poll"), tip=translatable("Receives the next records."))
    def poll(self, name: str, *, records: int = 1) -> None:
        """Poll until at least this many records have been received."""
        program = self._joined(name)
        wanted = program.report.done + records
        while (before := program.report.done) < wanted:
            self._roster.take_step(program, ManualStep("poll"))
            self._await(program, lambda: program.report.done > before and not program.report.is_polling)

    @command(translatable("Commit with {name}"), title=translatable("Commit"), tip=translatable("Saves the group's progress."))
    def commit(self, name: str, offset: int | None = None, *, partition: int = 0) -> None:
        """Commit an offset in one partition or, by default, the consumer's positions."""
        program = self._joined(name)
        positions = {each.partition: each.position for each in program.report.partitions if each.position >= 0}
        self._move(program, ManualStep("commit", positions if offset is None else {partition: offset}), lambda each: each.committed)

    @command(translatable("Seek with {name}"), title=translatable("Seek"), tip=translatable("Sets the offset that is read next."))
    def seek(self, name: str, offset: int, *, partition: int = 0) -> None:
        """Move the consumer's position in one partition."""
        self._move(self._joined(name), ManualStep("seek", {partition: offset}), lambda each: each.position)

    def _joined(self, name: str) -> ClientProgram:
        if (program := self._roster.named(name)) is None or not program.spec.is_manual:
            raise HostError(translatable("There is no consumer named {name} with polling=manual.").format(name=name))
        ClientCommands(self._roster).start_program(name)
        self._await(program, lambda: program.report.is_joined and bool(program.report.partitions))
        return program

    def _move(self, program: ClientProgram, step: ManualStep, offset_in: Callable[[PartitionReport], int]) -> None:
        wanted = set((step.offsets or {}).items())
        self._roster.take_step(program, step)
        self._await(program, lambda: wanted <= {(each.partition, offset_in(each)) for each in program.report.partitions})

    def _await(self, program: ClientProgram, is_done: Callable[[], bool]) -> None:
        ends_s = running_s() + STEP_TIMEOUT_S
        while not is_done():
            if self._roster.closed.wait(LOOK_INTERVAL_S) or not program.is_alive or running_s() > ends_s:
                raise HostError(translatable("The client {name} is not responding.").format(name=program.spec.name))


MANUAL_ORDERS: Final = commands_of(ManualOrders)
