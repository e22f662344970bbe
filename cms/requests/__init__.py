"""Requests: the network asks somebody for an answer, which they give through a personal link.

An app keeps its requests and their answers in its own table, which extends `models.Request`, and declares a
`kinds.RequestKind`. `services.py` holds the life of every request, and `sending.py` its e-mails. See
docs/requests.md.
"""
