"""Newsletters: their content (issues), their recipients (audiences) and their delivery (sending)."""
