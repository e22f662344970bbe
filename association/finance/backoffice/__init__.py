"""Back-office screens of the ledger."""
