"""Writing records: drafts, templates, and the producer that sends them."""
