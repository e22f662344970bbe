"""The kinds of e-mail that working groups send."""

from cms.mail import kinds

kinds.register(
    "groups.message",
    "Message à un groupe de travail",
    resend_advice="Écrivez de nouveau à cette personne, avec « Reprendre un message ».",
)

MEETING_MAIL_KIND_LABELS = {
    "convocation": "Convocation à une réunion de groupe",
    "meeting_changed": "Réunion de groupe modifiée",
    "meeting_cancelled": "Réunion de groupe annulée",
    "invitation_withdrawn": "Convocation à une réunion de groupe retirée",
    "meeting_reminder": "Relance pour une réunion de groupe",
}

for name, label in MEETING_MAIL_KIND_LABELS.items():
    kinds.register(
        f"groups.{name}", label, resend_advice="Relancez la personne depuis la fiche de la réunion."
    )
kinds.register("groups.added", "Ajout à un groupe de travail")
kinds.register(
    "groups.join_confirmation", "Confirmation d’une demande pour rejoindre un groupe", is_secret=True
)
kinds.register(
    "groups.join_request",
    "Demande pour rejoindre un groupe",
    resend_advice="Répondez à la demande depuis la fiche du groupe.",
)
kinds.register("groups.join_declined", "Refus d’une demande pour rejoindre un groupe")
kinds.register("groups.digest", "Nouveaux documents et comptes rendus d’un groupe")
