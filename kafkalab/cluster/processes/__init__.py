"""Process utilities: RPC to child processes, signals, logging and garbage collector tuning."""
