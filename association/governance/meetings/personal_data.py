"""What meetings of the bodies hold of people: agendas, papers, minutes, and texts that cite somebody."""

from django.db.models import Q

from association.governance.models import AgendaDocument, AgendaItem, Meeting, Participant, Presence
from cms.backoffice.removed_rows import declare_removable
from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.mentions import Mentions

WHY = "Réunir les instances de l’association, et pouvoir prouver que leurs décisions sont régulières"
#: What is kept of what a body decided.
MINUTES = {
    "why": WHY,
    "kept": "Sans limite\u00a0: archives de l’association",
    "erasure": Erasure.KEEP,
    "reason": "Le procès-verbal prouve ce qu’une instance a décidé et qui y siégeait\u00a0: c’est une "
    "archive de l’association. S’il cite la personne à tort, il est corrigé à la main.",
}
TEXTS = {"why": WHY, "kept": "Aussi longtemps que l’instance", "erasure": Erasure.ANONYMISE}


def meetings_of(subject):
    """Those they prepared, those whose minutes name them, those whose texts do."""
    sat = Presence.objects.filter(person=subject.person_id or 0).values("participant__meeting")
    texts = ("title", "place", "convocation_note", "cancelled_because")
    named = Mentions(subject).rows(Meeting.objects.all(), *texts)
    called = Participant.objects.filter(person=subject.person_id or 0).values("meeting")  # or as absent
    minuted = (Q(pk__in=sat) | Q(pk__in=called)) & ~Q(minutes="")
    return Meeting.objects.filter(minuted | Q(created_by=subject.user_id or 0) | Q(pk__in=named.values("pk")))


declare_table(
    "governance.Meeting",
    "Séances préparées par la personne, ou dont le procès-verbal la nomme",
    **MINUTES,
    rows=meetings_of,
    handled=True,
    describe={
        "Instance": "body",
        "Séance": "title",
        "Le": "starts_at",
        "Lieu": "place",
        "Mot joint à la convocation": "convocation_note",
        "Procès-verbal": "minutes",
        "Motif d’annulation": "cancelled_because",
    },
)
declare_table(
    "governance.Officer",
    "Présidence, secrétariat ou dépouillement d’une séance, au nom de la personne",
    **MINUTES,
    texts=("name",),
    describe={"Séance": "meeting", "Rôle": "role", "Nom": "name", "Depuis": "since", "Jusqu’à": "until"},
)
declare_table(
    "governance.AgendaItem",
    "Points d’un ordre du jour, ou d’un procès-verbal, qui citent la personne",
    **MINUTES,
    texts=("title", "said"),
    describe={"Séance": "meeting", "Point": "title", "Dit en séance": "said"},
)
declare_table(
    "governance.AgendaDocument",
    "Documents de séance déposés par la personne, ou dont le titre la cite",
    why=WHY,
    kept="Aussi longtemps que la séance",
    erasure=Erasure.ANONYMISE,
    account=("uploaded_by",),
    texts=("title",),
    describe={"Séance": "item__meeting", "Titre": "title", "Joint le": "uploaded_at"},
)
declare_table(
    "governance.Body", "Présentation d’une instance qui cite la personne", **TEXTS, texts=("mission",)
)
declare_table("governance.Seat", "Intitulé d’un siège qui cite la personne", **TEXTS, texts=("label",))
declare_table(
    "governance.UsualItem",
    "Ordre du jour habituel d’une instance qui cite la personne",
    **TEXTS,
    texts=("title",),
)
declare_without_people(
    "governance",
    EmailBatch="the keys of those to write to, forgotten once it is done",
    QuorumStamp="figures, and the member of staff who stamped",
)
declare_removable(AgendaItem, "Points retirés d’un ordre du jour")
declare_removable(AgendaDocument, "Documents de séance retirés")
