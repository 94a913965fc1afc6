"""The Trace page, which follows a value across topics and applications. Start at feature.py."""
