"""Tells the commands that this user's app has saved from those in a project file that was copied, shared or edited."""

import hmac
import secrets
from dataclasses import replace
from typing import Final

import msgspec

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.bridge.saved_items import SavedItems

KEY_ITEM: Final = "runs/signing-key"


def to_store(saved: SavedRun, items: SavedItems) -> RememberedRun:
    """Sign a command if the user has seen it. The key is created when it is first needed."""
    if not saved.is_approved:
        return saved.spec
    if not items.text(KEY_ITEM, ""):
        items.put(KEY_ITEM, secrets.token_hex(32))
    return replace(saved.spec, signature=_signature(saved.spec, items.text(KEY_ITEM, "")))


def from_store(spec: RememberedRun, items: SavedItems) -> SavedRun:
    """Approve a stored command only if it has this user's signature."""
    key = items.text(KEY_ITEM, "")
    return SavedRun(spec, is_approved=bool(key) and hmac.compare_digest(spec.signature.encode(), _signature(spec, key).encode()))


def _signature(spec: RememberedRun, key: str) -> str:
    signed = (
        spec.application,
        spec.command,
        spec.directory,
        spec.variables,
        spec.has_python_hook,
        spec.log_path,
        *filter(None, [spec.name]),
    )
    return hmac.new(key.encode(errors="replace"), msgspec.json.encode(signed), "sha256").hexdigest()
