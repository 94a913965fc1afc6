"""The clusters that the window remembers: folders with their options, and addresses of other clusters."""
