"""The file system as logs see it: real disks, and disks with simulated faults."""
