"""The cluster's metadata as each node sees it. Start at image.py, which loader.py builds from the metadata log."""
