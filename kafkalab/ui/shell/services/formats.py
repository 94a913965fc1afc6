"""Provides the record key and value formats shared by all features in a window."""

from contextlib import suppress

from kafkalab.records.formats import RegistryAddress
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.format_store import FormatStore


def formats_of(context: WindowContext) -> FormatStore:
    """Return the key and value format settings for this window. Each attached (external) cluster has its own formats and schema registry.
    All clusters that KafkaLab runs share the same settings.
    """
    store = context.findChild(FormatStore)
    if store is None:
        attachment = context.cluster.attachment
        store = FormatStore(context, context.saved, context.jobs, attachment.address if attachment else "own")
        # Use the built-in schema registry only for a live cluster. For a recording, that registry is no longer running, and another server
        # may now be using its address.
        if context.has_cluster:
            _track_builtin_registry(context, store)
    return store


def _track_builtin_registry(context: WindowContext, store: FormatStore) -> None:
    def update(change: ChangeSet) -> None:
        if Part.SCHEMAS in change.parts:
            store.set_own_registry(_own_registry(context))

    store.set_own_registry(_own_registry(context))
    context.frame_changed.connect(update)


def _own_registry(context: WindowContext) -> RegistryAddress | None:
    level, login = context.player.history.live.schema_registry, context.gateway.access().login
    if level is None or not level.url:
        return None
    if login is not None:
        # If the password cannot be read, continue without it. The registry request will then fail, and the error message tells the user to
        # enter the password.
        with suppress(OSError, UnicodeError):
            return RegistryAddress(level.url, login.user, login.password_file.read_text("utf-8").strip(), level.cluster_id)
    return RegistryAddress(level.url, cluster_id=level.cluster_id)
