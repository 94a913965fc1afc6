"""Defines the options for ``kafka-dump-log.sh`` and ``kafkalab dump-log``. Start in this file, and go on to files.py."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.frame.parser import parse

if TYPE_CHECKING:
    from kafkalab.cli.tools.dump_log.files import DumpOptions

OWN_PROGRAM: Final = "kafkalab dump-log"
"""When the tool is invoked by this name, it is stricter: it treats corrupt files and conflicting options as errors."""
_DECODERS: Final = {
    "offsets-decoder": ("offsets", "__consumer_offsets"),
    "transaction-log-decoder": ("transactions", "__transaction_state"),
    "cluster-metadata-decoder": ("metadata", "__cluster_metadata"),
    "remote-log-metadata-decoder": ("remote", "__remote_log_metadata"),
    "share-group-state-decoder": ("share", "__share_group_state"),
}
"""The decoder options, in order of precedence."""


def run(call: ToolCall) -> int:
    from kafkalab.cli.tools.dump_log import files

    return files.run(_options(call))


def is_usage_error(words: Sequence[str]) -> bool:
    """Whether ``kafkalab dump-log`` would reject this command line as a usage error."""
    try:
        parse(COMMAND, words, call := ToolCall(OWN_PROGRAM))
        _options(call)
    except ToolError:
        return True
    return False


def _options(call: ToolCall) -> DumpOptions:
    from kafkalab.cli.tools.dump_log.files import DumpOptions

    call.require("files")
    is_own, decoders = call.program == OWN_PROGRAM, call.which(*_DECODERS)
    if is_own and decoders:
        call.forbid(*decoders)
    if (max_bytes := call.number("max-bytes", bits=64)) is not None and max_bytes < 1:
        raise UsageError("--max-bytes must be at least 1.")
    return DumpOptions(
        # Include the positional arguments, because the shell expands `--files *.log` to several arguments.
        files=tuple(Path(name) for names in (*call.texts("files"), *call.words) for name in names.split(",") if name),
        print_data=call.has("print-data-log", "key-decoder-class", "value-decoder-class"),
        deep=call.has("deep-iteration"),
        skip_record_metadata=call.has("skip-record-metadata"),
        verify_indexes_only=call.has("verify-index-only"),
        sanity_check_only=call.has("index-sanity-check"),
        max_bytes=max_bytes,
        decoder=_DECODERS[decoders[0]][0] if decoders else None,
        classes=(call.text("key-decoder-class"), call.text("value-decoder-class")),
        as_json=call.is_json,
        fails_on_damage=is_own,
    )


COMMAND: Final = ToolCommand(
    [
        Option("files", "Files of a log directory, or whole directories, separated by commas.", "FILE", required=True),
        Option("print-data-log", "Print keys and values."),
        Option("deep-iteration", "Print one line for each record in a batch."),
        Option("skip-record-metadata", "Print only the keys and values of records."),
        *(Option(name, f"Decode the data as {topic} records.") for name, (_, topic) in _DECODERS.items()),
        Option("key-decoder-class", "Read keys with StringDecoder, IntegerDecoder, LongDecoder or DefaultDecoder.", "[CLASS]"),
        Option("value-decoder-class", "Class used to decode record values.", "[CLASS]"),
        Option("verify-index-only", "Compare indexes with the log, and print no entries."),
        Option("index-sanity-check", "Run only the index checks that a broker runs at startup."),
        Option("max-bytes", "Maximum number of bytes to read from each log.", "BYTES"),
        Option("max-message-size", "Has no effect: batches of any size are read.", "BYTES"),
    ],
    run,
    shows_progress=False,
    takes_words=True,
    examples=["--files data/broker-1/orders-0 --print-data-log"],
)
