"""Segments: files of batches with their indexes."""
