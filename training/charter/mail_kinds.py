"""The kinds of e-mail sent about funding charters."""

from cms.mail import kinds

kinds.register(
    "charter.interests",
    "Liens d’intérêts pour une formation",
    resend_advice="Écrivez de nouveau à la personne, depuis la charte de la formation.",
)
kinds.register(
    "charter.signed",
    "Charte de formation signée au nom de quelqu’un",
    resend_advice="La charte signée est sur sa fiche : transmettez-la.",
    is_security_warning=True,
)
