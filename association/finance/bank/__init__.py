"""Bank reconciliation: the credits of a statement are stored once, matched with invoices, and become payments."""
