"""The UI for writing, resending, generating, importing and exporting records. Start at feature.py."""
