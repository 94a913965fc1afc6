"""Per-log state for idempotent and transactional producers. Start at producer_state.py."""
