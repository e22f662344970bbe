"""Services for the yearly submissions of coordination centres."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING, cast

from django.db import transaction
from wagtail.log_actions import log

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.sending import cancel_campaign_emails
from observatory.indicators.models import get_expected_organisations
from observatory.indicators.services import record_value
from observatory.indicators.sources import INDICATOR_SOURCES, boards
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Collection, Indicator, IndicatorValue, ObservatorySettings, Submission
from observatory.submissions.lines import get_submission_lines
from observatory.submissions.reviews import delete_unanswered_reviews, record_reviews, request_reviews

if TYPE_CHECKING:
    from association.people.models import User


def _notify(submissions: Iterable[Submission], *, is_cancelled: bool = False) -> None:
    """E-mail news that asks for nothing to the recipients of submissions."""
    kind = get_kind(Submission)
    submissions = list(submissions)
    recipients = kind.get_recipients(submissions)
    for submission in submissions:
        for recipient in kind.get_first_recipients(recipients.get(submission.pk, ())):
            queue_email(
                kind=kind.mail_kind,
                to=recipient.address,
                template=kind.email_template,
                context=kind.get_email_context(submission, recipient) | {"is_cancelled": is_cancelled},
                recipient=recipient.record,
            )


# Collections: opening and deleting.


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
    audit.record(collection, "observatory.open_collection", user=user)
    requests.ask(kind=get_kind(Submission), campaign=collection, requests=submissions, user=user)
    return collection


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
    collection = lock_record(collection, full=True, if_missing="Cette collecte est déjà supprimée.")
    check_is_unanswered(collection)
    cancel_campaign_emails(get_kind(Submission), collection)
    if collection.due_on >= today():
        _notify(get_kind(Submission).get_awaited(collection).exclude(sent_at=None), is_cancelled=True)
    delete_unanswered_reviews(list(collection.submissions.all()), collection.year)
    log(collection, "wagtail.delete", user=user, deleted=True)
    collection.delete()


# Submissions: saving, submitting, requesting a correction and validating.

State = Submission.State


@transaction.atomic
def save_submission(
    *,
    submission: Submission,
    cells: dict[str, dict[str, str]],
    comment: str,
    is_submitting: bool,
    report_url: str = "",
    noted_by: User | None = None,
) -> None:
    """Save a submission as a draft or, if `is_submitting` is true, submit it for validation.

    Submitting also confirms its tumour boards and records their reviews.

    Raises:
        BusinessRuleError: The link was replaced since the submission was loaded, or it is not awaited.
    """
    address = submission.address
    submission = requests.lock_request(submission)
    if address != submission.address:
        raise BusinessRuleError("Ce lien a été remplacé par un lien plus récent.")
    requests.check_is_awaited(submission)
    submission.cells = cells
    submission.comment = comment
    submission.report_url = report_url
    submission.revision += 1
    if is_submitting:
        submission.state = State.SUBMITTED
        submission.submitted_on = submission.submitted_on or today()
        requests.set_answered(submission, noted_by=noted_by)
        record_reviews(submission)
    audit.record(submission, "observatory.submit" if is_submitting else "observatory.save_return")
    submission.save()


@transaction.atomic
def reopen_submission(*, submission: Submission) -> None:
    """Let an organisation edit its submission again, unless it is validated or the collection is closed."""
    submission = requests.lock_request(submission)
    if submission.state == State.SUBMITTED and submission.request_is_open:
        submission.state = State.TO_FILL
        requests.set_awaited(submission)
        submission.save()
        audit.record(submission, "observatory.take_back_return")


@transaction.atomic
def validate_submission(*, submission: Submission, revision: int, user: User | None = None) -> None:
    """Validate a submission, record its figures as indicator values and notify the organisation.

    Raises:
        BusinessRuleError: It is not awaiting validation, or it changed since the reviewed revision.
    """
    submission = requests.lock_request(submission)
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
    _notify([submission])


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
    submission = requests.lock_request(submission)
    if not (submission.answered_at and submission.request_is_open):
        raise BusinessRuleError(
            "Ces données sont déjà en cours de saisie par la structure, ou la collecte est close."
        )
    submission.state = State.SENT_BACK
    submission.requested_corrections = requested_corrections
    submission.decided_by = user
    submission.save()
    audit.record(submission, "observatory.send_back", user=user)
    requests.ask_again(
        kind=get_kind(Submission), campaign=submission.collection, requests=[submission], user=user
    )
