"""What the nodes report to those who watch them. Start at hub.py, which carries the events of events.py and the gauges of levels.py."""
