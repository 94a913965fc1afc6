"""Groups that use the consumer protocol (KIP-848), in which the coordinator assigns the partitions. Start at groups.py.

Members send heartbeats with their subscription and owned partitions. A subscription or topic change increments the *group epoch*. An
assignor then computes the *target assignment* for that epoch.

Each member moves to its target assignment independently. The member first revokes any partitions that are no longer assigned to it, and
then moves to the new epoch. It receives each new partition as soon as the previous owner has revoked that partition. A member has to wait
only if one of its new partitions is still owned by another member.
"""
