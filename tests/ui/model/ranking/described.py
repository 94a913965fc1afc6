"""Turns entries into plain text, for snapshots of everything that they show."""

import re

from tests.support.window.telemetry_samples import START_MS


def _plain(text):
    """A time of day depends on the time zone."""
    return re.sub(r"\d\d:\d\d:\d\d", "HH:MM:SS", text)


def _link(link):
    return f"{link.kind.name.lower()} {link.name or link.node_id}"


def _time(at_ms, zero_ms):
    return f"{(at_ms - zero_ms) / 1000:g} s" if at_ms else ""


def _action(action):
    subject = f" {action.subject}" if type(action.subject) in (tuple, str) else ""
    return f"{action.label} [{action.action}{subject}]"


def described(entry, zero_ms=START_MS):
    """Return the fields of an entry that are not empty, one per line."""
    fields = {
        "headline": entry.headline,
        "sentence": "" if entry.sentence == entry.headline else entry.sentence,
        "cause": entry.cause,
        "label": entry.label,
        "since": _time(entry.since_ms, zero_ms),
        "actions": ", ".join(map(_action, entry.actions)),
        "marked": ", ".join(sorted(map(_link, entry.marked))),
        "pages": ", ".join(sorted(map(_link, entry.pages))),
        "related": " | ".join(entry.related),
        "is status": entry.is_status,
        "events": entry.events,
    }
    lines = [f"  {name}: {value}" for name, value in fields.items() if value]
    return _plain("\n".join([f"{entry.rank.name} {entry.title}", *lines]))


def described_list(findings, *links, zero_ms=START_MS):
    """Return the current entries, the resolved ones, and the entries on the pages of some items."""
    parts = [described(entry, zero_ms) for entry in findings.entries]
    for each in findings.resolved():
        span = f"from {_time(each.since_ms, zero_ms)} to {_time(each.until_ms, zero_ms)}, worst at {_time(each.worst_ms, zero_ms)}"
        parts.append(_plain(f"resolved {each.rank.name} {span}: {each.text}"))
    for link in links:
        parts += (f"on the page of {_link(link)}: {described(entry, zero_ms)}" for entry in findings.about([link]))
    return "\n".join(parts)
