"""Consumer groups: their table, offsets and rebalances. Start at feature.py."""
