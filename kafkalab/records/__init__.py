"""Records as a user meets them: read, searched, decoded, written and exported over the wire. Nothing here imports Qt."""
