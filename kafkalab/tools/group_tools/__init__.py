"""What the tools for consumer groups, share groups and streams groups share."""
