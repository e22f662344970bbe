"""Billing of training courses: quotes, agreements, invoices, credit notes and payments.

Registering for a paid course creates a `Fee`, which stores that day's price and who pays. `services.issuing`
turns the fees of a session into billing documents (`BillingDocument`), one per payer. An issued document
never changes: an invoice is corrected by issuing a credit note and then a new invoice. The app does no
bookkeeping. The accountant exports a sales report instead.
"""
