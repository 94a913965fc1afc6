"""Records as a table. A column is a field path, as in a filter.

Start at survey.py, which counts and sorts a stream of records, using tally.py, histogram.py and ranking.py. Its results are in results.py.
choice.py picks the columns that a topic opens with. columns.py, conditions.py and results.py are light enough for the UI process.
"""
