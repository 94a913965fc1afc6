"""The configs that the registry acts on, and the metadata and rules that they add to a new schema."""

from typing import Annotated, Any, Final, Self

import msgspec
from msgspec.structs import replace

from kafkalab.registry.entries import Content, Json, without_nulls

_VERSION_PROPERTY: Final = "confluent:version"


class Config(msgspec.Struct, frozen=True, rename="camel"):
    """The config of a subject. None means that a field is not set."""

    compatibility_level: str = ""
    compatibility_group: str | None = None
    """The name of a metadata property. A schema is compared only with versions that have the same value for it."""
    compatibility_policy: Annotated[str, msgspec.Meta(pattern="(?i)^(strict|lenient)$")] = "STRICT"
    alias: str = ""
    normalize: bool = False
    validate_new_schemas: bool | None = None
    default_metadata: Json | None = None
    override_metadata: Json | None = None
    default_rule_set: Json | None = None
    override_rule_set: Json | None = None

    @classmethod
    def of(cls, fields: Json) -> Self:
        """Read a stored config, which can contain any field and any value."""
        return msgspec.convert({name: value for name, value in fields.items() if cls.understands(name, value)}, cls, strict=False)

    @classmethod
    def understands(cls, name: str, value: object) -> bool:
        """Whether the registry acts on this field, and the value has the right type."""
        try:
            msgspec.convert({name: value}, cls, strict=False)
        except msgspec.ValidationError:
            return False
        return name in cls.__struct_encode_fields__

    @property
    def is_lenient(self) -> bool:
        return self.compatibility_policy.upper() == "LENIENT"

    @property
    def adds_to_schemas(self) -> bool:
        return any((self.default_metadata, self.override_metadata, self.default_rule_set, self.override_rule_set))

    def group_of(self, content: Content) -> str | None:
        """Return a schema's compatibility group. Schemas without the property form one group."""
        return property_of(content, self.compatibility_group)

    def completed(self, content: Content, latest: Content | None) -> Content:
        """Apply the defaults and overrides to a schema. If it has no metadata or rules, it takes those of the subject's latest version."""
        metadata, rule_set = content.metadata, content.rule_set
        if latest is not None:
            metadata, rule_set = metadata or _without_version(latest.metadata or {}), rule_set or latest.rule_set
        return replace(
            content,
            metadata=_merged(self.default_metadata, metadata, self.override_metadata),
            rule_set=_merged(self.default_rule_set, rule_set, self.override_rule_set),
        )


def property_of(content: Content, name: str | None) -> str | None:
    """Return a metadata property as text, or None if the schema does not have it."""
    properties = (content.metadata or {}).get("properties")
    value = properties.get(name) if isinstance(properties, dict) else None
    if isinstance(value, bool):
        return str(value).lower()
    return None if value is None else str(value)


def _without_version(metadata: Json) -> Json:
    """Remove the property in which Confluent's registry repeats the version number. It would be wrong for the next version."""
    if not isinstance(properties := metadata.get("properties"), dict):
        return metadata
    return metadata | {"properties": {name: value for name, value in properties.items() if name != _VERSION_PROPERTY}}


def _merged(*layers: Json | None) -> Json | None:
    """Merge metadata or rule sets. A property, tag or rule in a later layer replaces an earlier one with the same name."""
    merged, *later = [layer for layer in layers if layer] or [{}]
    for layer in later:
        merged = merged | {name: _merged_field(merged.get(name), value) for name, value in without_nulls(layer).items()}
    return merged or None


def _merged_field(earlier: Any, later: Any) -> Any:
    if isinstance(earlier, dict) and isinstance(later, dict):
        return earlier | later
    if isinstance(earlier, list) and isinstance(later, list):
        replaced = set(map(_name_of, later))
        return [item for item in earlier if _name_of(item) not in replaced] + later
    return later


def _name_of(item: Any) -> str:
    return str(item.get("name") if isinstance(item, dict) else item)
