"""Tells from the names that Kafka Streams generates which operation a processor or a store belongs to."""

import re
from enum import StrEnum
from typing import Final

from kafkalab.engine.telemetry.frameworks import is_join_store, table_topic_of


class Operation(StrEnum):
    """An operation of the DSL. The values name methods in the user's code, so they are not translated."""

    AGGREGATE = "aggregate"
    REDUCE = "reduce"
    COGROUP = "cogroup"
    SUPPRESS = "suppress"
    TABLE = "table"
    JOIN = "join"
    LEFT_JOIN = "left join"
    FOREIGN_KEY_JOIN = "foreign-key join"
    FILTER = "filter"
    MAP = "map"
    MAP_VALUES = "map values"
    FLAT_MAP = "flat map"
    FLAT_MAP_VALUES = "flat map values"
    SELECT_KEY = "select key"
    SPLIT = "split"
    MERGE = "merge"
    PEEK = "peek"
    FOR_EACH = "for each"
    PRINT = "print"
    PROCESS = "process"
    ROUTE = "route"
    """A sink that chooses the topic for each record."""
    JOIN_SIDE = "join side"
    JOIN_WINDOW = "join window"
    FORWARD = "forward"
    """A processor that only passes records on, and is not drawn."""


AGGREGATIONS: Final = (Operation.AGGREGATE, Operation.REDUCE, Operation.COGROUP)
JOINS: Final = (Operation.JOIN, Operation.LEFT_JOIN, Operation.FOREIGN_KEY_JOIN)

_GENERATED: Final = re.compile(r"(KSTREAM|KTABLE|COGROUPKSTREAM)-([A-Z-]+?)(?:-STATE-STORE)?-?\d{10}(?:-store)?")
_INDEX: Final = re.compile(r"\d{10}")
_BY_WORD: Final = {
    "AGGREGATE": Operation.AGGREGATE,
    "REDUCE": Operation.REDUCE,
    "SUPPRESS": Operation.SUPPRESS,
    "JOIN": Operation.JOIN,
    "LEFTJOIN": Operation.LEFT_JOIN,
    "FILTER": Operation.FILTER,
    "MAP": Operation.MAP,
    "MAPVALUES": Operation.MAP_VALUES,
    "FLATMAP": Operation.FLAT_MAP,
    "FLATMAPVALUES": Operation.FLAT_MAP_VALUES,
    "BRANCH": Operation.SPLIT,
    "MERGE": Operation.MERGE,
    "PEEK": Operation.PEEK,
    "FOREACH": Operation.FOR_EACH,
    "PRINTER": Operation.PRINT,
    "WINDOWED": Operation.JOIN_WINDOW,
    **dict.fromkeys(("SOURCE", "TOTABLE"), Operation.TABLE),
    **dict.fromkeys(("KEY-SELECT", "SELECT"), Operation.SELECT_KEY),
    **dict.fromkeys(("PROCESSOR", "PROCESSVALUES", "TRANSFORM", "TRANSFORMVALUES"), Operation.PROCESS),
    **dict.fromkeys(("JOINTHIS", "JOINOTHER", "OUTERTHIS", "OUTEROTHER"), Operation.JOIN_SIDE),
    **dict.fromkeys(("TOSTREAM", "BRANCHCHILD"), Operation.FORWARD),
}
_BY_SUFFIX: Final = {
    Operation.JOIN_SIDE: re.compile(r"-((this|other)-join|join-(this|other))$"),
    Operation.JOIN_WINDOW: re.compile(r"-(this|other)-windowed$"),
    Operation.FILTER: re.compile(r"-repartition-filter$"),
    Operation.FORWARD: re.compile(r"^KSTREAM-BRANCH-\d{11}"),
}
"""What Kafka Streams appends to a name, including one that the user has chosen."""


def processor_operation(name: str) -> Operation | None:
    generated = _GENERATED.fullmatch(name)
    if generated is None:
        return next((operation for operation, suffix in _BY_SUFFIX.items() if suffix.search(name)), None)
    if generated[1] == "COGROUPKSTREAM" and generated[2] != "MERGE":
        return Operation.COGROUP
    return Operation.FOREIGN_KEY_JOIN if generated[2].startswith("FK-JOIN") else _BY_WORD.get(generated[2])


def store_operation(name: str) -> Operation | None:
    if is_join_store(name):
        return Operation.JOIN
    return Operation.TABLE if table_topic_of(name) else processor_operation(name)


def index_of(name: str) -> int | None:
    """Return the number in a generated name. The numbers rise in the order in which the code builds the topology."""
    numbers = _INDEX.findall(name)
    return int(numbers[-1]) if numbers else None
