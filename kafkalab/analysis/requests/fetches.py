"""Uses captured requests to track the offsets that were delivered to consumers."""

from collections import defaultdict
from collections.abc import Collection

from kafkalab.analysis.requests.partitions import name_of_topic, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiRole


class Fetches:
    """Tracks the fetch and share fetch requests for the given topics."""

    def __init__(self, topics: Collection[str]) -> None:
        self._topics = topics
        self.positioned: set[TopicPartition] = set()
        """The partitions for which a consumer has determined its start offset. The consumer will receive any records produced to these
        partitions from now on.
        """
        self.delivered: defaultdict[TopicPartition, set[int]] = defaultdict(set)

    def take(self, row: Row) -> None:
        """Process a request, which may still be waiting for its response."""
        if row.role is not ApiRole.READ or not self._topics:
            return
        # A share consumer's start offset is known once its first ShareFetch succeeds, because the broker chooses that offset while handling
        # the request.
        if row.api == "ShareFetch" and row.is_delivered and not row.error_code and (request := row.decoded_request) is not None:
            for topic in request.topics:
                self.positioned.update(TopicPartition(name_of_topic(row, topic), entry.partition_index) for entry in topic.partitions)
        for details in partitions_of(row):
            if details.topic not in self._topics or details.error_code:
                continue
            partition = TopicPartition(details.topic, details.partition)
            self.positioned.add(partition)
            if not row.is_delivered:
                continue
            if details.acquired is not None:
                self.delivered[partition].update(*details.acquired)
            elif details.batches:
                # If the last batches in the response were not captured, assume that the response included everything up to the high
                # watermark.
                end = details.offset if details.is_cut else details.batches[-1].header.last_offset + 1
                self.delivered[partition].update(range(max(details.asked_offset, details.batches[0].header.base_offset), end))
