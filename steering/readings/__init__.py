"""Procedures and founding texts, acknowledged by those they bind."""
