"""Projects whose services are listed in a Procfile. Start at procfile.py."""
