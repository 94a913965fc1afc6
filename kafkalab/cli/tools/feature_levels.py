"""Parses feature levels, and implements the two feature subcommands that need no cluster."""

from typing import Final

from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean
from kafkalab.cli.tools.frame.options import Option
from kafkalab.engine.common.features import FEATURE_ORDER, METADATA_VERSION_FEATURE, SUPPORTED_FEATURES, default_level, unmet_dependency
from kafkalab.engine.common.metadata_versions import METADATA_VERSIONS, metadata_version, metadata_version_named, names_of_metadata_versions


def levels_of_release(release: str) -> dict[str, int]:
    """Return the default feature levels for a Kafka release, such as ``4.1`` or ``4.1-IV0``."""
    version = metadata_version_named(release)
    if version is None:
        raise ToolError(f"Unknown metadata.version '{release}'. Supported metadata.version are: {names_of_metadata_versions()}")
    return {METADATA_VERSION_FEATURE: version.level} | {name: default_level(name, version.level) for name in FEATURE_ORDER}


def parse_level(text: str) -> tuple[str, int]:
    """Parse text such as ``group.version=1`` into a feature name and level."""
    name, equals, level = map(str.strip, text.partition("="))
    if not equals:
        raise ToolError(f"Can't parse feature=level string {text}: equals sign not found.")
    try:
        return name, java.parse_int(level, 16)
    except ToolError as e:
        version = metadata_version_named(level)
        hint = f"{version.name} is {METADATA_VERSION_FEATURE}={version.level}." if version else e.hint
        raise ToolError(f"Can't parse feature=level string {text}: unable to parse {level} as a short.", hint=hint) from e


def _version_mapping(call: ToolCall) -> None:
    release = call.text("release-version", METADATA_VERSIONS[-1].name)
    for name, level in levels_of_release(release).items():
        call.print(f"{name}={level}" + (f" ({release})" if name == METADATA_VERSION_FEATURE else ""), {"feature": name, "level": level})


def _feature_dependencies(call: ToolCall) -> None:
    for name, level in map(parse_level, call.texts("feature")):
        title, needed = f"{name}={level}", METADATA_VERSIONS[0]
        if name == METADATA_VERSION_FEATURE:
            if (version := metadata_version(level)) is None:
                raise ToolError(f"Unknown metadata.version {level}")
            title += f" ({version.name})"
        elif name not in SUPPORTED_FEATURES:
            raise ToolError(f"Unknown feature: {name}", hint=did_you_mean(name, SUPPORTED_FEATURES))
        elif not 0 <= level <= SUPPORTED_FEATURES[name][1]:
            raise ToolError(f"No feature:{name} with feature level {level}", hint=f"The highest level is {SUPPORTED_FEATURES[name][1]}.")
        else:
            needed = next(
                version for version in METADATA_VERSIONS if not unmet_dependency(name, level, {METADATA_VERSION_FEATURE: version.level})
            )
        requires = {} if needed is METADATA_VERSIONS[0] else {METADATA_VERSION_FEATURE: needed.level}
        text = f"requires:\n    {METADATA_VERSION_FEATURE}={needed.level} ({needed.name})" if requires else "has no dependencies."
        call.print(f"{title} {text}", {"feature": name, "level": level, "requires": requires})


LOOK_UPS: Final = {
    "version-mapping": ToolCommand(
        [Option("release-version", "Release version, such as 4.1 or 4.1-IV0 (default: latest).", "RELEASE", aliases=("r",))],
        _version_mapping,
        "Print the feature levels of a release.",
    ),
    "feature-dependencies": ToolCommand(
        [Option("feature", "Kafka feature. Can be repeated.", "NAME=LEVEL", aliases=("f",), required=True)],
        _feature_dependencies,
        "Print what a feature level depends on.",
    ),
}
"""Subcommands shared by ``kafka-features.sh`` and ``kafka-storage.sh``."""
