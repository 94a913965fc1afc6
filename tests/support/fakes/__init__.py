"""Stand-ins for brokers, nodes, disks and other neighbours of the code under test."""
