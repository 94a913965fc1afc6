"""Captured requests: what nodes keep of them, and how they are read, worded, filtered, followed and exported."""
