"""The cluster's side of the programs that KafkaLab runs: their reports, output and source files. Start at book.py."""
