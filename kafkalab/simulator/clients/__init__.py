"""Simulated clients that use the Kafka protocol over the simulated network and record what they observe. Start at producer.py.

Each client runs on its own machine with its own event loop. Like real Kafka clients, they refresh metadata and retry requests in their
original order until a deadline. If a request gets no response, its outcome is recorded as unknown rather than as failed.
"""

from kafkalab.simulator.clients.consumer import SimConsumer
from kafkalab.simulator.clients.copier import SimCopier
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.clients.member import SimMember
from kafkalab.simulator.clients.producer import SimProducer
from kafkalab.simulator.clients.transactor import SimTransactor
from kafkalab.simulator.world.admin import SimAdmin
from kafkalab.simulator.world.client import SimClient

__all__ = ["SimAdmin", "SimClient", "SimConsumer", "SimCopier", "SimEpochMember", "SimMember", "SimProducer", "SimTransactor"]
