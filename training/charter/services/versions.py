"""Opening and abandoning charter versions: the first one, amendments, and those of a new year."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import prefetch_related_objects

from association.people.models import InterestDeclaration
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from training.catalogue.models import Course
from training.charter.companies import get_unreviewed_companies
from training.charter.models import FundingCharter, FundingLine, ProgrammeInterest
from training.charter.rules.lifecycle import CharterAction, CharterState
from training.charter.services.content import (
    get_charter_interests,
    has_valid_declaration,
    latest_charter,
    serialize_programme,
)
from training.charter.services.self_declaration import carry_declaration_over, get_review_reason
from training.charter.services.transitions import apply_charter_action, lock_course, reset_checks
from training.charter.services.years import get_funding_year, is_premature

if TYPE_CHECKING:
    from association.people.models import User


#: The fields of a funding line that are copied to the next version.
COPIED_LINE_FIELDS = (
    "funder", "category", "in_kind", "amount", "purpose", "given_on", "agreement", "agreed_on", "ends_on",
    "status", "filed_on", "filing",
)  # fmt: skip
#: The signed fields of the programme. Changing one of them requires an amendment.
PROGRAMME_FIELDS = ("title", "kind", "provider", "themes", "professions", "objectives", "team")
PROGRAMME_FIELD_LABELS = {
    "title": "le titre",
    "kind": "la nature",
    "provider": "l’organisme",
    "themes": "les thèmes",
    "professions": "les professions concernées",
    "objectives": "les objectifs",
    "team": "les intervenants",
}


@transaction.atomic
def open_version(
    *, course: Course, reason: str = "", year: int | None = None, user: User | None = None
) -> FundingCharter:
    """Return the unsigned version of the course's charter, opening the next version if there is none.

    In the same year, the new version is an amendment and copies the previous funding. In another year, the
    funding must be declared again. The published version stays public until the new one is published. A
    version that was signed but never published is closed.

    Raises:
        BusinessRuleError: The year is already closed, or differs from that of the existing unsigned version.
    """
    course = lock_course(course)
    previous = latest_charter(course)
    if previous and not previous.is_signed:
        if year not in (None, previous.year):
            raise BusinessRuleError(
                f"La version {previous.version}, de {previous.year}, est en préparation : terminez-la ou "
                "abandonnez-la."
            )
        return previous
    if not year:
        year = previous.year if previous else get_funding_year(course.pk)
    first_open_year = previous.year if previous else today().year - 1
    if year < first_open_year:
        raise BusinessRuleError("Impossible de créer un dossier pour une année déjà clôturée.")
    if previous and previous.state == CharterState.SIGNED:
        apply_charter_action(
            previous, CharterAction.CLOSE, user=user, closing_note="Version remplacée avant sa mise en ligne."
        )
    charter = FundingCharter.objects.create(
        course=course,
        version=previous.version + 1 if previous else 1,
        year=year,
        reason=reason[:200],
        opened_by=user,
        **_copied_funding(previous, year),
    )
    if previous:
        _copy_lines_and_interests(previous, charter)
    sync_interests_with_team(charter)
    changes = {"reason": ["", charter.reason]} if charter.reason else None
    audit.record(charter, "charter.open", user=user, data={"version": charter.version}, changes=changes)
    return charter


def _copied_funding(previous: FundingCharter | None, year: int) -> dict:
    if previous is None or previous.year != year:
        return {}
    return {
        "budget": previous.budget,
        "budget_changes": previous.budget_changes,
        "nothing_received": previous.nothing_received,
        "commitments": previous.commitments,
    }


def _copy_lines_and_interests(previous: FundingCharter, charter: FundingCharter) -> None:
    if previous.year == charter.year:
        for line in previous.lines.all():
            FundingLine.objects.create(
                charter=charter,
                origin_id=line.origin_id or line.pk,
                **{name: getattr(line, name) for name in COPIED_LINE_FIELDS},
            )
    copied_fields = (
        "person", "declaration", "relevance", "mitigation", "note", "examined_by", "examined_on",
        "answered_at", "noted_by",
    )  # fmt: skip
    request_fields = ("person", "email", "asked_on", "sent_at", "next_email_on", "due_on")
    for interest in get_charter_interests(previous):
        # If the person has declared again since, sync_interests_with_team() attaches that declaration.
        latest = _get_reusable_declaration(interest.person_id)
        if has_valid_declaration(interest) and latest in (None, interest.declaration):
            ProgrammeInterest.objects.create(
                charter=charter, **{name: getattr(interest, name) for name in copied_fields}
            )
        elif interest.sent_at and interest.declaration is None and latest is None:
            # The request stays open, so that each update of the course does not send another.
            request = {name: getattr(interest, name) for name in request_fields}
            ProgrammeInterest.objects.create(charter=charter, **request)


def sync_interests_with_team(charter: FundingCharter) -> None:
    """Create a ProgrammeInterest for each new team member and delete those of former members.

    If the team has changed, the charter must be checked again. The caller must have locked the course.
    """
    team = set(charter.course.team.values_list("trainer__person", flat=True))
    known = set(charter.interests.values_list("person", flat=True))
    ProgrammeInterest.objects.bulk_create(
        ProgrammeInterest(
            charter=charter, person_id=person_id, declaration=_get_reusable_declaration(person_id)
        )
        for person_id in sorted(team - known)
    )
    charter.interests.filter(person__in=known - team).delete()
    if team != known:
        reset_checks(charter)


def _get_reusable_declaration(person_id: int) -> InterestDeclaration | None:
    """Return a person's latest declaration, if it is still valid and was made for a course.

    Other declarations were made without consent to publication.
    """
    latest = InterestDeclaration.objects.filter(person=person_id).first()
    if latest and latest.source == InterestDeclaration.Source.PROGRAMME and latest.valid_until > today():
        return latest
    return None


def get_changed_programme_labels(charter: FundingCharter) -> list[str]:
    """Return the French labels of the programme fields that differ from the signed content."""
    course = charter.course
    prefetch_related_objects([course], "themes", "professions", "team__trainer__person")
    team = [
        {
            "name": member.trainer.person.formal_name,
            "role": member.get_role_display(),
            "subject": member.subject,
        }
        for member in course.team.all()
    ]
    current = serialize_programme(course) | {"team": team}
    return [
        PROGRAMME_FIELD_LABELS[name]
        for name in PROGRAMME_FIELDS
        if _get_comparable_value(name, current) != _get_comparable_value(name, charter.signed_content)
    ]


def _get_comparable_value(name: str, content: dict) -> object:
    if name == "team":
        return sorted((member["name"], member["role"], member["subject"]) for member in content["team"])
    return content[name]


@transaction.atomic
def update_charter(
    *, course: Course, notify: bool = False, user: User | None = None
) -> FundingCharter | None:
    """Update a course's charter after the course is saved, opening an amendment if signed data has changed.

    The site keeps showing the signed content. The amendment of a self-declared course is published at once,
    unless a company now appears.

    Args:
        notify: If it is published at once, e-mail the registered people what has changed.

    Returns:
        The unsigned version, or None if the charter is signed and nothing is left to do.
    """
    course = lock_course(course)
    charter = latest_charter(course)
    if charter is None:
        return open_version(course=course, user=user)
    if charter.state == CharterState.CLOSED:
        # The course is then compared with the published version, if there is one.
        charter = FundingCharter.objects.in_force().filter(course=course).first()
        if charter is None:
            return None
    if not charter.is_signed:
        sync_interests_with_team(charter)
        return charter
    changed = get_changed_programme_labels(charter)
    if unreviewed_companies := get_unreviewed_companies([charter]).get(charter.pk):
        changed.append(f"la mention de {format_list(unreviewed_companies)}")
    if not changed:
        return None
    reason = f"Changement du programme : {', '.join(changed)}."
    amendment = open_version(course=course, reason=reason, user=user)
    is_online_on_declaration = charter.is_self_declared and charter.state == CharterState.PUBLISHED
    if not is_online_on_declaration or is_premature(amendment) or get_review_reason(amendment):
        return amendment
    carry_declaration_over(previous=charter, charter=amendment, notify=notify, user=user)
    return None


def check_can_abandon(charter: FundingCharter) -> None:
    """Raise BusinessRuleError if the version is signed, or is the first one."""
    if charter.is_signed or charter.version == 1:
        raise BusinessRuleError("Cette version ne peut pas être abandonnée.")


@transaction.atomic
def abandon(*, charter: FundingCharter, user: User | None = None) -> FundingCharter:
    """Delete an unsigned version and return the previous one.

    Raises:
        BusinessRuleError: The version is signed, or is the first one, which the course cannot do without.
    """
    lock_course(charter.course)
    charter = FundingCharter.objects.get(pk=charter.pk)
    check_can_abandon(charter)
    charter.delete()
    previous = cast(FundingCharter, latest_charter(charter.course))  # Version 1 is never deleted.
    audit.record(previous, "charter.abandon", user=user, data={"version": charter.version})
    return previous
