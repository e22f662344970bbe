"""Services for the yearly submissions of coordination centres."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import QuerySet
from wagtail.log_actions import log

from association.membership.representatives.services import (
    get_link_recipients,
    get_organisation_recipients,
)
from association.people.recipients import Recipient
from care.entries.services.contacts import get_contact_recipients, get_current_contacts
from care.models import YearlyReview
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.links.tokens import RevocableLink
from cms.mail.services import queue_email
from cms.reminders import get_due_reminder
from observatory.indicators.models import get_expected_organisations
from observatory.indicators.services import record_value
from observatory.indicators.sources import INDICATOR_SOURCES, boards
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Collection, Indicator, IndicatorValue, ObservatorySettings, Submission
from observatory.submissions.lines import get_submission_lines
from observatory.submissions.reviews import record_reviews, request_reviews

if TYPE_CHECKING:
    from association.people.models import Person, User


# The submission link, and the e-mails to the people who fill in the form.


class SubmissionLink(RevocableLink):
    """The link by which an organisation submits its yearly figures."""

    target: Submission
    purpose = "observatory.return"
    url_name = "submission_form"
    max_age = timedelta(days=400)  # The link must last until the next year's link has arrived.

    @classmethod
    def get_queryset(cls) -> QuerySet[Submission]:
        return Submission.objects.select_related("collection", "organisation")

    def get_allowed_recipients(self) -> Iterator[Person | str]:
        """Yield the address staff chose, then the contacts and representatives of the site or its parent."""
        submission = self.target
        if submission.address:
            yield submission.address
        organisations = [submission.organisation]
        if submission.organisation.parent:
            organisations.append(submission.organisation.parent)
        yield from (contact.person for contact in get_current_contacts(organisations))
        for organisation in organisations:
            yield from get_link_recipients(organisation)


def get_submission_recipients(organisation_ids: list[int]) -> dict[int, list[Recipient]]:
    """Return the e-mail recipients of each organisation, by primary key.

    They are its directory contacts (the secretaries of its tumour boards), else its usual recipient.
    """
    usual = get_organisation_recipients(organisation_ids)
    fallbacks = {organisation_id: [recipient] for organisation_id, recipient in usual.items()}
    return fallbacks | get_contact_recipients(organisation_ids)


def send_submission_emails(submissions: Sequence[Submission], occasion: str, once: str | int = "") -> None:
    """Queue an e-mail to the recipients of each submission.

    Args:
        occasion: "opening", "reminder", "sent_back", "validated" or "cancelled".
        once: Part of the deduplication key. It distinguishes e-mails sent for the same occasion.
    """
    usual_recipients = get_submission_recipients([submission.organisation_id for submission in submissions])
    for submission in submissions:
        if submission.address:
            recipients = [Recipient(submission.address, "", submission.organisation)]
        else:
            recipients = usual_recipients.get(submission.organisation_id, [])
        for recipient in recipients:
            queue_submission_email(submission, recipient, occasion, once)


def queue_submission_email(
    submission: Submission, recipient: Recipient, occasion: str, once: str | int = ""
) -> None:
    queue_email(
        kind="observatory.submission",
        to=recipient.address,
        template="observatory/submissions/emails/submission.html",
        context={
            "name": recipient.name,
            "submission": submission,
            "occasion": occasion,
            "path": SubmissionLink(submission, recipient.reader).path,
        },
        recipient=recipient.record,
        key=f"observatory.submission:{submission.pk}:{occasion}:{once}:{recipient.address}",
    )


# Collections: opening, reminders and closing.

REMINDER_NOTICE = timedelta(weeks=1)


@transaction.atomic
def open_collection(
    *, title: str, year: int, due_on: date, indicators: Iterable[Indicator], user: User | None = None
) -> Collection:
    """Open a collection, create a submission for each expected organisation and e-mail the links.

    The list of organisations, and of the tumour boards that each must review, does not change afterwards.

    Raises:
        BusinessRuleError: The title is already used for that year, or no organisation is concerned.
    """
    ObservatorySettings.locked()
    if Collection.objects.filter(title=title, year=year).exists():
        raise BusinessRuleError(
            f"La collecte « {title} {year} » existe déjà : poursuivez-la, ou rouvrez-la si elle est close."
        )
    collection = Collection.objects.create(title=title, year=year, due_on=due_on)
    previous_year = ReportingYear(year - 1)
    submissions = []
    for kind, group_by in (
        (Indicator.Respondents.CENTRES, "centre"),
        (Indicator.Respondents.FACILITIES, "facility"),
    ):
        if indicator_ids := [record.pk for record in indicators if record.requested_from == kind]:
            # A total of cases is a number, never a Ratio.
            weights = cast(dict[int, int], boards.get_grouped_totals(previous_year, "cases", group_by))
            submissions += [
                Submission(
                    collection=collection,
                    organisation=record,
                    indicator_ids=indicator_ids,
                    weight=weights.get(record.pk),
                )
                for record in get_expected_organisations(kind)
            ]
    if not submissions:
        raise BusinessRuleError("Aucun 3C ni établissement autorisé n’est concerné.")
    request_reviews(submissions, year)
    send_submission_emails(Submission.objects.bulk_create(submissions), "opening")
    audit.record(collection, "observatory.open_collection", user=user)
    return collection


def send_reminders(on: date | None = None) -> None:
    """Remind organisations that have not submitted, once, a week before the due date."""
    for collection in Collection.objects.filter(closed_on=None):
        if get_due_reminder(
            {"reminder": -REMINDER_NOTICE},
            collection.due_on,
            on or today(),
            last_sent=collection.opened_on,
            max_delay=REMINDER_NOTICE,
        ):
            awaited = collection.submissions.pending().select_related("organisation", "collection")
            send_submission_emails(list(awaited), "reminder")


def check_is_open(collection: Collection) -> None:
    """Raise BusinessRuleError if the collection is closed."""
    if collection.closed_on:
        raise BusinessRuleError("Cette collecte est déjà close.")


def check_is_closed(collection: Collection) -> None:
    """Raise BusinessRuleError if the collection is open."""
    if not collection.closed_on:
        raise BusinessRuleError("Cette collecte est déjà ouverte.")


@transaction.atomic
def set_closed(*, collection: Collection, closed: bool, user: User | None = None) -> None:
    """Close a collection, which stops submissions and makes its totals final, or reopen it."""
    check = check_is_open if closed else check_is_closed
    check(Collection.objects.select_for_update().get(pk=collection.pk))
    Collection.objects.filter(pk=collection.pk).update(closed_on=today() if closed else None)
    audit.record(
        collection, "observatory.close_collection" if closed else "observatory.open_collection", user=user
    )


def check_is_unanswered(collection: Collection) -> None:
    """Raise BusinessRuleError if an organisation has submitted its figures. Drafts do not count."""
    if collection.sent:
        raise BusinessRuleError("Une structure a déjà répondu : cette collecte ne peut plus être supprimée.")


@transaction.atomic
def delete_collection(*, collection: Collection, user: User | None = None) -> None:
    """Delete a collection opened by mistake, with its drafts and the reviews of boards that it asked for.

    Until its due date, the organisations are told that nothing is expected any more.

    Raises:
        BusinessRuleError: An organisation has answered, or the collection is already deleted.
    """
    submissions = list(collection.submissions.select_for_update())
    if not (current := Collection.objects.filter(pk=collection.pk).first()):
        raise BusinessRuleError("Cette collecte est déjà supprimée.")
    check_is_unanswered(current)
    _announce_cancellation(current)
    _delete_unanswered_reviews(submissions, current.year)
    log(current, "wagtail.delete", user=user, deleted=True)
    current.delete()


@transaction.atomic
def withdraw_submission(*, submission: Submission, user: User | None = None) -> None:
    """Stop expecting the figures of one organisation, and delete its draft.

    Raises:
        BusinessRuleError: It has already submitted them.
    """
    submission = _lock_submission(submission)
    if submission.submitted_on:
        raise BusinessRuleError("Ces données ont déjà été transmises.")
    _delete_unanswered_reviews([submission], submission.collection.year)
    audit.record(submission, "wagtail.delete", user=user)
    submission.delete()


def _delete_unanswered_reviews(submissions: Iterable[Submission], year: int) -> None:
    board_ids = [board_id for submission in submissions for board_id in submission.board_ids]
    YearlyReview.objects.filter(year=year, board__in=board_ids, answered_on=None).delete()


def _announce_cancellation(collection: Collection) -> None:
    if collection.due_on >= today():
        awaited = collection.submissions.pending().select_related("organisation", "collection")
        send_submission_emails(list(awaited), "cancelled")


# Submissions: saving, submitting, requesting a correction and validating.

State = Submission.State
SUBMISSION_CLOSED_MESSAGE = (
    "Ces données ont déjà été envoyées, ou la collecte est close. Votre saisie n’a pas été enregistrée."
)


def _lock_submission(submission: Submission) -> Submission:
    return (
        Submission.objects.select_for_update(of=("self",))
        .select_related("collection", "organisation")
        .get(pk=submission.pk)
    )


@transaction.atomic
def save_submission(
    *,
    submission: Submission,
    cells: dict[str, dict[str, str]],
    comment: str,
    is_submitting: bool,
    report_url: str = "",
) -> None:
    """Save a submission as a draft or, if `is_submitting` is true, submit it for validation.

    Submitting also confirms its tumour boards and records their reviews.

    Raises:
        BusinessRuleError: The link was replaced since the submission was loaded, it is already submitted, or
            the collection is closed.
    """
    address = submission.address
    submission = _lock_submission(submission)
    if address != submission.address:
        raise BusinessRuleError("Ce lien a été remplacé par un lien plus récent.")
    if not submission.is_open:
        raise BusinessRuleError(SUBMISSION_CLOSED_MESSAGE)
    submission.cells = cells
    submission.comment = comment
    submission.report_url = report_url
    submission.revision += 1
    if is_submitting:
        submission.state = State.SUBMITTED
        submission.submitted_on = submission.submitted_on or today()
        record_reviews(submission)
    audit.record(submission, "observatory.submit" if is_submitting else "observatory.save_return")
    submission.save()


@transaction.atomic
def reopen_submission(*, submission: Submission) -> None:
    """Let an organisation edit its submission again, unless it is validated or the collection is closed."""
    waiting = Submission.objects.filter(pk=submission.pk, state=State.SUBMITTED, collection__closed_on=None)
    if waiting.update(state=State.TO_FILL):
        audit.record(submission, "observatory.take_back_return")


@transaction.atomic
def validate_submission(*, submission: Submission, revision: int, user: User | None = None) -> None:
    """Validate a submission, record its figures as indicator values and notify the organisation.

    Raises:
        BusinessRuleError: It is not awaiting validation, or it changed since the reviewed revision.
    """
    submission = _lock_submission(submission)
    if (submission.state, submission.revision) != (State.SUBMITTED, revision):
        raise BusinessRuleError("Ces données ont été modifiées ou déjà vérifiées. Actualisez la page.")
    for line in get_submission_lines(submission):
        if line.indicator.code in INDICATOR_SOURCES and line.value and line.value == line.known:
            # No value is stored, so that the computed value keeps following the uploaded tumour board data.
            continue
        record_value(
            indicator=line.indicator, year=line.year, organisation=submission.organisation, value=line.value,
            status=line.reason or IndicatorValue.Status.KNOWN, source=str(submission.collection),
            comment=line.reason_text, user=user,
        )  # fmt: skip
    submission.state = State.VALIDATED
    submission.requested_corrections = ""
    submission.decided_by = user
    submission.save()
    audit.record(submission, "observatory.validate", user=user)
    send_submission_emails([submission], "validated", once=submission.revision)


@transaction.atomic
def request_correction(
    *, submission: Submission, requested_corrections: str, user: User | None = None
) -> None:
    """Ask the organisation to correct its submission.

    Values validated earlier stay in place until the next validation.

    Args:
        requested_corrections: What to correct. It is sent to the organisation unchanged.

    Raises:
        BusinessRuleError: The organisation can already edit it, or the collection is closed.
    """
    submission = _lock_submission(submission)
    if submission.state in Submission.OPEN_STATES or submission.collection.closed_on:
        raise BusinessRuleError(
            "Ces données sont déjà en cours de saisie par la structure, ou la collecte est close."
        )
    submission.state = State.SENT_BACK
    submission.requested_corrections = requested_corrections
    submission.decided_by = user
    submission.save()
    audit.record(submission, "observatory.send_back", user=user)
    send_submission_emails([submission], "sent_back", once=submission.revision)


@transaction.atomic
def send_link_to_address(*, submission: Submission, address: str, user: User | None = None) -> None:
    """E-mail the link to this address and use it from now on. A change of address revokes earlier links."""
    submission = _lock_submission(submission)
    if submission.address != address:
        changes = {"address": [submission.address, address]}
        SubmissionLink.revoke(submission)
        submission.address = address
        submission.save()
        audit.record(submission, "observatory.send_return", user=user, changes=changes)
    # An address that is chosen again on the same day needs its new link too.
    replacements = SubmissionLink.get_revocations(submission.pk).count()
    send_submission_emails([submission], "opening", once=f"{replacements}:{today()}")
