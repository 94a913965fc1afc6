"""What the features for topics and groups share."""
