"""Sign-in with Pro Santé Connect, the French OpenID Connect provider for health professionals.

Users are identified by their RPPS number, never by an e-mail claim. The entry points are
`provider.ProSanteConnect`, `adapter.SocialAccountAdapter` and `views`, all built on django-allauth.

This sign-in counts as one factor, because the level eidas1 guarantees no second one. A card opens an existing
account only after its signed-in owner has linked it, because staff could type their own RPPS number on any
record.
"""
