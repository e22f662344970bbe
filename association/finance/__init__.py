"""The ledger: invoices, credit notes, payments, refunds and write-offs, for dues and for training.

The amounts of an invoice never change. Its balance is its total minus its credit notes, its write-offs and
the payments allocated to it, and is never negative: money that no invoice needs is the customer's credit,
which stays on the payment until it is allocated or refunded. Dues and training point at the ledger, which
knows nothing of them.

- Balances and states are computed in querysets.py, and nowhere else. A screen reads what a customer owes and
  its credit from `Account`, in customer_accounts.py.
- `take_number()` numbers every document. A new series goes in `Series`, whose values are the prefixes.
- The PDF of an invoice is stored as it was issued. Hand it out with `get_invoice_pdf()`, never with
  `render_invoice()`. It is a Factur-X, which stays tagged although the library drops its PDF/UA identifier.
- The buyer's SIRET, service code and order number can be corrected after issue, because a hospital often
  gives them only after seeing the invoice. The former PDF is kept. Names, amounts and the SIREN never change.
"""
