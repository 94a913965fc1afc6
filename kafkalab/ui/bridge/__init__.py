"""The window's only way to a running cluster. Start at event_pump.py for what comes in, and command_gateway.py for what goes out."""
