"""Submitting, reviewing, signing, publishing and closing a charter."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from datetime import date

from dateutil.relativedelta import relativedelta
from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.governance.bodies.signatories import Signatory, get_people_mistakable_for, get_signatories
from association.people.models import User
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, check_length
from cms.core.models import AuditEntry
from cms.mail.services import AttachmentFile, queue_email
from training.catalogue.section_pages import publish_sections
from training.charter.documents import charter_pdf
from training.charter.models import CharterText, FundingCharter, IndependenceThresholds
from training.charter.rules import completeness
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterAction, CharterState
from training.charter.rules.programme_changes import describe_programme_changes
from training.charter.services.content import (
    build_content_to_sign,
    check_complete,
    get_applicable_text,
    get_unmet_requirements,
)
from training.charter.services.transitions import (
    apply_charter_action,
    check_action_allowed,
    lock_charter,
    reset_checks,
)
from training.charter.services.turns import (
    PREPARATION_ACTIONS,
    get_preparer_ids,
    notify_approvers,
    notify_preparers,
)
from training.charter.services.years import is_premature
from training.registration.services import notifications


def get_review_objection(charter: FundingCharter, user: User) -> str:
    """Return why the user may not review this charter, in French, or an empty string if they may."""
    if user.pk in get_preparer_ids(charter):
        return "Vous avez préparé ce dossier : il doit être relu par une autre personne."
    return _get_trainer_objection(charter, user)


def get_signing_objection(charter: FundingCharter, user: User) -> str:
    """Return why the user may not sign this charter, in French, or an empty string if they may."""
    if user.pk in get_preparer_ids(charter) | {charter.reviewed_by_id}:
        return "Vous avez préparé ou relu ce dossier : il doit être signé par une troisième personne."
    return _get_trainer_objection(charter, user)


def exclude_own_charters(charters: QuerySet[FundingCharter], user: User) -> QuerySet[FundingCharter]:
    """Exclude the charters that the user prepared or teaches in, since they may not approve those."""
    log = AuditEntry.objects.get_for_model(FundingCharter).filter(user=user, action__in=PREPARATION_ACTIONS)
    edited_ids = [int(key) for key in log.values_list("object_id", flat=True)]
    return charters.exclude(opened_by=user).exclude(pk__in=edited_ids).exclude(interests__person__user=user)


def _get_trainer_objection(charter: FundingCharter, user: User) -> str:
    if charter.interests.filter(person__user=user).exists():
        return (
            "Vous intervenez dans cette formation : son dossier doit être relu et signé par d’autres "
            "personnes."
        )
    return ""


def get_possible_signatories(charter: FundingCharter) -> dict[int, Signatory]:
    """Return the people in whose name the charter may be signed, by Person primary key.

    They must not be on the course's team, nor have prepared or reviewed the charter. They need an e-mail
    address, because they are notified of the signature.
    """
    team = set(charter.interests.values_list("person", flat=True))
    return {
        person_id: signatory
        for person_id, signatory in get_signatories().items()
        if person_id not in team
        and signatory.person.preferred_contact
        and not (signatory.person.user and get_signing_objection(charter, signatory.person.user))
    }


def _check_unchanged(content: dict, expected_checksum: str | None) -> None:
    """Raise BusinessRuleError if the content no longer has the checksum of what was shown."""
    if expected_checksum is not None and compute_checksum(content) != expected_checksum:
        raise BusinessRuleError("Le dossier a été modifié pendant votre lecture : relisez la version à jour.")


@transaction.atomic
def submit(*, charter: FundingCharter, user: User | None = None) -> FundingCharter:
    """Submit a draft for review and e-mail the reviewers.

    Raises:
        BusinessRuleError: The charter is not a draft, or a requirement is unmet.
    """
    charter = lock_charter(charter)
    check_complete(charter)
    charter = apply_charter_action(charter, CharterAction.SUBMIT, user=user)
    notify_approvers(charter, user)
    return charter


@transaction.atomic
def review(
    *, charter: FundingCharter, note: str = "", expected_checksum: str | None = None, user: User
) -> FundingCharter:
    """Record that the user has reviewed the charter and approves its content, and e-mail the signers.

    The checksum of the content is stored, so that no other content can be signed.

    Args:
        expected_checksum: The checksum of the content shown to the reviewer.

    Raises:
        BusinessRuleError: The user prepared the charter or is on the course's team, a requirement is unmet,
            or the content has changed since it was shown.
    """
    charter = lock_charter(charter)
    if reason := get_review_objection(charter, user):
        raise BusinessRuleError(reason)
    check_complete(charter)
    content = build_content_to_sign(charter)
    _check_unchanged(content, expected_checksum)
    is_new_review = compute_checksum(content) != charter.reviewed_checksum
    charter = apply_charter_action(
        charter,
        CharterAction.REVIEW,
        user=user,
        reviewed_by=user,
        reviewed_at=timezone.now(),
        review_note=check_length(note, 1000),
        reviewed_checksum=compute_checksum(content),
    )
    if is_new_review:
        notify_approvers(charter, user)
    return charter


@transaction.atomic
def send_back(*, charter: FundingCharter, note: str, user: User) -> FundingCharter:
    """Reject a charter under review: return it to draft, and e-mail the reason to its preparers.

    Raises:
        BusinessRuleError: The charter is not under review, or the note is blank or too long.
    """
    charter = lock_charter(charter)
    if charter.state not in (CharterState.SUBMITTED, CharterState.REVIEWED):
        raise BusinessRuleError("Ce dossier n’est pas en cours de relecture.")
    if not note.strip():
        raise BusinessRuleError("Indiquez les corrections à apporter.")
    charter.review_note = check_length(note, 1000)
    previous_state = CharterState(charter.state)
    reset_checks(charter)
    changes = {
        "state": [previous_state.label, CharterState(charter.state).label],
        "review_note": ["", charter.review_note],
    }
    audit.record(charter, "charter.send_back", user=user, changes=changes)
    notify_preparers(charter, "training/charter/emails/sent_back.html", by=user)
    return charter


@transaction.atomic
def sign(
    *, charter: FundingCharter, signatory: int, expected_checksum: str | None = None, user: User
) -> FundingCharter:
    """Sign a reviewed charter: freeze its content as JSON and as a PDF, and e-mail the PDF to the signatory.

    The charter is valid for IndependenceThresholds.validity months, or until its first declaration of
    interests expires if that is sooner.

    Args:
        signatory: Primary key of the Person in whose name it is signed, from get_possible_signatories().
        expected_checksum: The checksum of the content shown to the user.

    Raises:
        BusinessRuleError: The user prepared or reviewed the charter or is on the course's team, a requirement
            is unmet, the content has changed since the review, or the signatory is not eligible.
    """
    charter = lock_charter(charter)
    check_action_allowed(charter, CharterAction.SIGN)
    if reason := get_signing_objection(charter, user):
        raise BusinessRuleError(reason)
    check_complete(charter)
    reviewed_content = build_content_to_sign(charter)
    _check_unchanged(reviewed_content, expected_checksum)
    if compute_checksum(reviewed_content) != charter.reviewed_checksum:
        raise BusinessRuleError("Le dossier a été modifié depuis la relecture : faites-le relire.")
    signer = get_possible_signatories(charter).get(signatory)
    if signer is None:
        raise BusinessRuleError("Cette personne n’a pas de mandat qui lui permette de signer ce dossier.")
    limits = IndependenceThresholds.objects.in_force()
    declaration_expiries = charter.interests.values_list("declaration__valid_until", flat=True)
    valid_until = min(today() + relativedelta(months=limits.validity), *declaration_expiries)
    content = reviewed_content | {
        "reviewed_on": timezone.localdate(charter.reviewed_at).isoformat(),
        "signature": [signer.person.formal_name, signer.capacity, today().isoformat()],
        "valid_until": valid_until.isoformat(),
    }
    charter = seal(charter, CharterAction.SIGN, content=content, user=user)
    with charter.document.open("rb") as document:
        _notify_signatory(signer, charter, content, document.read(), user)
    return charter


def seal(charter: FundingCharter, action: CharterAction, *, content: dict, user: User) -> FundingCharter:
    """Freeze the content of a locked charter as JSON and as a PDF. The content includes its signature."""
    signatory, capacity, _ = content["signature"]
    content_checksum = compute_checksum(content)
    pdf = charter_pdf(content, content_checksum)
    charter.document.save(f"charte-{charter.pk}.pdf", ContentFile(pdf), save=False)
    return apply_charter_action(
        charter,
        action,
        user=user,
        text=get_applicable_text(charter),
        content=content,
        checksum=content_checksum,
        document_checksum=hashlib.sha256(pdf).hexdigest(),
        signatory=signatory[:150],
        capacity=capacity,
        signed_by=user,
        signed_at=timezone.now(),
        valid_until=date.fromisoformat(content["valid_until"]),
    )


def sign_and_publish(
    *,
    charter: FundingCharter,
    signatory: int,
    expected_checksum: str | None = None,
    user: User,
    notify: bool = False,
) -> FundingCharter:
    """Sign a charter as sign() does, publish it unless publish() refuses, and e-mail its preparers.

    The two steps are separate transactions, because publish() must take its first lock before the course's.
    """
    charter = sign(charter=charter, signatory=signatory, expected_checksum=expected_checksum, user=user)
    with suppress(BusinessRuleError):
        charter = publish(charter=charter, notify=notify, user=user)
    notify_preparers(charter, "training/charter/emails/approved.html")
    return charter


def _notify_signatory(
    signer: Signatory, charter: FundingCharter, content: dict, pdf: bytes, user: User
) -> None:
    """E-mail the signed charter to the signatory, and to anyone with the same name or office.

    Readers cannot tell those people apart, and staff could have made up the signatory's record. The user who
    signed gets no e-mail.
    """
    context = {"signer": signer.person, "capacity": signer.capacity, "content": content, "by": str(user)}
    for person in get_people_mistakable_for(signer):
        if person.user_id != user.pk and (contact := person.preferred_contact):
            queue_email(
                kind="charter.signed",
                to=contact.address,
                has_unverified_recipient=contact.is_unverified_third_party,
                template="training/charter/emails/signed.html",
                context=context | {"person": person},
                recipient=person,
                attachments=[
                    AttachmentFile(f"charte-{charter.year}-{charter.course.slug}.pdf", "application/pdf", pdf)
                ],
                key=f"charter.signed:{charter.pk}:{person.pk}",
            )


def check_can_publish(charter: FundingCharter) -> None:
    """Raise BusinessRuleError unless the charter is signed, still valid and not for a later year."""
    check_action_allowed(charter, CharterAction.PUBLISH)
    if charter.valid_until is None or charter.valid_until < today():
        raise BusinessRuleError("Ce dossier n’est plus valable : créez une nouvelle version.")
    if is_premature(charter):
        raise BusinessRuleError(
            f"Ce dossier concerne l’année {charter.year} : il pourra être mis en ligne quand la "
            "prochaine session aura lieu cette année-là."
        )


@transaction.atomic
def publish(*, charter: FundingCharter, notify: bool = False, user: User | None = None) -> FundingCharter:
    """Publish the course under a signed charter, replacing the charter that is currently published.

    A change to the programme or its funding lets registered people cancel freely.

    Args:
        notify: Also e-mail them that change.

    Raises:
        BusinessRuleError: The charter is not signed, has expired, or is for a later year than the
            next session; or an industry share now exceeds a blocking threshold.
    """
    # Lock the charter texts to publish one charter at a time across all courses, because the industry share
    # is computed over the whole year.
    list(CharterText.objects.select_for_update(no_key=True).order_by("pk").values_list("pk"))
    charter = lock_charter(charter)
    check_can_publish(charter)
    if any(item.requirement in completeness.SHARE_REQUIREMENTS for item in get_unmet_requirements(charter)):
        raise BusinessRuleError(
            "Depuis la signature, la part des entreprises dépasse un seuil fixé par le conseil."
        )
    previous = FundingCharter.objects.filter(course=charter.course, state=CharterState.PUBLISHED).first()
    if previous:
        closing_action = CharterAction.REPLACE if previous.year == charter.year else CharterAction.CLOSE
        apply_charter_action(previous, closing_action, user=user, closed_at=timezone.now())
    published = apply_charter_action(charter, CharterAction.PUBLISH, user=user, published_at=timezone.now())
    publish_sections(charter.course)
    if previous and (
        changes := describe_programme_changes(previous.signed_content, published.signed_content)
    ):
        transaction.on_commit(
            lambda: notifications.apply_programme_changes(published.course, changes, notify=notify)
        )
    return published


@transaction.atomic
def close(*, charter: FundingCharter, note: str = "", user: User | None = None) -> FundingCharter:
    """Close a charter, to take its course off the site or to drop a signed version before publication.

    Raises:
        BusinessRuleError: The charter was published after the caller loaded it, so closing it would take the
            course off the site unintentionally.
    """
    state_before_lock = charter.state
    charter = lock_charter(charter)
    if (state_before_lock, charter.state) == (CharterState.SIGNED, CharterState.PUBLISHED):
        raise BusinessRuleError("Cette version vient d’être mise en ligne.")
    return apply_charter_action(
        charter,
        CharterAction.CLOSE,
        user=user,
        closed_at=timezone.now(),
        closing_note=check_length(note, 300),
    )
