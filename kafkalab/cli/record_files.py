"""The options of ``kafkalab import`` and ``kafkalab export``. The implementation is in :mod:`kafkalab.cli.record_transfer`."""

import io
import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from kafkalab.records.format_kinds import READABLE_NAMES, WRITABLE_NAMES

if TYPE_CHECKING:
    from kafkalab.records.formats import FormatChoice

_RATE_MAX: Final = 1_000_000_000


def _format_list(names: Sequence[str]) -> str:
    return ", ".join(name for name in names if name != "registry") + ", a schema file, or registry[:SUBJECT]."


Topic = Annotated[str, typer.Option("--topic", "-t", help="Name of an existing topic.")]
Bootstrap = Annotated[
    str | None,
    typer.Option(
        "--bootstrap-server",
        "-b",
        metavar="HOST:PORT",
        help="Bootstrap servers (default: $KAFKA_BOOTSTRAP_SERVERS, for an import only if it names one of your KafkaLab clusters).",
    ),
]
CommandConfig = Annotated[Path | None, typer.Option("--command-config", metavar="FILE", help="Client properties for TLS and SASL.")]
KeyFormat = Annotated[
    str, typer.Option("--key-format", metavar="FORMAT", help="Format of the key, with the same choices as --value-format.")
]
FormatToWrite = Annotated[str, typer.Option("--value-format", metavar="FORMAT", help=_format_list(WRITABLE_NAMES))]
FormatToRead = Annotated[str, typer.Option("--value-format", metavar="FORMAT", help=_format_list(READABLE_NAMES))]
KeyMessage = Annotated[str, typer.Option("--key-message", metavar="NAME", help="Protobuf message type of the key.")]
ValueMessage = Annotated[str, typer.Option("--value-message", metavar="NAME", help="Protobuf message type of the value.")]
Registry = Annotated[
    str,
    typer.Option(
        "--schema-registry",
        metavar="URL",
        envvar="KAFKALAB_SCHEMA_REGISTRY",
        help="Schema registry URL, for example http://user:password@host:8081 (default: the local KafkaLab cluster's registry).",
    ),
]


def add_record_files(commands: typer.Typer) -> None:
    commands.command(name="import")(import_file)
    commands.command(name="export")(export_file)


