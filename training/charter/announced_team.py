"""The speakers whom the page of a course lists: today's team, with only what was signed about them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from training.catalogue.models import CourseTrainer
from training.charter.models import ProgrammeInterest
from training.charter.services.content import get_published_team, has_valid_declaration

if TYPE_CHECKING:
    from training.catalogue.models import Course


@dataclass(frozen=True)
class AnnouncedTeam:
    """The members of a team, in their signed format.

    Attributes:
        members: A newcomer has `is_awaited` and no interests, and `has_answered` once they have declared.
        has_changed: Whether the signed charter names other people.
    """

    members: list[dict]
    has_changed: bool = False


def get_announced_team(course: Course, content: dict) -> AnnouncedTeam:
    """Return the team of a course's published content, less those who left and plus those who joined.

    Somebody who was renamed or erased since the signature has not left, and stays as signed.
    """
    signed = get_published_team(course, content)
    signed_names = {member["name"] for member in signed}
    team = list(CourseTrainer.objects.filter(course=course).select_related("trainer__person"))
    gone = signed_names - {str(member.trainer) for member in team}
    unsigned = [member for member in team if str(member.trainer) not in signed_names]
    if not (gone or unsigned):
        return AnnouncedTeam(signed)
    interests = ProgrammeInterest.objects.filter(
        charter__course=course,
        charter__version__gte=content["version"],
        person__in=[member.trainer.person_id for member in unsigned],
    )
    rows = list(interests.select_related("charter__course", "declaration").order_by("charter__version"))
    renamed_ids = {row.person_id for row in rows if row.charter.version == content["version"]}
    renamed_ids |= {member.trainer.person_id for member in unsigned if member.trainer.person.is_erased}
    if len(gone) <= len(renamed_ids):
        gone = set()
        unsigned = [member for member in unsigned if member.trainer.person_id not in renamed_ids]
    latest = {row.person_id: row for row in rows}
    members = [member for member in signed if member["name"] not in gone]
    members += [
        _describe_newcomer(member, latest.get(member.trainer.person_id))
        for member in unsigned
        if not member.trainer.person.is_erased
    ]
    return AnnouncedTeam(members, has_changed=bool(gone or unsigned))


def _describe_newcomer(member: CourseTrainer, interest: ProgrammeInterest | None) -> dict:
    return {
        "name": str(member.trainer),
        "titles": member.trainer.qualifications,
        "role": member.get_role_display(),
        "subject": member.subject,
        "is_awaited": True,
        "has_answered": has_valid_declaration(interest),
    }
