"""Projects whose services are listed in a Procfile."""
