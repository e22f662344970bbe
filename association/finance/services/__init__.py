"""Services that write to the ledger. Each locks payments first, then invoices, then a number series."""
