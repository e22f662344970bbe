"""The kinds of e-mail sent about funding charters."""

from cms.mail import kinds

kinds.register(
    "charter.interests",
    "Liens d’intérêts pour une formation",
    resend_advice="Renvoyez la demande depuis le dossier de financement de la formation.",
)
kinds.register(
    "charter.received",
    "Montants reçus à confirmer",
    resend_advice="Enregistrez de nouveau les montants reçus, depuis le dossier de financement.",
)
kinds.register(
    "charter.signed",
    "Dossier de financement signé",
    resend_advice="Téléchargez le dossier signé depuis sa fiche et transmettez-le.",
    is_security_warning=True,
)
kinds.register("charter.turn", "Avancement d’un dossier de financement")
kinds.register(
    "charter.to_sign",
    "Dossier de financement à signer",
    resend_advice="Renvoyez le lien de signature depuis le financement de la formation.",
)
