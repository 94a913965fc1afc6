"""The page on which a puzzle is played. Start at feature.py."""
