"""The kinds of e-mail sent about funding charters."""

from cms.mail import kinds

kinds.register(
    "charter.interests",
    "Liens d’intérêts pour une formation",
    resend_advice="Renvoyez la demande depuis le dossier de financement de la formation.",
)
kinds.register(
    "charter.signed",
    "Dossier de financement signé au nom d’une personne",
    resend_advice="Téléchargez le dossier signé depuis sa fiche et transmettez-le.",
    is_security_warning=True,
)
kinds.register("charter.turn", "Avancement d’un dossier de financement")
