"""``kafka-features.sh``: describes and updates a cluster's feature levels (KIP-584, KIP-1022)."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.feature_levels import LOOK_UPS, levels_of_release, parse_level
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean, refusal
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.client.errors import Unsupported
from kafkalab.client.features import API_VERSIONS_BODY, features_of
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE, SUPPORTED_FEATURES
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UpdateFeaturesRequest

_UPGRADE, _SAFE_DOWNGRADE, _UNSAFE_DOWNGRADE = 1, 2, 3


def _describe(call: ToolCall) -> None:
    node_id = call.number("node-id")
    if node_id is not None and node_id < 0:
        raise ToolError(f"Invalid node id {node_id}: must be non-negative.")
    client, body = call.client, API_VERSIONS_BODY
    response = client.ask_controller(ApiKey.API_VERSIONS, body) if node_id is None else client.ask(ApiKey.API_VERSIONS, body, node_id)
    epoch = response.finalized_features_epoch if response.finalized_features_epoch >= 0 else None
    for feature in features_of(response):
        levels = {"min_level": feature.min_level, "max_level": feature.max_level, "level": feature.level}
        low, high, level = map(feature.text, levels.values())
        call.print(
            f"Feature: {feature.name:40}  SupportedMinVersion: {low:15}  SupportedMaxVersion: {high:15}  "
            f"FinalizedVersionLevel: {level:15}  Epoch: {'-' if epoch is None else epoch}",
            {"feature": feature.name, **levels, "epoch": epoch},
        )


def _requested_levels(call: ToolCall) -> dict[str, int]:
    if (release := call.text("release-version")) is not None:
        if call.has("metadata", "feature"):
            raise ToolError("Can not specify `release-version` with other feature flags.")
        return {name: level for name, level in levels_of_release(release).items() if level or call.subcommand != "upgrade"}
    levels = {}
    if (release := call.text("metadata")) is not None:
        call.print(" `metadata` flag is deprecated and may be removed in a future release.")
        levels[METADATA_VERSION_FEATURE] = levels_of_release(release)[METADATA_VERSION_FEATURE]
    for text in call.texts("feature"):
        name, level = (text, 0) if call.subcommand == "disable" else parse_level(text)
        if level < 0:
            raise ToolError("Cannot specify a negative version level.")
        if level == 0 and call.subcommand == "upgrade":
            message = "The upgradeType flag should be set to SAFE_DOWNGRADE or UNSAFE_DOWNGRADE when the provided maxVersionLevel:0 is < 1."
            raise ToolError(message, hint=f"To set level 0, use: disable --feature {name}")
        if name in levels:
            raise ToolError(f"Feature {name} was specified more than once.")
        levels[name] = level
    if not levels:
        raise ToolError(f"You must specify at least one feature to {call.subcommand}")
    return levels


def _send_update(call: ToolCall, levels: Mapping[str, int]) -> dict[str, ToolError]:
    """Send an UpdateFeatures request and return the errors, keyed by feature name."""
    client, downgrade = call.client, _UNSAFE_DOWNGRADE if call.has("unsafe") else _SAFE_DOWNGRADE
    kind = _UPGRADE if call.subcommand == "upgrade" else downgrade
    if call.has("dry-run") and client.retry(lambda: client.version(None, ApiKey.UPDATE_FEATURES)) == 0:
        raise Unsupported("Brokers before Kafka 3.3 have no dry run, and would make the change.")
    updates: list[UpdateFeaturesRequest.FeatureUpdate.Body] = [
        {"feature": name, "max_version_level": levels[name], "upgrade_type": kind, "allow_downgrade": kind != _UPGRADE}
        for name in hash_order(levels)
    ]
    body: UpdateFeaturesRequest.Body = {
        "feature_updates": updates,
        "validate_only": call.has("dry-run"),
        "timeout": client.broker_timeout_ms,
    }
    response = client.ask_controller(ApiKey.UPDATE_FEATURES, body)
    if response.error_code:
        return dict.fromkeys(levels, refusal(response.error_code, response.error_message))
    # Only versions 0 and 1 of the response include per-feature results.
    return {
        result.feature: refusal(result.error_code, result.error_message) for result in getattr(response, "results", ()) if result.error_code
    }


def _update(call: ToolCall) -> None:
    verb, is_dry, levels = call.subcommand, call.has("dry-run"), _requested_levels(call)
    failures = _send_update(call, levels)
    for name, level in sorted(levels.items()):
        target, data = "" if verb == "disable" else f" to {level}", {"feature": name, "level": level, "dry_run": is_dry}
        if failure := failures.get(name):
            text = f"{'Can' if is_dry else 'Could'} not {verb} {name}{target}. {failure.message}"
            call.print(text, {**data, "failure": failure.message}, style="bad")
            call.hint(failure.hint if name in SUPPORTED_FEATURES else did_you_mean(name, SUPPORTED_FEATURES))
        else:
            call.print(f"{name} {'can be' if is_dry else 'was'} {verb}d{target}.", data, style="good")
    if failures:
        raise ToolError(f"{len(failures)} out of {len(levels)} operation(s) failed.")


_DRY_RUN: Final = Option("dry-run", "Have the controller check the change without making it.")
_UNSAFE: Final = Option("unsafe", "Accept the loss of metadata.")
_TARGETS: Final = (
    Option("release-version", "Release version, such as 4.1. Sets all features to their levels in that release.", "RELEASE"),
    Option("feature", "Feature to change. Can be repeated.", "NAME=LEVEL"),
    Option("metadata", "Release version to set metadata.version to. Deprecated.", "RELEASE"),
)

COMMAND: Final = ToolCommand(
    [BOOTSTRAP_SERVER, BOOTSTRAP_CONTROLLER, COMMAND_CONFIG],
    subcommands={
        "describe": ToolCommand(
            [Option("node-id", "ID of the node to query.", "ID")], _describe, "Print the supported and current feature levels."
        ),
        "upgrade": ToolCommand([*_TARGETS, _DRY_RUN], _update, "Upgrade feature levels."),
        "downgrade": ToolCommand([*_TARGETS, _UNSAFE, _DRY_RUN], _update, "Downgrade feature levels."),
        "disable": ToolCommand(
            [Option("feature", "Kafka feature. Can be repeated.", "NAME"), _UNSAFE, _DRY_RUN],
            _update,
            "Disable features by setting their level to 0.",
        ),
        **LOOK_UPS,
    },
    argparse=True,
    examples=[
        "--bootstrap-server localhost:9092 describe",
        "--bootstrap-server localhost:9092 upgrade --feature group.version=1 --dry-run",
    ],
)
