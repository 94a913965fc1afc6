"""Runs a built-in client in a thread instead of a process, to save memory. Such a client reports no statistics."""

import threading

from confluent_kafka import KafkaException

from kafkalab.lab.workload.programs.running import RunningProgram


class ProgramThread(threading.Thread):
    """A thread that runs a client once. A fatal error terminates the thread and is recorded as the client's last error."""

    def __init__(self, program: RunningProgram) -> None:
        super().__init__(name=f"kafkalab-program-{program.spec.name}", daemon=True)
        self.program = program

    def run(self) -> None:
        try:
            self.program.run()
        except KafkaException as e:
            self.program.record_error(e.args[0])
