"""The log of one replica: appends, leader epochs, flushing, retention and recovery. Start at log.py."""
