"""Membership dues: rates, calls for payment, reductions, and the effect of arrears on voting rights.

DuesRate is what a college pays for a year, and Due is what one member owes. Calling a due (appel de
cotisation) issues an invoice: its payments, reminders and credit notes are in `association.finance`.

Arrears suspend a vote only if the settings say so, and never change the status of a membership.
"""
