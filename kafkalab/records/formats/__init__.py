"""Encodes and decodes keys and values. Supports text, JSON, integers, hex and schema-based formats. Start at base.py."""

from kafkalab.records.formats.base import Decoded, Format, FormatChoice, FormatError, FormatKind, RegistryAddress, automatic
from kafkalab.records.formats.opening import decode_or_guess, open_format
from kafkalab.records.formats.plain import guess

__all__ = [
    "Decoded",
    "Format",
    "FormatChoice",
    "FormatError",
    "FormatKind",
    "RegistryAddress",
    "automatic",
    "decode_or_guess",
    "guess",
    "open_format",
]
