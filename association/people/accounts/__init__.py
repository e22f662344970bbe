"""Authentication: allauth customisation, second factors, OpenID Connect, and staff roles.

Staff hold each role between two dates (`RoleAssignment`), and the groups of their account are synchronised
with those roles. Every back office request requires a current role and, in production, a second factor
(middleware.py). The allauth entry points are `adapter.AccountAdapter` and `second_factors.MFAAdapter`.

Sign-up is open. Anybody but staff may sign in with a code sent by e-mail, because whoever reads the mailbox
could reset the password anyway.
"""
