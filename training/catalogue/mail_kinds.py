"""The kinds of e-mail that the catalogue sends."""

from cms.mail import kinds

kinds.register(
    "catalogue.alert_asked",
    "Confirmation d’une alerte sur les dates d’une formation",
    is_secret=True,
    has_unverified_recipient=True,
    resend_advice="La personne peut refaire sa demande sur la page de la formation.",
)
kinds.register("catalogue.alert", "Inscriptions ouvertes à une formation")
