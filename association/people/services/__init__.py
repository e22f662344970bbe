"""Services that change people and accounts.

They cover account linking and recovery, e-mail addresses, affiliations, consents, declarations of interests,
staff roles and imports. Most run in a transaction and write to the audit log.
"""
