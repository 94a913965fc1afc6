"""The Records view: browse, search and follow the records of a topic. Start at feature.py."""