def import_file(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="Input file: JSON Lines, JSON, CSV or text (- for stdin).", allow_dash=True)],
    topic: Topic = "",
    given_bootstrap: Bootstrap = None,
    command_config: CommandConfig = None,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="Validate the file and print the records as JSON Lines. No cluster is required.")
    ] = False,
    keep_partitions: Annotated[bool, typer.Option(help="Write each record to the partition specified in the file.")] = True,
    keep_timestamps: Annotated[bool, typer.Option(help="Use the timestamps from the file.")] = True,
    compression: Annotated[str, typer.Option(metavar="CODEC", help="Compression codec: none, gzip, snappy, lz4 or zstd.")] = "none",
    rate: Annotated[float, typer.Option(min=0, metavar="N", help="Records per second (0 = no limit).")] = 0,
    layout: Annotated[
        str,
        typer.Option(
            help="File layout: auto (detect it), records (with key and value), values (one per object or row) or lines.",
        ),
    ] = "auto",
    delimiter: Annotated[str, typer.Option(metavar="CHAR", help="CSV delimiter: a single character, or tab.")] = "",
    header_row: Annotated[int | None, typer.Option(min=1, metavar="LINE", help="Line number of the header row.")] = None,
    no_header: Annotated[bool, typer.Option("--no-header", help="Treat the first row as data.")] = False,
    columns: Annotated[str, typer.Option(metavar="NAME,…", help="Column names, for example key,value.")] = "",
    text_columns: Annotated[str, typer.Option(metavar="NAME,…", help="Columns to keep as strings (* for all).")] = "",
    key_field: Annotated[str, typer.Option(metavar="NAME", help="Value field to use as the record key.")] = "",
    encoding: Annotated[
        str, typer.Option(help="Character encoding, for example cp1252. Used if the file has no byte order mark.")
    ] = "utf-8",
    accept: Annotated[
        list[str] | None,
        typer.Option(metavar="WARNING", help="Warning to ignore, for example mixed-columns. Can be repeated."),
    ] = None,
    key_format: KeyFormat = "text",
    value_format: FormatToWrite = "text",
    key_message: KeyMessage = "",
    value_message: ValueMessage = "",
    registry: Registry = "",
) -> None:
    """Import records from a file into a topic. The whole file is validated first, and ambiguous input is rejected."""
    from kafkalab.cli import record_transfer
    from kafkalab.cli.tools.frame.default_address import VARIABLE
    from kafkalab.engine.record.compression import Codec
    from kafkalab.records.files.options import NO_HEADER, ImportOptions, RowLayout, names_in

    if dry_run:
        bootstrap = os.environ.get(VARIABLE, "") if given_bootstrap is None else given_bootstrap
    else:
        bootstrap = _address("import", topic, given_bootstrap)
    # Reject NaN, which Typer's range check lets through.
    if not rate <= _RATE_MAX:
        raise typer.BadParameter(f"use a number up to {_RATE_MAX:,}, or 0 for no limit", param_hint="--rate")
    if no_header and header_row is not None:
        raise typer.BadParameter("cannot be used with --header-row", param_hint="--no-header")
    accepted = [_one_of(name.strip(), record_transfer.ACCEPTABLE, "--accept") for names in accept or () for name in names.split(",")]
    options = ImportOptions(
        file,
        layout=RowLayout(_one_of(layout, list(RowLayout), "--layout")),
        encoding=_encoding(encoding),
        key_field=key_field,
        key_format=_format("key", key_format, key_message, registry, bootstrap, topic),
        value_format=_format("value", value_format, value_message, registry, bootstrap, topic),
        keep_partitions=keep_partitions,
        keep_timestamps=keep_timestamps,
        text_columns=frozenset(names_in(text_columns)),
        delimiter=_delimiter(delimiter),
        header_row=NO_HEADER if no_header else header_row,
        column_names=names_in(columns),
    )
    codec = Codec[_one_of(compression, [codec.name.lower() for codec in Codec], "--compression").upper()]
    place = record_transfer.TopicAddress.of(bootstrap, topic, command_config) if topic and bootstrap else None
    raise typer.Exit(record_transfer.run_import(options, place, accepted, codec=codec, per_second=rate, is_dry=dry_run))


def export_file(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="Output file ending in .jsonl or .csv (- for stdout).", allow_dash=True)],
    topic: Topic = "",
    given_bootstrap: Bootstrap = None,
    command_config: CommandConfig = None,
    partition: Annotated[int | None, typer.Option(min=0, metavar="N", help="Partition to export (default: all).")] = None,
    search: Annotated[
        str,
        typer.Option(
            "--filter", metavar="TEXT", help="Filter that selects the records to export, with the same syntax as in the Records view."
        ),
    ] = "",
    overwrite: Annotated[bool, typer.Option("--overwrite", help="Replace an existing file when the export is complete.")] = False,
    key_format: KeyFormat = "auto",
    value_format: FormatToRead = "auto",
    key_message: KeyMessage = "",
    value_message: ValueMessage = "",
    registry: Registry = "",
) -> None:
    """Export a topic's records to a file. Importing the file restores them byte for byte. Use the format options to also include a readable
    copy of the data.
    """
    from kafkalab.cli import record_transfer
    from kafkalab.records.reading.query import RecordQuery

    bootstrap = _address("export", topic, given_bootstrap)
    if str(file) != record_transfer.STANDARD_STREAM and file.suffix.lower() not in (".jsonl", ".ndjson", ".json", ".csv"):
        raise typer.BadParameter("the name must end in .jsonl or .csv, which determines the format", param_hint="FILE")
    place = record_transfer.TopicAddress.of(bootstrap, topic, command_config)
    query = RecordQuery(
        place.bootstrap,
        topic,
        partition,
        filter=search,
        key_format=_format("key", key_format, key_message, registry, bootstrap, topic),
        value_format=_format("value", value_format, value_message, registry, bootstrap, topic),
        security=place.security,
    )
    raise typer.Exit(record_transfer.run_export(query, file, replaces=overwrite))


