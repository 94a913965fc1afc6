"""Finds exceptions in the lines that a program prints, and tells the program's own code from library code. Start at text_reader.py."""
