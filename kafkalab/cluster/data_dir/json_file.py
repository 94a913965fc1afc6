"""Reads a JSON file whose ``version`` key names its format."""

import json
from pathlib import Path
from typing import Final

import msgspec

from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable

_DAMAGED: Final = translatable("{path} is damaged. Fix it, or move it elsewhere.")


class UnusableFile(HostError):
    """The file cannot be read, or has an unknown format. It must be left as it is."""


def read_json_file[T](path: Path, kind: type[T], version: int, size_max_bytes: int) -> T | None:
    """Return the file's contents as a ``kind``, or None if there is no file.

    :raises UnusableFile: if there is a file that cannot be used.
    """
    try:
        with path.open("rb") as file:
            data = json.loads(file.read(size_max_bytes))
    except FileNotFoundError, NotADirectoryError:
        return None
    except OSError as error:
        raise UnusableFile(translatable("Cannot read {path}: {reason}").format(path=path, reason=error.strerror)) from error
    except (ValueError, RecursionError) as error:
        raise UnusableFile(_DAMAGED.format(path=path)) from error
    stored_version = data.get("version") if isinstance(data, dict) else None
    if isinstance(stored_version, int) and stored_version > version:
        raise UnusableFile(translatable("{path} was written by a newer version of KafkaLab.").format(path=path))
    if stored_version != version:
        raise UnusableFile(_DAMAGED.format(path=path))
    try:
        contents = msgspec.convert(data, kind)
        # Text with a lone surrogate could not be displayed.
        msgspec.json.encode(contents)
    except (msgspec.ValidationError, UnicodeError, RecursionError) as error:
        raise UnusableFile(_DAMAGED.format(path=path)) from error
    return contents
