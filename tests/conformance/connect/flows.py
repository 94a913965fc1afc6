"""Data flows for the Connect checker. Each flow writes numbered data and reports whether all of it has arrived."""

import json
from pathlib import Path
from random import Random

from confluent_kafka import Consumer, TopicPartition

from tests.conformance.connect.postgres import USER, Postgres

PASSWORD = "hunter22"
TEXT = {"value.converter": "org.apache.kafka.connect.storage.StringConverter"}


class TopicReader:
    """The committed records of a topic with one partition."""

    def __init__(self, bootstrap_servers: str, topic: str) -> None:
        settings = {"group.id": "judge", "enable.auto.commit": False, "isolation.level": "read_committed", "log_level": 0}
        self._consumer = Consumer({"bootstrap.servers": bootstrap_servers, **settings})
        self._consumer.assign([TopicPartition(topic, 0, 0)])
        self._values: list[bytes] = []
        self.close = self._consumer.close

    def values(self) -> list[bytes]:
        self._values += [message.value() for message in self._consumer.consume(10_000, 0.2) if not message.error() and message.value()]
        return self._values


class FileFlow:
    """Copies a file into the ``lines`` topic, and the topic into another file."""

    topic = "lines"

    def __init__(self, folder: Path, reader: TopicReader) -> None:
        self.source, self.sink, self._reader = folder / "in.txt", folder / "out.txt", reader
        self.lines: list[str] = []
        self.write()
        self.connectors = {
            "in": {"connector.class": "FileStreamSource", "file": str(self.source), "topic": self.topic, "password": PASSWORD, **TEXT},
            "out": {"connector.class": "FileStreamSink", "file": str(self.sink), "topics": self.topic, **TEXT},
        }

    def write(self) -> None:
        new = [f"line-{len(self.lines) + number}" for number in range(10)]
        with self.source.open("a", encoding="utf-8") as file:
            file.writelines(f"{line}\n" for line in new)
        self.lines += new

    def has_arrived(self) -> bool:
        """Return whether all data has arrived. A sink that is killed mid-write may leave a partial line, and the replacement sink then
        appends to that line.
        """
        if not self.sink.exists() or [*dict.fromkeys(value.decode() for value in self._reader.values())] != self.lines:
            return False
        return {*self.lines} <= {f"line-{line.rpartition('line-')[2]}" for line in self.sink.read_text(encoding="utf-8").splitlines()}

    def counts(self) -> tuple[int, int]:
        """Return the number of items written and the number of duplicates in the topic."""
        return len(self.lines), len(self._reader.values()) - len(self.lines)


class TableFlow:
    """Streams a table into a topic with Debezium: a snapshot, followed by inserts, updates and deletes."""

    topic = "shop.public.items"

    def __init__(self, database: Postgres, reader: TopicReader, random: Random) -> None:
        self._database, self._reader, self._random = database, reader, random
        self._next = 50
        # Each change is also recorded in the `made` table as part of the same transaction. That table shows which changes survived a crash.
        tables = "create table items (id int primary key, change int); create table made (change int)"
        rows = "insert into items select n, n from generate_series(0, 49) n; insert into made select change from items"
        assert database.ask(f"{tables}; {rows}") is not None
        login = {"hostname": "127.0.0.1", "port": str(database.port), "user": USER, "password": PASSWORD, "dbname": "postgres"}
        self.connectors = {
            "shop": {
                "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
                **{f"database.{name}": value for name, value in login.items()},
                "plugin.name": "pgoutput",
                "topic.prefix": "shop",
                "table.include.list": "public.items",
                "retriable.restart.connector.wait.ms": "1000",
            }
        }

    def write(self) -> None:
        self._next, change = self._next + 1, self._next
        kept, deleted = (self._random.randrange(80) for _ in range(2))
        upsert = f"insert into items values ({kept}, {change}) on conflict (id) do update set change = {change}"
        self._database.ask(f"delete from items where id = {deleted}; {upsert}; insert into made values ({change})")

    def _events(self) -> list[dict[str, dict[str, int] | None]]:
        return [json.loads(value) for value in self._reader.values()]

    def _changes(self) -> list[int]:
        return [after["change"] for event in self._events() if (after := event["after"])]

    def has_arrived(self) -> bool:
        """Return whether the topic contains every change, and whether replaying those changes reproduces the table."""
        replayed = {(event["after"] or event["before"] or {})["id"]: event["after"] for event in self._events()}
        table, made = self._database.ask("select id, change from items order by id"), self._database.ask("select change from made") or []
        is_equal = sorted((key, row["change"]) for key, row in replayed.items() if row) == table
        return is_equal and {*self._changes()} == {change for (change,) in made}

    def counts(self) -> tuple[int, int]:
        changes = self._changes()
        return len({*changes}), len(changes) - len({*changes})
