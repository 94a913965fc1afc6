"""Finds the subjects of the copied topics and the schemas that their records use, and imports them into the target's registry.

Records are copied byte for byte, so each schema must keep its id. Nothing on the target is overwritten. If an id or a subject is already
used for a different schema, the conflict is added to the plan's ``problems`` if a record needs the schema. Otherwise, the subject is left
behind with a note.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from graphlib import CycleError, TopologicalSorter
from itertools import islice
from typing import Final
from uuid import UUID

from kafkalab.analysis.schema_ids import PARTS, SchemaId, schema_id_in, subject_of
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.common.texts import translatable
from kafkalab.copy.batches import ReadBatch, committed, fetch_batches, read_batches
from kafkalab.copy.client import CopyClient
from kafkalab.copy.plan import CopyPlan, CopyProgress
from kafkalab.copy.registries import IMPORT, NO_IMPORT_MODE, CopyRegistry, import_mode_warning
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, at
from kafkalab.copy.subjects import LIST_IS_CUT, find_subjects, left_behind, subjects_of
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record, records_of
from kafkalab.records.reading.batches import why_unreadable
from kafkalab.records.reading.logs import FetchedLogs, OutOfRange, PartitionUnavailable
from kafkalab.registry.entries import NUMBER_MAX, Content, Version
from kafkalab.registry.schemas import InvalidSchema, parse_schema

SCANNING: Final = translatable("Finding schemas")
MISSES_MAX: Final = 100
"""Stop checking a topic's keys or values after finding this many unknown schema ids. The data is then assumed to be in a binary format that
does not use the schema registry.
"""
VERSIONS_MAX: Final = 10_000
SAMPLE_RECORDS: Final = 20
SAMPLE_BYTES: Final = 16_384
_PROGRESS_EVERY: Final = 20_000
_LIKELY_ID_MAX: Final = 2**24
_INT64_BYTES: Final = 8
_NOT_CHECKED: Final = translatable("Any subjects of these topics are left behind. {reason}")

Ranges = Mapping[TopicPartition, range]


def plan_schemas(
    plan: CopyPlan, client: CopyClient, ranges: Ranges, on_progress: Callable[[CopyProgress], object], source_topics: Collection[str] = ()
) -> None:
    """Add the topics' subjects to the plan, and the schemas that the records in ``ranges`` use. Explain what cannot be copied.

    :param source_topics: the names of all source topics, including those that are not copied.
    """
    if plan.source.registry is None or plan.target.registry is None:
        _warn_missing_registry(plan, client, ranges)
        return
    try:
        source = CopyRegistry(SOURCE, plan.source.registry, client.is_cancelled)
        target = CopyRegistry(TARGET, plan.target.registry, client.is_cancelled)
        source.check()
        target.check()
        planner = _SchemaPlanner(plan, source, target)
        planner.scan(client, ranges, on_progress)
        problems = planner.check_target(source_topics)
    except CopyError as error:
        if not ranges:
            plan.leave_out(_NOT_CHECKED.format(reason=error))
            return
        problems = [str(error)]
    if problems:
        plan.problems += problems
        plan.notes.append(translatable("To copy the records without their schemas, use --no-schemas."))


def import_schemas(
    plan: CopyPlan,
    is_cancelled: Callable[[], bool],
    on_imported: Callable[[], None],
    on_left_behind: Callable[[str], object] = lambda note: None,
) -> list[str]:
    """Import the planned schemas, and return any non-fatal problems."""
    if plan.target.registry is None or not (plan.schemas or plan.schema_guids):
        return []
    target = CopyRegistry(TARGET, plan.target.registry, is_cancelled)
    rejected: set[str] = set()
    for version in plan.schemas:
        is_unused = _key(version) in plan.unused_schemas
        if is_unused and version.subject in rejected:
            continue
        try:
            target.import_version(version)
        except CopyError as error:
            if not is_unused:
                raise
            rejected.add(version.subject)
            on_left_behind(left_behind([version.subject], error))
        else:
            on_imported()
    text = translatable("Some records use the schema GUID {guid}, but that schema has a different GUID in the target registry.")
    return [text.format(guid=guid) for guid in sorted(plan.schema_guids) if target.id_of(guid) is None]


def _records(batches: Iterable[ReadBatch]) -> Iterator[Record]:
    for batch in committed(batches):
        try:
            yield from (record for record in records_of(batch.data, 0, batch.header) if record.offset in batch.wanted)
        except ApiError as error:
            raise PartitionUnavailable(why_unreadable(batch.header, error)) from error


def _warn_missing_registry(plan: CopyPlan, client: CopyClient, ranges: Ranges) -> None:
    flags = [f"--{name}-schema-registry" for name, side in (("from", plan.source), ("to", plan.target)) if side.registry is None]
    sampled = {partition.topic: partition for partition, offsets in ranges.items() if offsets}
    topics = [topic for topic, partition in sampled.items() if _appears_to_use_schemas(client, partition, ranges[partition])]
    if topics:
        text = translatable(
            "Records in {topics} appear to use schemas. To copy the schemas, KafkaLab needs the URLs of both registries. Set {flags}."
        )
        plan.notes.append(text.format(topics=", ".join(topics), flags=", ".join(flags)))
        if len(flags) == 1:
            plan.differences.append(plan.notes[-1])
    advice = translatable("Set {flag}.").format(flag=flags[0])
    if plan.source.registry is not None:
        try:
            source = CopyRegistry(SOURCE, plan.source.registry, client.is_cancelled)
            source.check()
            names = {topic.name for topic in plan.topics}
            if subjects := subjects_of(names, find_subjects(source, names).names):
                plan.leave_out(left_behind(subjects, advice))
        except CopyError as error:
            plan.notes.append(_NOT_CHECKED.format(reason=error))
    elif plan.target.registry is not None and not ranges:
        plan.notes.append(_NOT_CHECKED.format(reason=advice))


def _appears_to_use_schemas(client: CopyClient, partition: TopicPartition, offsets: range) -> bool:
    try:
        batches, _ = fetch_batches(FetchedLogs(client, partition.topic), partition.partition, offsets, SAMPLE_BYTES)
        records = list(islice(_records(batches), SAMPLE_RECORDS))
    except Cancelled:
        raise
    except ClientError, OutOfRange:
        return False  # Unreadable records are reported later, when the records are copied.
    for part in PARTS:
        present = [record for record in records if getattr(record, part) is not None]
        ids = {schema_id_in(record, part) for record in present}
        are_likely = all(isinstance(schema_id, UUID) or 0 < (schema_id or 0) < _LIKELY_ID_MAX for schema_id in ids)
        if are_likely and any(len(getattr(record, part)) != _INT64_BYTES for record in present):
            return True
    return False


class _SchemaPlanner:
    def __init__(self, plan: CopyPlan, source: CopyRegistry, target: CopyRegistry) -> None:
        self._plan, self._source, self._target = plan, source, target
        self._needed: list[Version] = []

    def scan(self, client: CopyClient, ranges: Ranges, on_progress: Callable[[CopyProgress], object]) -> None:
        """Read the records, and look up each schema id in the source registry."""
        seen: set[tuple[str, SchemaId]] = set()
        missing: dict[str, list[SchemaId]] = {}
        done, total = 0, sum(map(len, ranges.values()))
        for partition, offsets in ranges.items():
            subjects = [(part, subject_of(partition.topic, part)) for part in PARTS]
            with at(SOURCE, partition):
                for count, record in enumerate(_records(read_batches(FetchedLogs(client, partition.topic), partition.partition, offsets))):
                    if count % _PROGRESS_EVERY == 0:
                        on_progress(CopyProgress(SCANNING, done + record.offset - offsets.start, total))
                    for part, subject in subjects:
                        schema_id = schema_id_in(record, part)
                        if schema_id is not None and (subject, schema_id) not in seen and len(missing.get(subject, ())) < MISSES_MAX:
                            seen.add((subject, schema_id))
                            if not self._add(schema_id, subject):
                                missing.setdefault(subject, []).append(schema_id)
            done += len(offsets)
        for subject, ids in missing.items():
            self._report_missing(subject, ids)

    def _report_missing(self, subject: str, ids: list[SchemaId]) -> None:
        text = translatable("{subject}: some records appear to use schema IDs (such as {id}) that are not in the source registry.")
        if len(ids) == MISSES_MAX:
            text = translatable(
                "{subject}: the search for schemas was stopped because {count} schema IDs were missing from the source registry."
            )
        self._plan.notes.append(text.format(subject=subject, id=ids[0], count=len(ids)))
        # Report missing schemas only if the subject exists. Otherwise, they do not count as a difference between the clusters: the records
        # probably use another binary format whose first bytes happen to look like a schema id.
        if self._source.numbers(subject):
            self._plan.differences.append(self._plan.notes[-1])

    def _add(self, schema_id: SchemaId, subject: str) -> bool:
        """Find a schema version with this id in the source registry, and add it to the versions to copy. Return False if there is no such
        version.
        """
        number = self._source.id_of(schema_id) if isinstance(schema_id, UUID) else schema_id
        if number is None or number > NUMBER_MAX or not (uses := self._source.uses(number)):
            return False
        # Prefer this topic's own subject. The second choice is a subject that is not named ``<topic>-key`` or ``<topic>-value``. Use
        # another topic's subject only as a last resort.
        use = min(uses, key=lambda use: (use.subject != subject, use.subject.endswith(("-key", "-value")), -use.version))
        self._needed.append(self._source_version(use.subject, use.version))
        if isinstance(schema_id, UUID):
            self._plan.schema_guids.add(schema_id)
        return True

    def _source_version(self, subject: str, number: int) -> Version:
        if (version := self._source.version(subject, number)) is None:
            text = translatable("Version {version} of {subject} is required, but the source registry does not have it.")
            raise CopyError(text.format(version=number, subject=subject))
        return version

    def _references(self, version: Version) -> dict[str, Version]:
        return {reference.name: self._source_version(reference.subject, reference.version) for reference in version.content.references}

    def _with_references(self, roots: Iterable[Version]) -> list[Version]:
        """Return the given schema versions and all versions that they reference, sorted so that dependencies come first."""
        versions: dict[tuple[str, int], Version] = {}
        order: TopologicalSorter[tuple[str, int]] = TopologicalSorter()
        waiting = sorted(roots, key=_key)
        for version in waiting:
            if _key(version) not in versions and len(versions) <= VERSIONS_MAX:
                versions[_key(version)] = version
                references = self._references(version).values()
                order.add(_key(version), *map(_key, references))
                waiting += references
        try:
            if len(versions) <= VERSIONS_MAX:
                return [versions[key] for key in order.static_order()]
        except CycleError:
            pass
        raise CopyError(
            translatable(
                "The schemas cannot be copied because they have circular references or exceed the limit of {count:,} schemas."
            ).format(count=VERSIONS_MAX)
        )

    def check_target(self, source_topics: Collection[str]) -> list[str]:
        """Add the versions that the target registry is missing to the plan. Return the conflicts of those that the records need."""
        needed = self._with_references(self._needed)
        if problems := self._conflicts(needed):
            return problems
        topics = {topic.name for topic in self._plan.topics}
        found = find_subjects(self._source, topics)
        if not found.is_complete:
            self._plan.notes.append(LIST_IS_CUT)
        subjects = found.names | {version.subject for version in needed}
        own_subjects = subjects_of(topics, subjects)
        wanted = [version for subject in own_subjects for version in self._importable_versions(subject)]
        versions = {_key(version): version for version in (*wanted, *needed)}
        self._plan.schemas = [version for version in versions.values() if not self._is_on_target(version)]
        self._plan.unused_schemas = set(map(_key, self._plan.schemas)) - set(map(_key, needed))
        copied_subjects = {version.subject for version in versions.values()}
        for subject in sorted(copied_subjects):
            if self._target.own_mode(subject) == IMPORT:
                self._plan.notes.append(import_mode_warning(subject))
        if unmatched := subjects.difference(copied_subjects, own_subjects, subjects_of(source_topics, subjects)):
            reason = translatable("They are not named after a topic, and no copied record or schema uses them.")
            self._plan.notes.append(left_behind(unmatched, reason))
        return []

    def _importable_versions(self, subject: str) -> list[Version]:
        """Return a subject's versions and their references. If one of them cannot be imported, add a note and return none."""
        try:
            versions = self._with_references(self._source_version(subject, number) for number in self._source.active_numbers(subject))
            reasons = self._conflicts(versions)
        except CopyError as error:
            reasons = [str(error)]
        if reasons:
            self._plan.leave_out(left_behind([subject], reasons[0]))
            return []
        return versions

    def _conflicts(self, versions: Iterable[Version]) -> list[str]:
        reasons = (self._conflict(version) for version in versions if not self._is_on_target(version))
        return list(dict.fromkeys(filter(None, reasons)))

    def _is_on_target(self, version: Version) -> bool:
        existing = self._target.version(version.subject, version.version)
        return existing is not None and existing.id == version.id and self._is_equal(version, existing.content)

    def _conflict(self, version: Version) -> str:
        """Return the reason why a version cannot be imported safely, or an empty string."""
        subject = version.subject
        if (content := self._target.content(version.id)) is not None and not self._is_equal(version, content):
            text = translatable(
                "{subject}: the target registry already uses the ID {id} for another schema, so consumers would misread the records. "
                "Copy to a cluster with an empty registry."
            )
            return text.format(subject=subject, id=version.id)
        # Reject the subject if its version history differs on the target. Adding versions would be unsafe, because the registry does not
        # check imported schemas for compatibility.
        for number in self._target.numbers(subject):
            if (original := self._source.version(subject, number)) is None or not self._is_on_target(original):
                text = translatable("{subject}: the schema or ID for version {version} differs between the source and the target.")
                return text.format(subject=subject, version=number)
        if (mode := self._target.mode(subject)).startswith("READONLY"):
            return translatable("{subject}: the target registry is in read-only mode.").format(subject=subject)
        return "" if mode else NO_IMPORT_MODE

    def _is_equal(self, version: Version, other: Content) -> bool:
        """Whether a schema version from the source registry is equivalent to the given schema. Different registries may format the same
        schema differently.
        """
        own = version.content
        referenced = {(name, *_key(target)) for name, target in self._references(version).items()}
        is_pinned_copy = referenced == {(reference.name, reference.subject, reference.version) for reference in other.references}
        if own.schema_type != other.schema_type or not (is_pinned_copy or set(own.references) == set(other.references)):
            return False
        if own.schema == other.schema:
            return True
        texts = {
            name: target.content.schema for user in self._with_references([version]) for name, target in self._references(user).items()
        }
        try:
            return len({parse_schema(own.schema_type, content.schema, texts).normalized for content in (own, other)}) == 1
        except InvalidSchema:
            return False


def _key(version: Version) -> tuple[str, int]:
    return version.subject, version.version
