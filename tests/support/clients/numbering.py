"""Runs librdkafka producers that number their records: each value is ``CLIENT_ID NUMBER``.

The script reads commands from stdin, and ends each response with the line ``done``. ``Numbering.java`` uses the same protocol.

- ``open TOPIC PARTITIONS KEY=VALUE …`` adds a producer with these settings.
- ``write`` makes all producers write until the next command.
- ``settle`` flushes, and prints ``CLIENT_ID NUMBER PARTITION OFFSET`` for each new acknowledgement. For each failed record, it prints the
  same fields followed by the error name.
- ``close`` closes all producers.
"""

import itertools
import queue
import sys
import threading
import time

from confluent_kafka import KafkaError, KafkaException, Message, Producer

TICK_S = 0.04


class Writer:
    def __init__(self, topic: str, partitions: str, *settings: str) -> None:
        self.topic, self.partitions = topic, int(partitions)
        self.outcomes: list[str] = []
        self._config = dict(setting.split("=", 1) for setting in settings)
        self._has_failed = False
        self._numbers = itertools.count()
        self._producer = Producer(self._config)

    def send(self, partition: int) -> None:
        value = f"{self._config['client.id']} {next(self._numbers)}"

        def note(error: KafkaError | None, message: Message) -> None:
            if error is None:
                self.outcomes.append(f"{value} {partition} {message.offset()}")
            else:
                self.outcomes.append(f"{value} {partition} -1 {error.name()}")

        try:
            self._producer.produce(self.topic, value, partition=partition, on_delivery=note)
        except KafkaException:
            self._has_failed = True
            self.flush()

    def flush(self) -> None:
        """Flush the producer, and replace it after a fatal error. An idempotent producer can hit a fatal error if its records were lost."""
        while len(self._producer):
            try:
                self._producer.flush(TICK_S)
            except KafkaException:
                self._has_failed = True
            if self._has_failed:
                self._producer.purge(in_flight=False, blocking=False)
        if self._has_failed:
            self._producer, self._has_failed = Producer(self._config), False


def main() -> None:
    orders: queue.SimpleQueue[str] = queue.SimpleQueue()
    threading.Thread(target=lambda: [orders.put(line) for line in itertools.chain(sys.stdin, [""])], daemon=True).start()
    writers: list[Writer] = []
    ticks = itertools.count(1)
    while words := orders.get().split():
        match words[0]:
            case "open":
                writers.append(Writer(*words[1:]))
            case "settle":
                for writer in writers:
                    writer.flush()
                    sys.stdout.writelines(f"{outcome}\n" for outcome in writer.outcomes)
                    writer.outcomes.clear()
            case "close":
                writers.clear()
        sys.stdout.write("done\n")
        sys.stdout.flush()
        while words[0] == "write" and orders.empty():
            tick = next(ticks)
            for writer, _ in itertools.product(writers, range(tick % 4 + 1)):
                writer.send(tick % writer.partitions)
            time.sleep(TICK_S)


if __name__ == "__main__":
    main()
