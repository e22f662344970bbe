"""Billing of training courses and events: fees, quotes and agreements.

Registering for a paid course creates a `Fee`, which stores that day's price and who pays. A training is
owed afterwards, for the hours attended; an event has a flat price, owed from sign-up. `services.issuing`
turns the fees of a session into one document per payer: a quote or an agreement (`BillingDocument`), or an
invoice of the ledger (`association.finance`), which then handles its payments and credit notes.

An event has no training agreement, and cannot claim the VAT exemption of training. Quotes and agreements are
stored as they were issued: hand them out with `get_billing_pdf()`.
"""
