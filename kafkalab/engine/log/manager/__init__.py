"""All logs of a broker, and the log directories that hold them."""
