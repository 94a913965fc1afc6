"""Selects the batches to down-convert for old Fetch requests. Fetch versions 0 to 3 return records in message format 0 or 1.

The conversion itself is in :mod:`~kafkalab.engine.record.message_sets`.
"""

from collections.abc import Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Final, cast

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import HEADER_BYTES, iter_headers, read_header
from kafkalab.engine.record.message_sets import CONVERTED_BYTES_MAX, CONVERTED_RECORDS_MAX, ConversionBudget, down_convert
from kafkalab.engine.replica.reader import failed_fetch

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse

FORMAT_1_FROM: Final = 2
RESPONSE_RECORDS: Final = 20_000
"""The target number of records per response, shared among all partitions. Converting more records at a time would delay other clients."""
SKIPPED_BATCHES_MAX: Final = 1_000


def prepare_items(services: BrokerServices, items: Sequence[FetchItem]) -> None:
    """Reject partitions in topics that have down-conversion disabled. For the other partitions, advance the fetch offset to the next batch
    that has records.

    The broker must advance the offset because the consumer cannot do so itself. The legacy message format has no way to represent
    transaction markers or the gaps left by compaction.
    """
    for item in items:
        partition = services.replica_manager.partition(item.key)
        if partition is None or item.error:
            continue
        if not _allows_conversion(services, item.key[0]):
            item.error = int(Errors.UNSUPPORTED_VERSION)
            continue
        budget = ConversionBudget()
        with suppress(ApiError):  # Ignore errors here. The fetch itself will hit the same error and report it.
            for _ in range(SKIPPED_BATCHES_MAX):
                batch = partition.log.read(item.fetch_offset, HEADER_BYTES, max_offset=partition.high_watermark)
                if len(batch) < HEADER_BYTES:
                    break
                header = read_header(batch)
                has_all_records = not header.is_control and header.record_count > header.last_offset_delta
                if has_all_records or down_convert(batch, 0, header, 0, item.fetch_offset, budget):
                    break
                item.fetch_offset = header.next_offset


def _allows_conversion(services: BrokerServices, topic: str) -> bool:
    value = services.image.topic_config(topic).get("message.downconversion.enable")
    return services.config.get_boolean("log.message.downconversion.enable") if value is None else value.strip().lower() == "true"


def convert_results(
    items: Sequence[FetchItem], results: list[PartitionResponse | None], version: int, max_bytes: int
) -> list[PartitionResponse | None]:
    """Return copies of the fetch results with message sets instead of batches.

    ``results`` is trimmed in place to the batches that were converted, so that the ledger counts only the records that are sent.
    """
    magic = 1 if version >= FORMAT_1_FROM else 0
    readable = [(at, result) for at, result in enumerate(results) if result is not None and result["records"]]
    converted = list(results)
    size = used_bytes = used_records = 0
    for at, result in readable:
        item, batches = items[at], cast(bytes, result["records"])
        messages, end = b"", 0
        if not size or (size < max_bytes and used_bytes < CONVERTED_BYTES_MAX and used_records < CONVERTED_RECORDS_MAX):
            # Limit the down-conversion work separately for each partition, so that an oversized batch in one partition does not block the
            # others.
            budget = ConversionBudget()
            limits = min(item.max_bytes, max_bytes - size), RESPONSE_RECORDS // len(readable)
            try:
                messages, end = _convert(batches, magic, item.fetch_offset, *limits, budget)
            except ApiError as error:
                results[at] = converted[at] = failed_fetch(item, error.error)
                continue
            size += len(messages)
            used_bytes += CONVERTED_BYTES_MAX - budget.bytes_left
            used_records += CONVERTED_RECORDS_MAX - budget.records_left
        converted[at] = {**result, "records": messages}
        result["records"] = batches[:end]
    return converted


def _convert(batches: bytes, magic: int, from_offset: int, bytes_max: int, records_max: int, budget: ConversionBudget) -> tuple[bytes, int]:
    """Convert the first batch that has records, plus as many subsequent batches as the limits allow. Return the messages and the end
    position of the last converted batch.

    :raises ApiError: if the first batch with records cannot be converted. An error in a later batch is reported by the next fetch.
    """
    messages = bytearray()
    end = 0
    try:
        for position, header in iter_headers(batches):
            records_max -= header.record_count
            if messages and records_max < 0:
                break
            more = down_convert(batches, position, header, magic, from_offset, budget)
            if messages and len(messages) + len(more) > bytes_max:
                break
            if more:
                messages += more
                end = position + header.size_bytes
    except ApiError:
        if not messages:
            raise
    return bytes(messages), end
