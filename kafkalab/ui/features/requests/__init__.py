"""The place Requests: what clients have asked and brokers have answered."""
