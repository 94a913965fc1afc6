"""Writing, resending, generating, importing and exporting records."""
