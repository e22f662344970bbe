"""The personal data declarations for meetings: agendas, documents, minutes and texts that name a person."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.governance.models import (
    AgendaDocument,
    AgendaItem,
    Meeting,
    Participant,
    Presence,
    ReplacedMinutes,
)
from cms.backoffice.soft_deletion import declare_soft_deletable
from cms.privacy.mentions import Mentions
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PROCESSING_PURPOSE = (
    "Réunir les instances de l’association, et pouvoir prouver que leurs décisions sont régulières"
)
#: The retention policy for the records of a body's decisions.
MINUTES_RETENTION_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Sans limite : archives de l’association",
    "erasure": Erasure.KEEP,
    "reason": "Le procès-verbal prouve ce qu’une instance a décidé et qui y siégeait : c’est une "
    "archive de l’association. S’il cite la personne à tort, il est corrigé à la main.",
}
TEXTS_RETENTION_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Aussi longtemps que l’instance",
    "erasure": Erasure.ANONYMISE,
}


def describe_meeting_of(item: AgendaItem) -> str:
    """Name an item's meeting. Staff must know that a passage is confidential before they hand it over."""
    return f"{item.meeting} (point confidentiel)" if item.is_confidential else str(item.meeting)


def get_subject_meetings(subject: Subject) -> QuerySet[Meeting]:
    """Return the meetings that a person created, or whose minutes or text fields name them."""
    attended = Presence.objects.filter(person=subject.person_id or 0).values("participant__meeting")
    texts = (
        "title",
        "place",
        "convocation_note",
        "signer_name",
        "signer_office",
        "cancellation_reason",
        "outside_convocation",
        "later_changes",
    )
    named = Mentions(subject).rows(Meeting.objects.all(), *texts)
    convened = Participant.objects.filter(person=subject.person_id or 0).values(
        "meeting"
    )  # The minutes also list absentees.
    took_part = Q(pk__in=attended) | Q(pk__in=convened) | Q(president=subject.person_id or 0)
    in_minutes = took_part & Q(state__in=(Meeting.State.DRAFTED, Meeting.State.APPROVED))
    return Meeting.objects.filter(
        in_minutes | Q(created_by=subject.user_id or 0) | Q(pk__in=named.values("pk"))
    )


declare_table(
    "governance.Meeting",
    "Séances préparées par la personne, ou dont le procès-verbal la nomme",
    **MINUTES_RETENTION_POLICY,
    rows=get_subject_meetings,
    is_staff_work=True,
    export_columns={
        "Instance": "body",
        "Séance": "title",
        "Date": "starts_at",
        "Lieu": "place",
        "Message d’accompagnement": "convocation_note",
        "Signataire de la convocation": "signer_name",
        "Qualité du signataire": "signer_office",
        "Convoquée hors du site": "outside_convocation",
        "Changements depuis la convocation": "later_changes",
        "Procès-verbal": lambda row: f"Version {row.minutes_version}" if row.has_minutes else "",
        "Motif d’annulation": "cancellation_reason",
    },
)
declare_table(
    "governance.ReplacedMinutes",
    "Versions signées, puis remplacées, d’un procès-verbal qui nomme la personne",
    **MINUTES_RETENTION_POLICY,
    rows=lambda subject: ReplacedMinutes.objects.filter(meeting__in=get_subject_meetings(subject)),
    export_columns={"Séance": "meeting", "Version": "version", "Remplacé le": "replaced_at"},
)
declare_table(
    "governance.Officer",
    "Présidence, secrétariat ou dépouillement d’une séance, au nom de la personne",
    **MINUTES_RETENTION_POLICY,
    texts=("name",),
    export_columns={
        "Séance": "meeting",
        "Rôle": "role",
        "Nom": "name",
        "Depuis": "since",
        "Jusqu’à": "until",
    },
)
declare_table(
    "governance.Approval",
    "Ordres du jour validés et procès-verbaux signés par la personne",
    **MINUTES_RETENTION_POLICY,
    person=("person",),
    account=("requested_by",),
    texts=("name", "comment"),
    export_columns={
        "Séance": "meeting",
        "Objet": "subject",
        "Validé ou signé le": "approved_at",
        "Modification demandée": "comment",
    },
)
declare_table(
    "governance.AgendaItem",
    "Points d’un ordre du jour, ou d’un procès-verbal, qui citent la personne",
    **MINUTES_RETENTION_POLICY,
    texts=("title", "notes"),
    export_columns={"Séance": describe_meeting_of, "Point": "title", "Résumé des débats": "notes"},
    related=("meeting__body",),
)
declare_table(
    "governance.AgendaDocument",
    "Documents de séance déposés par la personne, ou dont le titre la cite",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que la séance",
    erasure=Erasure.ANONYMISE,
    account=("uploaded_by",),
    texts=("title",),
    export_columns={"Séance": "item__meeting", "Titre": "title", "Joint le": "uploaded_at"},
)
declare_table(
    "governance.Body",
    "Présentation d’une instance qui cite la personne",
    **TEXTS_RETENTION_POLICY,
    texts=("mission",),
)
declare_table(
    "governance.Seat", "Intitulé d’un siège qui cite la personne", **TEXTS_RETENTION_POLICY, texts=("label",)
)
declare_table(
    "governance.UsualItem",
    "Ordre du jour habituel d’une instance qui cite la personne",
    **TEXTS_RETENTION_POLICY,
    texts=("title",),
)
declare_no_personal_data(
    "governance",
    EmailBatch="the keys of those to write to, forgotten once it is done",
    QuorumRecord="figures, and the member of staff who stamped",
)
declare_soft_deletable(AgendaItem, "Points retirés d’un ordre du jour")
declare_soft_deletable(AgendaDocument, "Documents de séance retirés")
