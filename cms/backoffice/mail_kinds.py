"""The kinds of e-mail that the back office itself sends."""

from cms.mail import kinds

kinds.register(
    "backoffice.security_alert",
    "Alerte de sécurité",
    is_security_warning=True,
    permission="security.view_securityevent",
)
