"""The simulated cluster and clients of a puzzle. Only this package loads the engine. Start at game.py."""
