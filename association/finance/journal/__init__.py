"""The accountant's journal: entries stored as operations happen, their export, and the closing of a year.

Each service of the ledger posts its own entries through posting.py. An entry copies its accounts and names,
and never changes. One that is dated in a closed year is booked on the first open day. Imported history goes
to the journal HI, which counts in balances and is never exported.

Each line of the customers' account names an invoice, or a payment for its credit. A later line reuses the
account and the customer code of the first, so a merge or a new setting leaves no account unbalanced. Debtors
at a date are the sums of these lines, so moving a payment between invoices posts an entry too.
"""
