"""Funding charters, which disclose who pays for a course and the interests of its trainers.

A FundingCharter, with its FundingLines and ProgrammeInterests, is sent for signature, signed and then
published, which puts its course online. Funder is a paying organisation, and CharterText is the network's
policy text. services/ holds the write operations, and register.py builds the public funding register.
ledger.py reads what the invoices of a line have received.

Signing freezes the content (see docs/funding-charter.md), its checksum and its PDF, which `manage.py
verify_charters` checks. A later change requires a new version, and the site meanwhile shows what was signed.

Only a company's money calls for a signature. It is given through a personal link, because a network may have
one staff account, by somebody who is neither the author nor a speaker. The independence thresholds warn or
block. The legal filing of a gift does neither, because it is the company's duty. Its thresholds default to
the arrêté of 7 August 2020. Its working days are Monday to Friday, less the public holidays of the next
session's department, which never gives a later deadline than the law's « jours ouvrables ».

A signing link signs only the checksum of what it showed. Staff type the signer's address, so the signed PDF
also goes to the president on file and to any officer of the same name. A charter for a future year can be
published once the next session is in that year. Declarations of interests made in Mon espace are private, and
never reused for a course.

A company is billed for a seat only as the employer, once its fees are in the register. No document is issued
to another payer whose billing e-mail address is at a company.
"""
