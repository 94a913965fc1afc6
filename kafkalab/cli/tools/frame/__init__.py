"""What all of Kafka's tools share. Start at command.py, which defines a tool, and parser.py, which reads its options as Java does."""
