"""Funding charters, which disclose who pays for a course and the interests of its trainers.

A FundingCharter, with its FundingLines and ProgrammeInterests, is sent for signature, signed and then
published, which puts its course online. Funder is a paying organisation, and CharterText is the network's
policy text. services/ holds the write operations, and register.py builds the public funding register.

Signing freezes the content (see docs/funding-charter.md), its checksum and its PDF, which `manage.py
verify_charters` checks. A later change requires a new version, and the site meanwhile shows what was signed.

Only a company's money calls for a signature. It is given through a personal link, because a network may have
one staff account, by somebody who is neither the author nor a speaker. The independence thresholds warn or
block. The legal filing of a gift does neither, because it is the company's duty.
"""
