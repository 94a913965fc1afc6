"""What the pages and dialogs share that ask the cluster, or change it."""
