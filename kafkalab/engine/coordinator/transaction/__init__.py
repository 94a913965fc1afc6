"""The transaction coordinator. It tracks which producer owns each transactional id, and commits or aborts transactions. Start at
service.py.

Each broker has one :class:`TransactionCoordinator`. The UI draws the transaction state diagram from the table in ``states.py``.
"""

from kafkalab.engine.coordinator.transaction.service import TransactionCoordinator
from kafkalab.engine.coordinator.transaction.shard import AddedPartitions
from kafkalab.engine.coordinator.transaction.states import VALID_PREVIOUS, TransactionState
from kafkalab.engine.coordinator.transaction.transitions import ProducerIdAndEpoch

__all__ = ["VALID_PREVIOUS", "AddedPartitions", "ProducerIdAndEpoch", "TransactionCoordinator", "TransactionState"]
