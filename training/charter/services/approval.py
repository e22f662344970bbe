"""Sending a charter for signature, signing it through a link, publishing and closing it."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from typing import cast

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.governance.bodies.signatories import Signatory, get_people_mistakable_for, get_signatories
from association.governance.models import Seat
from association.people.models import Person, User
from association.people.rules.names import is_lookalike_name
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, check_length
from cms.documents.services import add_version
from cms.links.tokens import PersonalLink
from cms.mail.services import AttachmentFile, queue_email
from training.catalogue.models import Course
from training.catalogue.section_pages import publish_sections
from training.charter.document_kinds import SIGNED_CHARTER
from training.charter.documents import charter_pdf
from training.charter.models import CharterText, FundingCharter, IndependenceThresholds
from training.charter.rules import completeness
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterAction, CharterState
from training.charter.rules.programme_changes import describe_funder_changes, describe_programme_changes
from training.charter.services.content import (
    build_content_to_sign,
    check_complete,
    get_applicable_text,
    get_previous_signed_version,
    get_unmet_requirements,
)
from training.charter.services.transitions import (
    apply_charter_action,
    check_action_allowed,
    lock_charter,
    lock_unsigned_charter,
    reset_checks,
)
from training.charter.services.turns import (
    get_preparer_ids,
    notify_preparers,
)
from training.charter.services.years import is_premature
from training.charter.version_changes import describe_version_changes
from training.registration.services import notifications, speaker_notices

#: A second sending to the same signer within this time is taken for a double click.
RESEND_DELAY = timedelta(seconds=10)


@dataclass(frozen=True)
class Signer:
    """The person who reads and signs a charter for the network. They need no account, nor any record."""

    name: str
    capacity: str
    email: str


class SigningLink(PersonalLink[FundingCharter]):
    """The link through which the signer reads a charter. It ends when another signer is named."""

    purpose = "charter.sign"
    url_name = "sign_charter"
    max_age = timedelta(days=60)

    @classmethod
    def get_queryset(cls) -> QuerySet[FundingCharter]:
        sent = FundingCharter.objects.filter(sent_at__isnull=False, is_self_declared=False)
        return sent.select_related("course__provider", "text")

    def get_recipient(self) -> str:
        return self.target.signer_email

    def is_valid(self) -> bool:
        return self.target.state != CharterState.DRAFT


class InterruptedSigningLink(SigningLink):
    """A signing link that a change to its charter has ended. It only serves to tell the signer so."""

    def is_valid(self) -> bool:
        return self.target.is_changed_since_sent


def get_signer(charter: FundingCharter) -> Signer:
    return Signer(charter.signatory, charter.capacity, charter.signer_email)


def propose_signer(charter: FundingCharter, user: User) -> Signer | None:
    """Return who should sign: the person already named, else an officer on file, else the latest signer."""
    if charter.signer_email:
        return get_signer(charter)
    candidates = [
        Signer(officer.person.formal_name, officer.capacity, officer.person.preferred_email)
        for officer in get_signatories().values()
        if officer.person.preferred_email
    ]
    signed = FundingCharter.objects.filter(signed_at__isnull=False).exclude(signer_email="")
    candidates += [get_signer(latest) for latest in signed.defer("content").order_by("-signed_at")[:1]]
    excluded = _get_excluded_people(charter, user)
    return next((signer for signer in candidates if not _get_objection(signer, excluded)), None)


#: Somebody who may not sign: their record, their e-mail addresses, and the reason in French.
ExcludedPerson = tuple[Person | User, list[str], str]


def _get_excluded_people(charter: FundingCharter, user: User | None) -> list[ExcludedPerson]:
    preparer_ids = get_preparer_ids(charter) | {user.pk if user else None}
    preparers = User.objects.filter(pk__in=cast(set[int], preparer_ids - {None}))
    speakers = Person.objects.filter(programme_interests__charter=charter).prefetch_related("emails")
    excluded: list[ExcludedPerson] = [
        (account, [account.email], "a préparé ce dossier") for account in preparers
    ]
    for speaker in speakers:
        addresses = [email.address for email in speaker.emails.all()]
        excluded.append((speaker, addresses, f"intervient dans {charter.course.demonstrative_name}"))
    return excluded


def _get_objection(signer: Signer, excluded: list[ExcludedPerson]) -> str:
    """Return why the person may not sign, in French, or an empty string if they may."""
    named = Person(last_name=signer.name)
    for person, addresses, reason in excluded:
        has_same_address = signer.email.lower() in [address.lower() for address in addresses]
        if has_same_address or is_lookalike_name(named, person):
            return f"{person} {reason} : indiquez un autre signataire, avec sa propre adresse e-mail."
    return ""


def could_be_signer(charter: FundingCharter, user: User) -> bool:
    """Return whether a user has the e-mail address of the charter's signer, or a name that looks the same."""
    return bool(_get_objection(get_signer(charter), [(user, [user.email], "signe ce dossier")]))


