"""The personal data held by votes and the register: candidacies, votes and conflicts of interest."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.governance.meetings.personal_data import (
    MINUTES_RETENTION_POLICY,
    PROCESSING_PURPOSE,
    describe_meeting_of,
    get_subject_meetings,
)
from association.governance.models import (
    Ballot,
    Candidate,
    Elector,
    Interest,
    Presence,
    RegisterEntry,
    VotingCode,
    WrittenVote,
)
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


ARCHIVE_OPTIONS = {
    "purpose": PROCESSING_PURPOSE,
    "retention": MINUTES_RETENTION_POLICY["retention"],
    "erasure": Erasure.ANONYMISE,
}


def get_resolution_label(row: Candidate | Ballot | WrittenVote) -> str:
    """Return the resolution's label for a data export, which must not quote a confidential text."""
    return row.resolution.name_in_messages


def erase_candidacies(rows: QuerySet[Candidate], subject: Subject) -> None:
    """Remove the subject's name from candidacies. A candidate's name stays if the subject is their deputy."""
    # Two lists with the same redacted name could not be counted, so during the meeting the name is only
    # reported.
    Mentions(subject).redact_rows(rows.exclude(resolution__item__meeting__state="open"), "list_name")
    rows.filter(person=subject.person_id).update(entered_name="")


def get_subject_interests(subject: Subject) -> QuerySet[Interest]:
    """Return the interests declared from the subject's account, or by staff while the subject was attending.

    Other interests of a participant whose holder is the subject may be a deputy's or a successor's. They are
    included too, except when the subject reads the data from their own account.
    """
    attended = Presence.objects.filter(
        person=subject.person_id or 0,
        participant=OuterRef("participant"),
        arrived_at__lte=OuterRef("declared_at"),
    ).exclude(left_at__lt=OuterRef("declared_at"))
    by_staff = Q(declared_by=None) | Q(declared_by__was_staff=True)
    own = Q(declared_by=subject.user_id or 0) | (Q(Exists(attended)) & by_staff)
    named = Q(participant__person=subject.person_id or 0)
    return Interest.objects.filter(own if subject.is_self_service else own | named)


def get_subject_electors(subject: Subject) -> QuerySet[Elector]:
    """Return the votes cast by or for the subject. Staff check those of a deputy or a proxy holder first."""
    person = subject.person_id or 0
    own = Q(presence__person=person) | Q(caster__person=person, presence=None)
    if subject.is_self_service and not subject.include_mentions:
        return Elector.objects.filter(own)
    return Elector.objects.filter(own | Q(participant__person=person) | Q(caster__person=person))


def erase_interests(rows: QuerySet[Interest], subject: Subject) -> None:
    """Blank the reason of the subject's own interests, but not of those they only recorded as a secretary."""
    person_ids = [subject.person_id]
    rows.filter(
        Q(participant__person__in=person_ids) | Q(participant__presences__person__in=person_ids)
    ).update(reason="")


declare_table(
    "governance.Candidate",
    "Candidatures à une élection, comme titulaire ou suppléant",
    **ARCHIVE_OPTIONS,
    person=("person", "deputy"),
    texts=("list_name",),
    erase=erase_candidacies,
    export_columns={
        "Élection": get_resolution_label,
        "Candidat": "person",
        "Liste": "list_name",
        "Élu": "elected",
    },
    related=("resolution__item",),
    related_texts=("resolution__text",),
)
declare_table(
    "governance.Elector",
    "Votes à exprimer en séance ; le choix, quand le vote n’est pas secret",
    **ARCHIVE_OPTIONS,
    person=("participant__person", "caster__person", "presence__person"),
    rows=get_subject_electors,
    related=("ballot__resolution__item",),
    related_texts=("ballot__resolution__text",),
    export_columns={
        "Vote": lambda row: get_resolution_label(row.ballot),
        "A voté": "voted",
        "Avec un code de vote": "by_code",
        "Choix": "choice",
    },
)
declare_table(
    "governance.WrittenVote",
    "Votes exprimés par écrit, lors d’une consultation ou avant une séance",
    **ARCHIVE_OPTIONS,
    person=("participant__person", "voter"),
    related=("resolution__item",),
    related_texts=("resolution__text",),
    export_columns={"Vote": get_resolution_label, "Voté le": "cast_at"},
)
declare_table(
    "governance.Interest",
    "Liens d’intérêts déclarés pour un point de l’ordre du jour",
    **ARCHIVE_OPTIONS,
    person=("participant__person", "participant__presences__person"),
    account=("declared_by",),
    rows=get_subject_interests,
    export_columns={"Point": "item", "Lien d’intérêts": "reason", "S’est retiré": "withdraws"},
    erase=erase_interests,
    erase_first=True,  # This runs while the roll still links the rows to the person.
)
declare_table(
    "governance.Resolution",
    "Décisions que la personne exécute, ou dont le texte la cite",
    **MINUTES_RETENTION_POLICY,
    person=("owner",),
    texts=("text", "initial_text"),
    export_columns={
        "Séance": lambda row: describe_meeting_of(row.item),
        "Texte": lambda row: "Confidentiel" if row.item.is_confidential else row.text,
        "Échéance": "due_on",
    },
    related=("item__meeting__body",),
)
declare_table(
    "governance.Ballot",
    "Feuilles de résultat où la personne est nommée",
    **MINUTES_RETENTION_POLICY,
    person=("electors__participant__person", "resolution__candidates__person"),
    account=("opened_by",),
    export_columns={"Vote": get_resolution_label, "Ouvert le": "opened_at", "Résultat": "outcome"},
    related=("resolution__item",),
    related_texts=("resolution__text",),
)
declare_table(
    "governance.RegisterEntry",
    "Procès-verbaux du registre où la personne est nommée",
    **MINUTES_RETENTION_POLICY,
    rows=lambda subject: RegisterEntry.objects.filter(meeting__in=get_subject_meetings(subject)),
    export_columns={"Numéro": str, "Séance": "meeting", "Inscrit le": "entered_at"},
    related=("body",),
)
declare_table(
    "governance.VotingCode",
    "Codes remis pour voter en séance",
    purpose=PROCESSING_PURPOSE,
    retention="Un mois après la séance",
    erasure=Erasure.DELETE,
    person=("participant__person",),
    hidden=("digest", "device_hash"),
    is_confidential=True,
)
declare_no_personal_data("governance", SecretVote="nobody’s name leads to a secret vote")
declare_retention(
    "governance.voting_codes",
    "Codes de vote",
    months=1,
    basis="Ils ne sont plus valables une fois la séance levée",
    find_expired=lambda cutoff: VotingCode.objects.filter(participant__meeting__ends_at__lt=cutoff),
)
