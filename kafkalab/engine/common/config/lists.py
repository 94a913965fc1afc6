"""Splits and edits comma-separated config values as Kafka does."""

import re


def list_items(text: str) -> tuple[str, ...]:
    """Parse the value of a LIST config. Duplicates are removed, but empty items are kept, so that a validator can reject them."""
    if not text.strip():
        return ()
    return tuple(dict.fromkeys(item.strip() for item in text.split(",")))


def split_like_java(text: str, separator: str = ",") -> list[str]:
    """Split at a regular expression like Java's ``String.split``, which drops the empty items at the end unless the text is empty."""
    items = re.split(separator, text)
    while text and items and not items[-1]:
        items.pop()
    return items


def edited_list(current: str | None, items: str, *, appends: bool) -> str:
    """Return a list after an APPEND or SUBTRACT operation of IncrementalAlterConfigs."""
    parts = [part for part in (current or "").split(",") if part]
    for item in split_like_java(items):
        if appends and item not in parts:
            parts.append(item)
        elif not appends and item in parts:
            parts.remove(item)
    return ",".join(parts)
