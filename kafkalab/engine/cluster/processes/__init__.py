"""Child processes that carry out calls, and the signals, log and garbage collector of a process."""
