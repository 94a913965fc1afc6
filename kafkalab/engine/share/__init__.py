"""Share groups on the leader of a partition (KIP-932): sessions, acquisition locks, acknowledgements and dead letters."""
