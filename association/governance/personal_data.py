"""The personal data held by governance: mandates, invitations, answers, proxies and presences.

The decisions of a body, and who took part in them, are the association's archives. They are kept when a
person is erased: the mandates and presences then point to an anonymised person.
"""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.governance.meetings.personal_data import PROCESSING_PURPOSE
from association.governance.models import (
    Answer,
    DeclarationFile,
    Mandate,
    Meeting,
    OfficerDetails,
    Participant,
)
from association.governance.prefecture.changes import get_officer_mandates
from association.involvements.year import ISSUED_STATEMENT_NOTICE
from cms.core.dated import ends_after_q
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, active_until, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PREFECTURE_PURPOSE = "Déclarer les dirigeants en préfecture (loi du 1er juillet 1901, article 5)"
ARCHIVE_RETENTION_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Sans limite : archives de l’association, sans le nom après l’effacement",
    "erasure": Erasure.ANONYMISE,
}


def erase_mandates(rows: QuerySet[Mandate], subject: Subject) -> None:
    """Remove an erased person's name from the decisions that gave them their mandates."""
    Mentions(subject).redact_rows(rows, "decision")


def remove_from_upcoming_meetings(rows: QuerySet[Participant], subject: Subject) -> None:
    """Remove an erased person from meetings not yet held: delete guest rows, unlink member rows."""
    upcoming = rows.filter(meeting__state__in=(Meeting.State.DRAFT, Meeting.State.CONVENED))
    upcoming.filter(is_guest=True).delete()
    upcoming.update(person=None)


DELEGATE_TEXTS = ("delegate_name", "delegate_function", "delegate_email")


def get_subject_answers(subject: Subject) -> QuerySet[Answer]:
    """Return the answers for a member the person represents, sent by them, or announcing them."""
    person = subject.person_id or 0
    from_own_account = Q(answered_by=subject.user_id or 0, via=Answer.Via.SPACE)
    named = Q(participant__person=person)
    if (
        subject.is_self_service
    ):  # Until the meeting is closed, a participant row may still name a replaced representative.
        named &= Q(participant__meeting__closed_at__isnull=False)
    as_delegate = Mentions(subject).rows(Answer.objects.all(), *DELEGATE_TEXTS)
    return Answer.objects.filter(
        named | Q(deputy=person) | from_own_account | Q(pk__in=as_delegate.values("pk"))
    )


def erase_from_answers(rows: QuerySet[Answer], subject: Subject) -> None:
    """Remove a delegate. Their address goes with their name, even if other people read it."""
    mentions = Mentions(subject)
    mentions.rows(rows, "delegate_name", "delegate_email").update(delegate_email="")
    mentions.redact_rows(rows, "delegate_name", "delegate_function")


def get_subject_declaration_files(subject: Subject) -> QuerySet[DeclarationFile]:
    """Return the files for the préfecture that were issued while the person was an officer."""
    condition = Q(pk__in=[])
    for mandate in get_officer_mandates().filter(person=subject.person_id or 0):
        condition |= Q(
            issued_documents__issued_on__gte=mandate.start_on,
            issued_documents__issued_on__lt=mandate.end_on or date.max,
        )
    return DeclarationFile.objects.filter(pk__in=DeclarationFile.objects.filter(condition).values("pk"))


def get_represented_name(participant: Participant) -> str:
    """Return the name of the organisation or the seat that a participant was convened for."""
    return str(participant.organisation or participant.seat or "")


