"""The personal data held by working groups: participants, and texts that may mention a person.

Erasing a person keeps the history of the groups. Their roles and attendance then refer to an anonymised
record, so that the statistics of past years remain correct.
"""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.groups.models import (
    Action,
    GroupDocument,
    GroupMeeting,
    GroupRole,
    Invitee,
    JoinRequest,
    WorkingGroup,
)
from association.involvements.year import ISSUED_STATEMENT_NOTICE
from association.people.models import Affiliation
from cms.backoffice.soft_deletion import declare_soft_deletable
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, active_until, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PROCESSING_PURPOSE = "Animer les groupes de travail et rendre compte de leur activité"
GROUP_DATA_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Aussi longtemps que le groupe",
    "erasure": Erasure.ANONYMISE,
}
MINUTES_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Sans limite : archives de l’association",
    "erasure": Erasure.KEEP,
    "reason": "Les comptes rendus et les décisions d’un groupe sont les archives de l’association ; un "
    "compte rendu qui cite la personne à tort est corrigé à la main.",
}


def get_subject_meetings(subject: Subject) -> QuerySet[GroupMeeting]:
    """Return the meetings that a data subject created, or whose texts or published minutes name them."""
    texts = ("title", "place", "agenda", "summary", "cancellation_reason")
    mentioning = Mentions(subject).rows(GroupMeeting.objects.all(), *texts)
    condition = Q(created_by=subject.user_id or 0) | Q(pk__in=mentioning.values("pk"))
    # Being an invitee does not make the texts one's own data.
    if subject.person_id and subject.include_mentions:
        invited_to = Invitee.objects.filter(person=subject.person_id).values("meeting")
        in_charge = Action.objects.filter(owner=subject.person_id).values("meeting")
        condition |= (Q(pk__in=invited_to) | Q(pk__in=in_charge)) & Q(minutes_version__gt=0)
    return GroupMeeting.objects.filter(condition)


def erase_roles(rows: QuerySet[GroupRole], subject: Subject) -> None:
    """Clear the free-text fields. Each role goes on counting for the employer that only a post gave it."""
    rows.update(decision="", source="")
    posts = list(Affiliation.objects.filter(person=subject.person_id).order_by("-main", "-start_on", "pk"))
    for role in rows.filter(organisation=None):
        _store_employers(role, posts)


def _store_employers(role: GroupRole, posts: list[Affiliation]) -> None:
    """Write its holder's main employer in a role, which becomes one row for each if they changed."""
    days = {day for post in posts for day in (post.start_on, post.end_on) if day and role.is_active(day)}
    periods: dict[date, int | None] = {}
    for day in sorted({role.start_on, *days}):
        employer = next((post.organisation_id for post in posts if post.is_active(day)), None)
        if not periods or employer != periods[max(periods)]:
            periods[day] = employer
    ends = [*list(periods)[1:], role.end_on]
    for start_on, end_on in zip(periods, ends, strict=True):
        role.start_on = start_on
        role.end_on = end_on
        role.organisation_id = periods[start_on]
        role.save()
        role.pk = None


declare_table(
    "groups.GroupRole",
    "Rôles dans les groupes de travail, avec leurs dates",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que les chiffres du groupe, sans le nom après l’effacement",
    erasure=Erasure.ANONYMISE,
    reason=ISSUED_STATEMENT_NOTICE,
    person=("person",),
    active_filter=active_until("end_on"),
    erase=erase_roles,
    erase_first=True,  # The posts must still exist.
)
declare_table(
    "groups.JoinRequest",
    "Demandes pour rejoindre un groupe de travail",
    purpose=PROCESSING_PURPOSE,
    retention="Six mois, ou sept jours si la demande n’est pas confirmée",
    erasure=Erasure.DELETE,
    address=("email",),
    identities=(IdentityColumns("email", name=("first_name", "last_name")),),
)
declare_retention(
    "groups.join_requests",
    "Demandes pour rejoindre un groupe",
    months=6,
    basis="Le temps de répondre à la demande et d’en assurer le suivi",
    find_expired=lambda cutoff: JoinRequest.objects.filter(created_at__lt=cutoff).exclude(
        state=JoinRequest.State.PENDING, group__in=WorkingGroup.objects.running()
    ),
)
declare_retention(
    "groups.unconfirmed_requests",
    "Demandes non confirmées pour rejoindre un groupe",
    days=7,
    basis="L’adresse a pu être saisie par un tiers",
    find_expired=lambda cutoff: JoinRequest.objects.filter(
        state=JoinRequest.State.UNCONFIRMED, created_at__lt=cutoff
    ),
)
declare_table(
    "groups.Invitee",
    "Réunions de groupes : invitation, réponse, présence",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que la réunion, sans le nom après l’effacement",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    export_columns={
        "Réunion": "meeting",
        "Date": "meeting__starts_at",
        "Rôle": "role",
        "Réponse": "answer",
        "Présence": "presence",
    },
    related=("meeting__group",),
    # Attendance is kept, anonymised. Invitations to meetings that have not been held are deleted.
    erase=lambda rows, subject: rows.exclude(meeting__state=GroupMeeting.State.HELD).delete(),
)
declare_table(
    "groups.Action",
    "Actions d’un groupe dont la personne est responsable, ou qui la citent",
    **GROUP_DATA_POLICY,
    person=("owner",),
    texts=("text",),
)
declare_table(
    "groups.GroupMeeting",
    "Réunions de groupe préparées par la personne, ou dont le compte rendu la cite",
    **MINUTES_POLICY,
    account=("created_by",),
    is_staff_work=True,
    rows=get_subject_meetings,
    export_columns={
        "Réunion": str,
        "Date": "starts_at",
        "Ordre du jour": "agenda",
        "Compte rendu": "summary",
    },
    related=("group",),
)
declare_table(
    "groups.Decision",
    "Décisions d’un groupe qui citent la personne",
    **MINUTES_POLICY,
    texts=("text",),
    export_columns={"Réunion": "meeting", "Décision": "text"},
    related=("meeting__group",),
)
declare_table(
    "groups.GroupDocument",
    "Documents déposés dans l’espace d’un groupe par la personne, ou dont le titre la cite",
    **GROUP_DATA_POLICY,
    account=("uploaded_by",),
    texts=("title",),
    export_columns={"Groupe": "group", "Titre": "title", "Déposé le": "uploaded_at"},
)
declare_table(
    "groups.WorkingGroup",
    "Présentation d’un groupe qui cite la personne",
    **GROUP_DATA_POLICY,
    texts=("name", "mission", "referral_guidance", "source"),
)
declare_table(
    "groups.StatusPeriod",
    "Décision ou motif, sur un groupe, qui cite la personne",
    **GROUP_DATA_POLICY,
    texts=("decision", "reason"),
)
declare_soft_deletable(GroupDocument, "Documents de groupe retirés")
