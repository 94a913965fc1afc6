"""The dialogs of the frame, and the bases of the features' dialogs."""
