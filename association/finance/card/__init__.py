"""Payment by card through HelloAsso Checkout. Cards are entered on HelloAsso's page, never here.

A payment is recorded only when HelloAsso's API returns it as authorised, with our amount and our random
reference. The payer's return, a notification and a periodic job all prompt that reading, and none is trusted.
The API has no state for the outcome of a dispute, so that is inferred from the state that follows.
"""
