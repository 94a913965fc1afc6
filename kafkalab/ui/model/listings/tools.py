"""Tells a project's services from the tools and one-shot scripts that are run next to them."""

from typing import Final

from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.client.built_in_names import is_built_in
from kafkalab.ui.model.core.applications import Application

ONE_SHOT_MS: Final = 15_000
"""A program that stays connected for longer than this is not a one-shot script."""


def is_tool(application: Application) -> bool:
    """Whether an application is a command-line client, a one-shot script, or a built-in application that has been stopped."""
    return (is_built_in(application.name) and not application.is_running) or is_script(application)


def is_script(application: Application) -> bool:
    """Whether an application is a command-line client or a one-shot script."""
    return is_tool_name(application.label) or (not is_built_in(application.name) and _is_one_shot(application))


def _is_one_shot(application: Application) -> bool:
    """Whether a program has run to its end before, and every run was short. A run that has just begun counts as short, so that a script
    that is run repeatedly stays a script.

    A consumer that joins a group or commits never qualifies, because it cannot be told from a service that crashed on its first record.
    """
    summary = application.summary
    if any(run.origin in ("run", "app") for run in application.tracked_runs):
        # The user has chosen to watch it.
        return False
    if application.earlier is not None and not application.earlier.is_tool:
        return False
    if summary is None or {"joined", "committed"} & set(summary.milestones) or (summary.is_running and application.runs == 1):
        return False
    return bool(summary.instances) and all(
        not instance.exit_status
        and (application.seen_ms if instance.ended_ms is None else instance.ended_ms) - instance.started_ms <= ONE_SHOT_MS
        for instance in summary.instances
    )
