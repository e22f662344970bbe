"""Resignations, with the letter that the member sent. The entry point is in services.py."""