declare_table(
    "governance.Mandate",
    "Mandats dans les instances : siège, dates, décision",
    **ARCHIVE_RETENTION_POLICY,
    reason=ISSUED_STATEMENT_NOTICE,
    person=("person",),
    active_filter=active_until("end_on"),
    export_columns={
        "Siège": "seat",
        "Qualité": "kind",
        "Organisation": lambda row: row.represented,
        "À partir du": "start_on",
        "Jusqu’au": lambda row: row.last_day,
        "Année du renouvellement": "renewal_year",
        "Origine": "origin",
        "Décision": "decision",
        "Motif de fin": "end_reason",
    },
    related=("seat__body", "organisation"),
    erase=erase_mandates,
)
declare_table(
    "governance.OfficerDetails",
    "Profession, nationalité et domicile des dirigeants",
    purpose=PREFECTURE_PURPOSE,
    retention="Un an après la fin du dernier mandat",
    erasure=Erasure.DELETE,
    person=("person",),
    export_columns={"Profession": "profession", "Nationalité": "nationality", "Domicile": "home_address"},
    is_confidential=True,
)
declare_retention(
    "governance.officer_details",
    "Coordonnées des anciens dirigeants",
    months=12,
    basis="Elles ne servent qu’aux déclarations en préfecture",
    find_expired=lambda cutoff: OfficerDetails.objects.exclude(
        person__in=Mandate.objects.filter(ends_after_q(cutoff.date())).values("person")
    ),
)
declare_table(
    "governance.PrefectureDeclaration",
    "Déclarations en préfecture dont l’objet cite la personne",
    purpose=PREFECTURE_PURPOSE,
    retention="Sans limite : archives de l’association",
    erasure=Erasure.ANONYMISE,
    texts=("subject",),
    export_columns={"Date": "declared_on", "Objet": "subject"},
)
declare_table(
    "governance.DeclarationFile",
    "Dossiers pour la préfecture qui donnent la profession, la nationalité et le domicile de la personne",
    purpose=PREFECTURE_PURPOSE,
    retention="Cinq ans après leur dernière version",
    erasure=Erasure.KEEP,
    reason="Le dossier prouve ce que l’association a déclaré, comme la loi l’y oblige.",
    rows=get_subject_declaration_files,
    export_columns={"Dossier": str, "Déclaration": "declaration"},
    is_confidential=True,
)
declare_retention(
    "governance.declaration_files",
    "Dossiers pour la préfecture, avec le domicile des dirigeants",
    months=60,
    minimum=12,
    basis="Code civil, art. 2224 : cinq ans pour contester ce qui a été déclaré",
    find_expired=lambda cutoff: DeclarationFile.objects.exclude(
        pk__in=DeclarationFile.objects.filter(issued_documents__issued_on__gte=cutoff.date()).values("pk")
    ),
)
declare_table(
    "governance.Participant",
    "Convocations aux séances des instances",
    **ARCHIVE_RETENTION_POLICY,
    person=("person",),
    active_filter=active_until("meeting__ends_at"),
    export_columns={
        "Séance": "meeting",
        "Au nom de": get_represented_name,
        "Invitation": lambda row: "Sans droit de vote" if row.is_guest else "",
        "Convoqué le": "invited_at",
    },
    related=("organisation", "seat__body"),
    erase=remove_from_upcoming_meetings,
)
declare_table(
    "governance.Answer",
    "Réponses à une convocation, par la personne ou qui la désignent comme suppléante ou déléguée",
    purpose=PROCESSING_PURPOSE,
    retention="Cinq ans après la séance : délai de contestation d’une délibération",
    erasure=Erasure.ANONYMISE,
    person=("participant__person", "deputy"),
    texts=DELEGATE_TEXTS,
    rows=get_subject_answers,
    erase=erase_from_answers,
    export_columns={
        "Séance": "participant__meeting",
        "Au nom de": lambda row: get_represented_name(row.participant),
        "Réponse": "kind",
        "Délégué": "delegate_name",
        "Fonction du délégué": "delegate_function",
        "Adresse e-mail du délégué": "delegate_email",
        "Date": "answered_at",
        "Par": "via",
    },
    related=("participant__organisation", "participant__seat__body"),
    identities=(IdentityColumns("delegate_email", name=("delegate_name",)),),
)
declare_table(
    "governance.Proxy",
    "Pouvoirs donnés ou reçus",
    **ARCHIVE_RETENTION_POLICY,
    person=("giver__person", "holder__person"),
    texts=("instruction",),
    hidden=("instruction",),
    export_columns={
        "Séance": "giver__meeting",
        # Until the meeting is closed, a participant row may still name a replaced representative.
        "Pouvoir": lambda row: str(row) if row.giver.meeting.closed_at else "",
        "Donné le": "given_at",
        "Consigne": lambda row: row.instruction if row.giver.meeting.closed_at else "",
    },
    related=[
        f"{side}__{of}" for side in ("giver", "holder") for of in ("organisation", "person", "seat__body")
    ],
)
declare_table(
    "governance.Presence",
    "Présences aux séances, avec les heures",
    **ARCHIVE_RETENTION_POLICY,
    person=("person",),
    texts=("delegate_name", "delegate_function"),
    export_columns={
        "Séance": "participant__meeting",
        "Délégué": "delegate_name",
        "Fonction du délégué": "delegate_function",
        "Au nom de": lambda row: get_represented_name(row.participant),
        "Arrivée": "arrived_at",
        "Départ": "left_at",
    },
    related=("participant__organisation", "participant__seat__body"),
    identities=(IdentityColumns(name=("delegate_name",)),),
)
declare_retention(
    "governance.answers",
    "Réponses aux convocations",
    months=60,
    minimum=60,
    basis="Code civil, art. 2224 : cinq ans pour contester une délibération",
    find_expired=lambda cutoff: Answer.objects.filter(participant__meeting__ends_at__lt=cutoff),
)