def _check_signer(charter: FundingCharter, signer: Signer, user: User | None) -> None:
    if not (signer.name and signer.capacity and signer.email):
        raise BusinessRuleError("Indiquez le nom, la qualité et l’adresse e-mail de la personne qui signe.")
    if objection := _get_objection(signer, _get_excluded_people(charter, user)):
        raise BusinessRuleError(objection)


@transaction.atomic
def name_signer(*, charter: FundingCharter, signer: Signer, user: User | None = None) -> FundingCharter:
    """Record who will sign, and send nothing. The link of the previous signer stops working.

    Raises:
        BusinessRuleError: The charter is signed, a detail is missing, or the person prepared the charter or
            is on the course's team.
    """
    charter = lock_unsigned_charter(charter)
    if signer == get_signer(charter):
        return charter
    _check_signer(charter, signer, user)
    changes = {"signatory": [charter.signatory, signer.name]}
    charter.signatory = signer.name
    charter.capacity = signer.capacity
    charter.signer_email = signer.email
    reset_checks(charter)
    audit.record(charter, "charter.name_signer", user=user, changes=changes)
    return charter


@transaction.atomic
def submit(*, charter: FundingCharter, notify: bool = False, user: User | None = None) -> FundingCharter:
    """E-mail the signer the link to read and sign the charter, for the first time or again.

    Args:
        notify: Once it is signed, e-mail the registered people what has changed.

    Raises:
        BusinessRuleError: The charter is signed, a requirement is unmet, or it has no eligible signer.
    """
    charter = lock_unsigned_charter(charter)
    check_complete(charter)
    _check_signer(charter, get_signer(charter), user)
    now = timezone.now()
    if charter.state == CharterState.SUBMITTED and charter.sent_at and now - charter.sent_at < RESEND_DELAY:
        return charter
    charter = apply_charter_action(
        charter, CharterAction.SUBMIT, user=user, sent_at=now, review_note="", notifies_registrants=notify
    )
    content = build_content_to_sign(charter)
    previous = get_previous_signed_version(charter)
    amended = previous if previous and previous.year == charter.year else None
    queue_email(
        kind="charter.to_sign",
        to=charter.signer_email,
        template="training/charter/emails/to_sign.html",
        context={
            "charter": charter,
            "content": content,
            "is_amendment": amended is not None,
            "changes": describe_version_changes(amended.signed_content, content) if amended else [],
            "by": user.get_full_name() if user else "",
            "link": SigningLink(charter).url,
        },
    )
    return charter


def get_reading_checksum(charter: FundingCharter, content: dict) -> str:
    """Return the checksum of what the signer reads: the content, and the name under which they sign."""
    return compute_checksum([content, charter.signatory, charter.capacity, charter.signer_email])


def _lock_submitted_charter(charter: FundingCharter) -> FundingCharter:
    """Lock and reload a charter, or raise BusinessRuleError if it no longer awaits the same signer."""
    locked = lock_charter(charter)
    if locked.state != CharterState.SUBMITTED or locked.signer_email != charter.signer_email:
        raise BusinessRuleError("Ce dossier n’attend plus votre signature.")
    return locked


@transaction.atomic
def send_back(*, charter: FundingCharter, note: str) -> FundingCharter:
    """Return a charter to draft for its signer, and e-mail their remark to its preparers.

    Raises:
        BusinessRuleError: The charter does not await a signature, or the note is blank or too long.
    """
    charter = _lock_submitted_charter(charter)
    if not note.strip():
        raise BusinessRuleError("Indiquez les corrections à apporter.")
    charter.review_note = check_length(note, 1000)
    reset_checks(charter)
    changes = {
        "state": [CharterState.SUBMITTED.label, CharterState.DRAFT.label],
        "review_note": ["", charter.review_note],
    }
    audit.record(charter, "charter.send_back", changes=changes)
    notify_preparers(charter, "training/charter/emails/sent_back.html")
    return charter


