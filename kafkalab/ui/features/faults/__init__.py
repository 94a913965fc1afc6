"""Breaks nodes, links, disks and clocks, and heals them."""
