"""Requesting, receiving and examining the declarations of interests of a course's team."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.utils import timezone

from association.people.models import InterestDeclaration, Person, User
from association.people.models.interests import hash_declarant_email
from association.people.services.declarations import (
    declare_interests,
    get_latest_declaration,
    log_declaration_access,
)
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, check_length
from cms.core.locks import lock_records
from cms.requests.kinds import get_kind
from cms.requests.services import ask_again, get_requests_to_remind, remind, set_answered
from training.catalogue.models import Course
from training.charter.models import FundingCharter, ProgrammeInterest
from training.charter.request_kinds import RESPONSE_PERIOD
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import get_charter_interests, has_interests, has_valid_declaration
from training.charter.services.transitions import (
    lock_charter,
    lock_unsigned_charter,
    reset_checks,
)
from training.charter.services.turns import notify_preparers

Relevance = ProgrammeInterest.Relevance


def check_accepts_declarations(charter: FundingCharter) -> None:
    """Raise BusinessRuleError if the team can no longer declare interests for this version."""
    if not charter.accepts_declarations:
        raise BusinessRuleError("Ce dossier est signé et ne peut plus être modifié. Créez un avenant.")


def _lock_for_declaration(charter: FundingCharter) -> FundingCharter:
    """Lock and reload the charter, or raise BusinessRuleError if it no longer accepts declarations."""
    charter = lock_charter(charter)
    check_accepts_declarations(charter)
    return charter


@transaction.atomic
def request_declaration(*, interest: ProgrammeInterest, user: User | None = None) -> None:
    """E-mail a team member the link to declare their interests, or to correct a valid declaration.

    Raises:
        BusinessRuleError: The person has no e-mail address, or the charter is signed.
    """
    charter = _lock_for_declaration(interest.charter)
    kind = get_kind(ProgrammeInterest)
    interest = kind.prepare(charter.interests.all()).get(pk=interest.pk)
    recipients = kind.get_recipients([interest]).get(interest.pk)
    if not recipients:
        raise BusinessRuleError(f"{interest.person} n’a pas d’adresse e-mail : ajoutez-en une sur sa fiche.")
    if has_valid_declaration(interest):
        interest.request_deadline = None  # Nothing is owed, so there is neither a deadline nor a reminder.
        kind.send_email(interest, recipients[0])
        charter.interests.filter(pk=interest.pk).update(sent_at=timezone.now())
        audit.record(charter, "charter.ask_interests", user=user, data={"person": interest.person_id})
    else:
        _ask(charter, [interest], user)


def _ask(charter: FundingCharter, interests: list[ProgrammeInterest], user: User | None) -> None:
    if not interests:
        return
    check_accepts_declarations(charter)
    rows = charter.interests.filter(pk__in=[interest.pk for interest in interests])
    rows.update(asked_on=today(), due_on=today() + RESPONSE_PERIOD)
    ask_again(kind=get_kind(ProgrammeInterest), campaign=charter, requests=interests, user=user)


@dataclass(frozen=True)
class DeclarationRequests:
    """The rows of the team members who were e-mailed, and the people who have no e-mail address."""

    sent: list[ProgrammeInterest]
    without_email: list[Person]


@transaction.atomic
def request_missing_declarations(
    *, charter: FundingCharter, again: bool = True, user: User | None = None
) -> DeclarationRequests:
    """E-mail every team member whose declaration is missing or has expired.

    Args:
        again: Whether to remind those who were already asked, unless they got an e-mail today.
    """
    charter = lock_charter(charter)
    kind = get_kind(ProgrammeInterest)
    waiting = [
        interest
        for interest in charter.interests.select_related("person", "declaration")
        if not has_valid_declaration(interest) and (again or interest.sent_at is None)
    ]
    without_email = [interest.person for interest in waiting if not interest.person.preferred_email]
    awaited = kind.get_awaited(charter)
    reminded = get_requests_to_remind(kind, awaited) if again else []
    if reminded:
        remind(kind=kind, campaign=charter, user=user)
    asked = [interest for interest in waiting if interest.person.preferred_email and interest not in awaited]
    _ask(charter, asked, user)
    return DeclarationRequests(sent=asked + reminded, without_email=without_email)


def request_newcomers_declarations(charter: FundingCharter, user: User | None) -> None:
    """Ask those who have just joined a published course for the declaration that its page says is awaited."""
    signed = ProgrammeInterest.objects.filter(
        charter__course=charter.course_id, charter__state=CharterState.PUBLISHED
    )
    if not signed.exists():
        return
    newcomers = get_charter_interests(charter).exclude(person__in=signed.values("person"))
    for interest in newcomers.filter(sent_at=None):
        if interest.person.preferred_email and not has_valid_declaration(interest):
            request_declaration(interest=interest, user=user)


@transaction.atomic
def answer_by_link(
    *, interest: ProgrammeInterest, nothing_to_declare: bool, links: Iterable[Mapping[str, Any]] = ()
) -> ProgrammeInterest:
    """Record the interests that a team member declares through their link, for publication with the course.

    The declaration also serves for the person's other courses that await it. Those who prepare each charter
    are e-mailed if it is now their turn.

    Raises:
        BusinessRuleError: declare_interests() rejects the declaration, the charter is signed, or the link was
            replaced after `interest` was loaded.
    """
    rows = ProgrammeInterest.objects.filter(person=interest.person_id)
    lock_records(Course, rows.values_list("charter__course", flat=True))
    charter = _lock_for_declaration(interest.charter)
    if not charter.interests.filter(pk=interest.pk, sent_at=interest.sent_at).exists():
        raise BusinessRuleError("Ce lien vient d’être remplacé.")
    declaration = declare_interests(
        person=interest.person,
        nothing_to_declare=nothing_to_declare,
        links=links,
        source=InterestDeclaration.Source.PROGRAMME,
        declarant_email_hash=hash_declarant_email(interest.email) or None,
    )
    for row in rows.select_related("charter__course", "declaration").order_by("-charter__version", "pk"):
        if row.pk == interest.pk or _needs_declaration(row, declaration):
            _receive_declaration(row, declaration)
    return rows.get(pk=interest.pk)


def _needs_declaration(interest: ProgrammeInterest, declaration: InterestDeclaration) -> bool:
    """Return whether a declaration made for another course must replace the one on this row."""
    charter = interest.charter
    if not charter.accepts_declarations:
        return False
    if charter.is_signed and (charter.last_session_day or today()) < today():
        return False
    return not (
        declaration.nothing_to_declare and has_valid_declaration(interest) and not has_interests(interest)
    )


def _receive_declaration(interest: ProgrammeInterest, declaration: InterestDeclaration) -> None:
    """Attach a declaration, and e-mail the preparers if they must now examine it or submit the charter.

    The page of a self-declared course shows the declaration at once, and nobody has anything to do.
    """
    charter = interest.charter
    was_submitted = charter.state == CharterState.SUBMITTED
    is_news = (
        not has_valid_declaration(interest)
        or bool(interest.relevance)
        or has_interests(interest) == declaration.nothing_to_declare
    )
    row = _attach_declaration(charter, interest, declaration, user=None)
    if charter.is_signed:
        return
    is_last = all(map(has_valid_declaration, get_charter_interests(charter)))
    is_preparers_turn = has_interests(row) or (is_last and row.sent_at is not None)
    if was_submitted or (is_news and is_preparers_turn and not _has_no_funding(charter)):
        notify_preparers(charter, "training/charter/emails/declared.html", interest=row)


def _has_no_funding(charter: FundingCharter) -> bool:
    """Return whether a draft has no funding at all, so that nobody has to examine interests for it."""
    return charter.budget is None and not charter.lines.exists()


@transaction.atomic
def use_paper_declaration(*, interest: ProgrammeInterest, user: User) -> ProgrammeInterest:
    """Attach to the charter the declaration that the person made on a signed paper form.

    This counts as reading the declaration: the person can see who did so, and for which course.

    Raises:
        BusinessRuleError: The latest declaration is missing, has expired, or was not made on paper. Other
            declarations were made without consent to publication.
    """
    charter = lock_unsigned_charter(interest.charter)
    declaration = get_latest_declaration(interest.person)
    if declaration is None or declaration.valid_until <= today():
        raise BusinessRuleError(
            f"{interest.person} n’a pas de déclaration valable : enregistrez-la sur sa fiche."
        )
    if declaration.source != InterestDeclaration.Source.PAPER:
        raise BusinessRuleError(
            f"{interest.person} a déclaré ses liens dans son espace, sans accepter leur publication avec ce "
            "programme : envoyez-lui une demande de déclaration."
        )
    reason = f"Reprise dans le dossier de financement de la formation « {charter.course} »."
    log_declaration_access(declaration=declaration, reader=user, reason=reason[:200])
    return _attach_declaration(charter, interest, declaration, user=user)


def _attach_declaration(
    charter: FundingCharter,
    interest: ProgrammeInterest,
    declaration: InterestDeclaration,
    *,
    user: User | None,
) -> ProgrammeInterest:
    """Attach a declaration and clear the previous examination, which no longer applies."""
    row = charter.interests.get(pk=interest.pk)
    row.declaration = declaration
    set_answered(row, noted_by=user)
    row.relevance = ""
    row.mitigation = ""
    row.note = ""
    row.examined_by = None
    row.examined_on = None
    row.save()
    if not charter.is_signed:
        reset_checks(charter)
    audit.record(charter, "charter.keep_interests", user=user, data={"person": row.person_id})
    return row


@transaction.atomic
def examine(
    *,
    interest: ProgrammeInterest,
    relevance: str,
    mitigation: str = "",
    note: str = "",
    seen: int | None = None,
    user: User | None = None,
) -> ProgrammeInterest:
    """Record whether a team member's interests relate to the subject, and how they are mitigated.

    Args:
        seen: Primary key of the declaration shown to the user.

    Raises:
        BusinessRuleError: There is no declaration, a newer one has arrived, the interests are the user's own,
            or a related interest has no mitigation.
    """
    charter = lock_unsigned_charter(interest.charter)
    row = charter.interests.select_related("person", "declaration").get(pk=interest.pk)
    if row.declaration is None:
        raise BusinessRuleError(f"{row.person} n’a encore rien déclaré.")
    if seen not in (None, row.declaration_id):
        raise BusinessRuleError(
            f"{row.person} a modifié sa déclaration entre-temps : rechargez la page et relisez-la."
        )
    if user is not None and row.person.user_id == user.pk:
        raise BusinessRuleError("Vous ne pouvez pas examiner vos propres liens d’intérêts.")
    if relevance == Relevance.RELATED and not mitigation:
        raise BusinessRuleError("Indiquez la mesure prise pour un lien en rapport avec le sujet.")
    row.relevance = relevance
    row.note = check_length(note, 200)
    row.mitigation = mitigation if relevance == Relevance.RELATED else ""
    row.examined_by = user
    row.examined_on = today()
    row.save()
    reset_checks(charter)
    audit.record(charter, "charter.examine_interests", user=user, data={"person": row.person_id})
    return row
