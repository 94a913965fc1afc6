"""Persists the built-in clients that the user has configured for a cluster."""

from kafkalab.ui.bridge.programs import PROGRAMS_MAX, ProgramSpec
from kafkalab.ui.shell.context import WindowContext


def keep_programs(context: WindowContext, cluster_key: str) -> None:
    """Restore the built-in clients saved for this cluster without starting them, and save any subsequent changes to them."""
    programs, prefix = context.services.programs, f"programs/{cluster_key}/"
    if specs := list(filter(None, map(_spec_of, context.saved.under(prefix).values())))[:PROGRAMS_MAX]:
        with context.undo.unrecorded():
            programs.add(specs, start=False)
    saved = {spec.name: spec for spec in specs}

    def save() -> None:
        nonlocal saved
        before, saved = saved, {program.spec.name: program.spec for program in programs.all}
        # Save only the changed entries, because another window may be attached to the same cluster.
        changed = {name: saved.get(name) for name in {**before, **saved} if before.get(name) != saved.get(name)}
        if changed:
            context.saved.change({prefix + name: spec and _item_of(spec) for name, spec in changed.items()})

    programs.changed.connect(save)


def _item_of(spec: ProgramSpec) -> dict[str, object]:
    return {"name": spec.name, "kind": spec.kind, "topic": spec.topic, "values": dict(spec.values)}


def _spec_of(item: object) -> ProgramSpec | None:
    """Parse a saved client definition. Returns None if the definition is invalid. Invalid definitions are not removed from the file."""
    match item:
        case {"name": str(name), "kind": "producer" | "consumer" as kind, "topic": str(topic), "values": dict(values)}:
            spec = ProgramSpec(name, kind, topic, {key: str(value) for key, value in values.items()})
            return None if spec.problems() else spec
    return None
