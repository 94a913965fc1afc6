"""What each step in the undo history expects to find, and the check that precedes Undo and Redo. Start at expectation.py."""