def _address(command: str, topic: str, given: str | None) -> str:
    """Return the cluster's address. Exit if it or the topic is missing."""
    from kafkalab.cli.tools.frame.default_address import default_address

    if not topic:
        raise typer.BadParameter("this option is required", param_hint="--topic")
    if given:
        return given
    if given is not None:
        raise typer.BadParameter("this option is required, and its value is empty", param_hint="--bootstrap-server")
    words = [command, *sys.argv[2:]]
    default = default_address(words, len(words), only_reads=command == "export")
    if not default.address:
        raise typer.BadParameter(f"this option is required. {default.message}", param_hint="--bootstrap-server")
    typer.echo(default.message, err=True)
    return default.address


def _one_of(given: str, known: Sequence[str], flag: str) -> str:
    if given.lower() not in known:
        raise typer.BadParameter(f"{given!r} is not one of {', '.join(known)}", param_hint=flag)
    return given.lower()


def _delimiter(given: str) -> str:
    sign = {"tab": "\t", "\\t": "\t", "comma": ",", "semicolon": ";", "space": " "}.get(given.lower(), given)
    if len(sign) > 1 or sign in ('"', "\r", "\n"):
        raise typer.BadParameter("use tab or a single character other than a quote", param_hint="--delimiter")
    return sign


def _encoding(given: str) -> str:
    try:
        # Use TextIOWrapper to validate the name, because it rejects codecs that are not text encodings, such as base64.
        io.TextIOWrapper(io.BytesIO(), given).close()
    except LookupError:
        raise typer.BadParameter(f"{given!r} is not an encoding such as utf-8, cp1252 or cp949", param_hint="--encoding") from None
    return given


def _format(part: str, given: str, message: str, registry: str, bootstrap: str, topic: str) -> FormatChoice:
    """Parse a key or value format option.

    If the option names a schema file, the file is loaded immediately so that errors are reported up front. Otherwise, an invalid schema
    would cause the export to silently omit the decoded data.
    """
    from kafkalab.cli.lab_registry import registry_of
    from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, automatic
    from kafkalab.records.formats.languages import kind_of_file, language_of
    from kafkalab.records.formats.registry import parse_address

    flag, (name, _, subject) = f"--{part}-format", given.partition(":")
    try:
        address = parse_address(registry) if registry else None
    except FormatError as error:
        raise typer.BadParameter(str(error), param_hint="--schema-registry") from None
    try:
        if address is None and name in (FormatKind.REGISTRY, FormatKind.AUTO):
            address = registry_of(bootstrap)
        if name == FormatKind.REGISTRY:
            if address is None:
                raise typer.BadParameter("the registry format requires --schema-registry", param_hint=flag)
            return FormatChoice(FormatKind.REGISTRY, message=message, registry=address, subject=subject or (topic and f"{topic}-{part}"))
        if given == FormatKind.AUTO:
            return automatic(address, topic, part)
        if given in [kind for kind in FormatKind if kind.is_streams]:
            return FormatChoice(FormatKind(given), registry=address or registry_of(bootstrap))
        if given in READABLE_NAMES:
            return FormatChoice(FormatKind(given))
        if not (path := Path(given)).is_file():
            problem = f"{given!r} is not a known format or an existing file."
            raise typer.BadParameter(f"{problem} Use {_format_list(READABLE_NAMES)}", param_hint=flag)
        kind = kind_of_file(path)
        language_of(kind).from_file(path)
    except FormatError as error:
        raise typer.BadParameter(str(error), param_hint=flag) from None
    return FormatChoice(kind, str(path), message)
