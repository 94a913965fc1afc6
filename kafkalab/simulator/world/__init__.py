"""The simulated cluster and its environment: time, network, disks and machines. Start at world.py."""
