"""File naming and small metadata files for log directories, in Kafka's formats. Start at directory_names.py."""
