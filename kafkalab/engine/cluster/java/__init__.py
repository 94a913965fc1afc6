"""Runs Apache's own Java programs beside a cluster. Imported only when one is started."""
