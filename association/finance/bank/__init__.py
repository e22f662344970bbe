"""Bank reconciliation: the credits of a statement are stored once, matched, and recorded as payments."""
