"""The kinds of e-mail sent about erasure requests and inactive accounts."""

from cms.mail import kinds

#: The body is cleared once it is sent, and the recipient's address soon after (services/erasure_notices.py).
ERASURE_NOTICE_KIND = "privacy.erased"

kinds.register(ERASURE_NOTICE_KIND, "Effacement fait", is_secret=True, is_security_warning=True)
kinds.register(
    "privacy.request_received", "Demande d’effacement reçue", permission="privacy.view_erasurerequest"
)
kinds.register(
    "privacy.request_refused", "Demande d’effacement refusée", permission="privacy.view_erasurerequest"
)
kinds.register("privacy.inactive_account", "Compte bientôt supprimé")
