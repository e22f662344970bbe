"""The recipients of newsletters: segments, contacts, subscription preferences and the suppression list.

The models are Segment, Contact, SubscriptionPreference (a subscription or an opt-out) and Suppression. Only
services/recipients.py decides who receives a newsletter and why. The editor's recipient count, the mailing
and the « Pourquoi cette personne ? » page all use it.
"""