@transaction.atomic
def sign(*, charter: FundingCharter, expected_checksum: str) -> FundingCharter:
    """Sign a charter for its signer: freeze its content as JSON and as a PDF, and e-mail them the PDF.

    Args:
        expected_checksum: The get_reading_checksum() of what was shown to the signer.

    Raises:
        BusinessRuleError: The charter does not await a signature, has changed since it was shown, or no
            longer meets a requirement.
    """
    charter = _lock_submitted_charter(charter)
    content = build_content_to_sign(charter)
    if get_reading_checksum(charter, content) != expected_checksum:
        raise BusinessRuleError("Le dossier a été modifié pendant votre lecture : relisez la version à jour.")
    if get_unmet_requirements(charter):
        raise BusinessRuleError(
            "Ce dossier n’est plus complet : renvoyez-le avec une remarque, pour que l’équipe le corrige."
        )
    declaration_expiries = charter.interests.values_list("declaration__valid_until", flat=True)
    content |= {
        "reviewed_on": today().isoformat(),
        "signature": [charter.signatory, charter.capacity, today().isoformat()],
        "valid_until": get_validity_end(charter, *declaration_expiries).isoformat(),
    }
    charter = seal(charter, CharterAction.SIGN, content=content, user=None)
    _send_signed_copies(charter)
    return charter


def get_validity_end(charter: FundingCharter, *earlier_ends: date) -> date:
    """Return the last valid day of a charter signed today, which is never before its last session is over.

    It is otherwise that of IndependenceThresholds.validity, or the first of `earlier_ends` if that is sooner.
    """
    usual_end = today() + relativedelta(months=IndependenceThresholds.objects.in_force().validity)
    end = min([usual_end, *earlier_ends])
    if charter.last_session_day:
        return max(end, charter.last_session_day + timedelta(days=1))
    return end


def seal(
    charter: FundingCharter, action: CharterAction, *, content: dict, user: User | None
) -> FundingCharter:
    """Freeze the content of a locked charter as JSON and as a PDF. The content includes its signature."""
    signatory, capacity, _ = content["signature"]
    content_checksum = compute_checksum(content)
    pdf = charter_pdf(content, content_checksum)
    add_version(kind=SIGNED_CHARTER, record=charter, content=pdf)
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


def sign_and_publish(*, charter: FundingCharter, expected_checksum: str) -> FundingCharter:
    """Sign a charter as sign() does, publish it unless publish() refuses, and e-mail its preparers.

    The two steps are separate transactions, because publish() must take its first lock before the course's.
    """
    charter = sign(charter=charter, expected_checksum=expected_checksum)
    had_page = Course.objects.with_page().filter(pk=charter.course_id).exists()
    previous = get_previous_signed_version(charter)
    is_amendment = previous is not None and previous.year == charter.year
    with suppress(BusinessRuleError):
        charter = publish(charter=charter, notify=charter.notifies_registrants)
    notify_preparers(
        charter, "training/charter/emails/approved.html", had_page=had_page, is_amendment=is_amendment
    )
    return charter


def _send_signed_copies(charter: FundingCharter) -> None:
    """E-mail the signed charter to its signer, to the president, and to any officer of the same name.

    Staff type the signer's name and address, so those whom a reader could take for the signer are told.
    """
    with charter.document.open("rb") as document:
        pdf = document.read()
    attachment = AttachmentFile(f"charte-{charter.year}-{charter.course.slug}.pdf", "application/pdf", pdf)
    named = Signatory(Person(last_name=charter.signatory), Seat.Office.PRESIDENT)
    people = get_people_mistakable_for(named)
    officers = {person.preferred_email.lower(): person for person in people if person.preferred_email}
    signer_email = charter.signer_email.lower()
    for address in sorted({signer_email, *officers}):
        queue_email(
            kind="charter.signed",
            to=address,
            template="training/charter/emails/signed.html",
            context={"charter": charter, "content": charter.content, "is_signer": address == signer_email},
            recipient=officers.get(address),
            attachments=[attachment],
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
        if closing_action == CharterAction.REPLACE:
            _move_pending_amounts(previous, charter)
        apply_charter_action(previous, closing_action, user=user, closed_at=timezone.now())
    published = apply_charter_action(charter, CharterAction.PUBLISH, user=user, published_at=timezone.now())
    publish_sections(charter.course)
    speaker_notices.note_first_team(charter.course)
    if previous and (
        changes := describe_programme_changes(previous.signed_content, published.signed_content)
    ):
        is_funding_only = changes == describe_funder_changes(
            previous.signed_content, published.signed_content
        )
        transaction.on_commit(
            lambda: notifications.apply_programme_changes(
                published.course, changes, notify=notify, is_funding_only=is_funding_only
            )
        )
    return published


def _move_pending_amounts(previous: FundingCharter, charter: FundingCharter) -> None:
    """Pass the amounts received that await review on to the version that replaces theirs. Save neither."""
    if previous.received_pending:
        charter.received_pending = previous.received_pending
        charter.received_source = previous.received_source
        charter.received_noted_by_id = previous.received_noted_by_id
        previous.received_pending = {}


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
