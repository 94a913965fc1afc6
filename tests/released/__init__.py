"""Tests that programs which use what release 1.5's manual shows still work."""
