"""The kinds of e-mail sent about subscriptions."""

from cms.mail import kinds

kinds.register(
    "letters.ask",
    "Abonnement à une newsletter, à confirmer",
    is_secret=True,
    resend_advice="La personne peut refaire sa demande sur le site.",
)
