"""The logs on disk, in Kafka's formats. Start at partition/log.py, which is one replica's log.

``segments`` has its files and indexes, ``producers`` detects duplicates, and ``compaction`` is the cleaner. ``manager`` owns all logs of a
broker, and reader.py reads them from outside a node.
"""
