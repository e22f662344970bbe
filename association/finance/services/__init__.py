"""Services that write to the ledger. Each locks payments, then invoices, the journal, then a series."""
