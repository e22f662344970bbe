"""Newsletters: their content (issues), their recipients (audiences) and their delivery (sending).

Deliveries have their own table and queue, so that a campaign of thousands never delays a password reset.
"""
