"""Any command of the cluster: typed into the palette, or put together in a general dialog."""
