"""Bank reconciliation: the lines of a statement are stored once, matched, and recorded in the ledger."""
