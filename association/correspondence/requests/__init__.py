"""Requests (`cms.requests`) to people and organisations: their kinds, and their place on each record."""
