"""The painting of the Log picture, and its mouse and keyboard."""
