"""Records in files: export and import as JSON Lines and CSV."""
