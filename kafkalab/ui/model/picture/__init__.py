"""The Log picture without Qt: what its lanes show, and which offsets are in sight."""
