"""The private names of allauth that we use for lack of a public equivalent.

Nothing is replaced here. Any release of allauth may move these names, so its version is pinned and other
modules import them from this one.
"""

# Counts an accepted invitation or a new second factor as an authentication of the session.
from allauth.account.internal.flows.login import record_authentication

# The session key of the request that waits for a reauthentication, and the test for needing one. The public
# decorator would store that request, passwords included, in the session.
from allauth.account.internal.flows.reauthentication import STATE_SESSION_KEY, is_reauthentication_required

# A used one-time code must be recognised in every spelling that allauth accepts.
from allauth.core.internal.cryptokit import normalize_user_code

# The pending WebAuthn challenge, which two simultaneous requests must not both use.
from allauth.mfa.webauthn.internal.auth import get_state

# The steps of allauth's check of an ID token, whose whole allows no difference between two clocks.
from allauth.socialaccount.internal.jwtkit import fetch_key, lookup_kid_jwk, verify_jti

__all__ = [
    "STATE_SESSION_KEY",
    "fetch_key",
    "get_state",
    "is_reauthentication_required",
    "lookup_kid_jwk",
    "normalize_user_code",
    "record_authentication",
    "verify_jti",
]
