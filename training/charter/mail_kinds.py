"""The kinds of e-mail sent about funding charters."""

from cms.mail import kinds

kinds.register(
    "charter.interests",
    "Liens d’intérêts pour une formation",
    instead="Renvoyez la demande depuis le dossier de financement de la formation.",
)
kinds.register(
    "charter.signed",
    "Dossier de financement signé au nom d’une personne",
    instead="Téléchargez le dossier signé depuis sa fiche et transmettez-le.",
    warning=True,
)
