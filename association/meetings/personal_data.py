"""The personal data held by date polls."""

from association.meetings.schedule import format_meeting_time
from cms.privacy.table_policies import Erasure, declare_table

POLL_POLICY = {
    "purpose": "Choisir la date d’une réunion",
    "retention": "Jusqu’au choix de la date, au plus tard jusqu’à la dernière date proposée",
}

declare_table(
    "meetings.DatePollInvitee",
    "Disponibilités indiquées dans un sondage de dates",
    **POLL_POLICY,
    erasure=Erasure.DELETE,
    person=("person",),
    export_columns={
        "Sondage": "poll",
        "Répondu le": "answered_at",
        "Réponses": lambda row: " ; ".join(
            f"{format_meeting_time(slot)} : {row.Answer(row.answers[slot.key]).label}"
            for slot in row.poll.slots
            if slot.key in row.answers
        ),
    },
    related=("poll",),
)
declare_table(
    "meetings.DatePoll",
    "Sondage de dates dont l’objet cite la personne",
    **POLL_POLICY,
    erasure=Erasure.ANONYMISE,
    texts=("title", "owner_name"),
)
