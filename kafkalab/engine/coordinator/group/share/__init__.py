"""Share groups (KIP-932): their members, their assignment, and the partitions for which the share coordinator has a state."""
