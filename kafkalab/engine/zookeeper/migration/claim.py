"""Lets a KRaft controller take over the ``/controller`` znode from the ZooKeeper-mode brokers, and release it later.

Taking over increments ``/controller_epoch``, which fences the previous controller. It also makes ``/controller`` a persistent znode, so
that no broker can be elected controller. The ``/migration`` znode is created on the first takeover, and exists until a rollback returns
control to the brokers.
"""

from typing import Final, NamedTuple

from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths, values
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree

CLAIMED_PATHS: Final = (paths.CONTROLLER_EPOCH, paths.CONTROLLER, paths.MIGRATION)
"""The znodes that a KRaft controller reads before it takes over ``/controller``. They must be read in this order.

The takeover is a conditional write that checks the version of ``/controller_epoch``. It fails if another controller has been elected since
these znodes were read.
"""


class ControllerClaim(NamedTuple):
    """The ZooKeeper operations that a KRaft controller runs to take over ``/controller``, and the resulting state of
    ``/controller_epoch``.
    """

    operations: list[ZkRequest]
    controller_epoch: int
    epoch_version: int


def migration_value(node_id: int, kraft_epoch: int, offset: int = -1, offset_epoch: int = -1) -> bytes:
    """Encode the contents of the ``/migration`` znode, which records how much of the metadata log has been written to ZooKeeper."""
    return values.to_json(
        {
            "version": 0,
            "kraft_controller_id": node_id,
            "kraft_controller_epoch": kraft_epoch,
            "kraft_metadata_offset": offset,
            "kraft_metadata_epoch": offset_epoch,
        }
    )


def claiming_epoch(tree: CopiedTree) -> int:
    """Return the quorum epoch of the KRaft controller that owns ``/controller``, or -1 if no KRaft controller owns it."""
    _, kraft_epoch = values.controller_of(tree.data(paths.CONTROLLER)) or (-1, -1)
    return kraft_epoch


def is_claimed(tree: CopiedTree) -> bool:
    """Whether a KRaft quorum currently holds the controller role in ZooKeeper.

    Both ``/controller`` and ``/migration`` are checked, because an operator may have deleted one of them.
    """
    return paths.MIGRATION in tree.znodes or claiming_epoch(tree) >= 0


def claim(tree: CopiedTree, node_id: int, kraft_epoch: int, wall_ms: int) -> ControllerClaim:
    """Build the ZooKeeper operations for taking over the controller role. The current controller's state is read from ``tree``."""
    old = tree.znodes.get(paths.CONTROLLER_EPOCH)
    version = 0 if old is None else old.version + 1
    # If the stored controller epoch was overwritten, fall back to the znode's version. This works because each election increments both the
    # epoch and the version.
    epoch = (values.controller_epoch_of(tree.data(paths.CONTROLLER_EPOCH)) or version) + 1
    data = str(epoch).encode()
    operations = [
        ZkRequest(OpCode.CREATE, paths.CONTROLLER_EPOCH, data)
        if old is None
        else ZkRequest(OpCode.SET_DATA, paths.CONTROLLER_EPOCH, data, old.version)
    ]
    if paths.CONTROLLER in tree.znodes:
        operations.append(ZkRequest(OpCode.DELETE, paths.CONTROLLER))
    operations.append(ZkRequest(OpCode.CREATE, paths.CONTROLLER, values.controller_value(node_id, wall_ms, kraft_epoch)))
    if paths.MIGRATION not in tree.znodes:
        operations.append(ZkRequest(OpCode.CREATE, paths.MIGRATION, migration_value(node_id, kraft_epoch)))
    return ControllerClaim(operations, epoch, version)


def release(held: ControllerClaim) -> list[ZkRequest]:
    """Build the ZooKeeper operations that release the KRaft controller's claim on ``/controller``, so that the brokers can elect a
    controller again.
    """
    return [
        ZkRequest(OpCode.CHECK, paths.CONTROLLER_EPOCH, version=held.epoch_version),
        ZkRequest(OpCode.DELETE, paths.MIGRATION),
        ZkRequest(OpCode.DELETE, paths.CONTROLLER),
    ]
