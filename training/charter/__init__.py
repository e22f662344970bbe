"""Funding charters, which disclose who pays for a course and the interests of its trainers.

A FundingCharter, with its FundingLines and ProgrammeInterests, is sent for signature, signed and then
published, which puts its course online. Funder is a paying organisation, and CharterText is the network's
policy text. services/ holds the write operations, and register.py builds the public funding register.

Signing freezes the content (see docs/funding-charter.md), its checksum and its PDF, which `manage.py
verify_charters` checks. A later change requires a new version, and the site meanwhile shows what was signed.
"""
