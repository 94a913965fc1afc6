"""Sets of programs that each make one behaviour of Kafka's clients visible."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from kafkalab.engine.common.texts import translatable
from kafkalab.workload.programs.spec import ProgramSpec

PARTITIONS: Final = 3
"""Of a topic that is created for a program."""


@dataclass(frozen=True, slots=True)
class ProgramPreset:
    """Programs on one topic."""

    title: str
    lesson: str  # what to look at, and what to try
    programs: tuple[ProgramSpec, ...]


_KEYLESS: Final = {"keys": "0", "rate": "30", "linger.ms": "500"}
_SHARING: Final = {"group.id": "cooks", "group.protocol": "share", "work_ms": "900", "max.poll.records": "2"}

PRESETS: Final = {
    "keys": ProgramPreset(
        translatable("Keys choose partitions"),
        translatable("Each key always goes to the same partition. The two producers use different hashes, so they disagree on which."),
        (
            ProgramSpec("keys-murmur2", "producer", "demo-keys", {"rate": "6"}),
            ProgramSpec("keys-crc32", "producer", "demo-keys", {"rate": "6", "partitioner": "consistent_random"}),
        ),
    ),
    "sticky": ProgramPreset(
        translatable("Sticky batches"),
        translatable(
            "Without keys, the producer “sticky” fills one partition's batch at a time. The producer “scattered” "
            "spreads the same records over smaller batches."
        ),
        (
            ProgramSpec("sticky", "producer", "demo-sticky", {**_KEYLESS, "sticky.partitioning.linger.ms": "500"}),
            ProgramSpec("scattered", "producer", "demo-sticky", {**_KEYLESS, "sticky.partitioning.linger.ms": "0"}),
        ),
    ),
    "idle": ProgramPreset(
        translatable("An idle consumer"),
        translatable("Four members share three partitions, so one is idle. It takes over when another stops, or 10 s after a crash."),
        (
            *(ProgramSpec(f"worker-{number}", "consumer", "demo-idle", {"group.id": "workers"}) for number in range(1, PARTITIONS + 2)),
            ProgramSpec("feeder", "producer", "demo-idle", {"keys": "26"}),
        ),
    ),
    "queue": ProgramPreset(
        translatable("A queue"),
        translatable(
            "Six members of a share group work on three partitions. The group's page shows which member holds which record. "
            "Crash a member, and the others get its records."
        ),
        (
            *(ProgramSpec(f"cook-{number}", "consumer", "demo-queue", _SHARING) for number in range(1, 2 * PARTITIONS + 1)),
            ProgramSpec("waiter", "producer", "demo-queue", {"rate": "5", "keys": "-1"}),
        ),
    ),
    "buffer": ProgramPreset(
        translatable("A buffer at risk"),
        translatable(
            "Records linger in the buffer for 5 s. Stop sends them first; Crash loses them. Pause a broker to see the buffer fill up."
        ),
        (ProgramSpec("lingering", "producer", "demo-buffer", {"linger.ms": "5000", "rate": "40", "queue.buffering.max.kbytes": "32"}),),
    ),
}
