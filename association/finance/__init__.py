"""The ledger: invoices, credit notes, payments, refunds and write-offs, for dues and for training.

An issued invoice never changes. Its balance is its total minus its credit notes, its write-offs and the
payments allocated to it, and is never negative: money that no invoice needs is the customer's credit, which
stays on the payment until it is allocated or refunded. Dues and training point at the ledger, which knows
nothing of them.
"""
