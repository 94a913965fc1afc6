"""Reads and writes the lines of large JSON Lines files.

msgspec is several times faster than ``exact_json``, which handles whatever msgspec rejects.
"""

from typing import Any, Final

import msgspec

from kafkalab.records.exact_json import NEGATIVE_ZERO, Number, read_json, write_json


def _number(data: object) -> msgspec.Raw:
    if not isinstance(data, Number):
        raise TypeError(data)
    return msgspec.Raw(str(data))


_EXACT: Final = msgspec.json.Decoder(float_hook=Number).decode
_ROUNDING: Final = msgspec.json.Decoder().decode
_ENCODE: Final = msgspec.json.Encoder(enc_hook=_number, decimal_format="number").encode
_REJECTED: Final = (msgspec.MsgspecError, TypeError, ValueError, ArithmeticError, RecursionError)


def read_line(text: str, *, is_exact: bool = True) -> Any:
    """Like ``read_json``. Unless ``is_exact``, numbers may be rounded, which is faster still."""
    try:
        if not is_exact:
            return _ROUNDING(text)
        # msgspec reads -0 as 0.
        if not NEGATIVE_ZERO.search(text):
            return _EXACT(text)
    except _REJECTED:
        pass
    return read_json(text)


def write_line(data: Any) -> str:
    """Like ``write_json``, for data without NaN or infinities. A float's exponent may be spelled differently."""
    try:
        return msgspec.json.format(_ENCODE(data), indent=0).decode()
    except _REJECTED:
        return write_json(data)
