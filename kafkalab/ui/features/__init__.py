"""One package for each feature of the window. Start at its feature.py, which installing.py calls. Features do not import each other."""
