"""The page of a broker or controller."""
