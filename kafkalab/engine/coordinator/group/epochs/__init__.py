"""What consumer groups and streams groups share: the coordinator assigns, and each member follows from epoch to epoch."""
