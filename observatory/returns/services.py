"""Services for the yearly submissions of coordination centres."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.membership.representatives.services import (
    Recipient,
    get_link_recipients,
    get_organisation_recipients,
)
from association.organisations.models import Organisation
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.models import Keeper
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.links.tokens import RevocableLink
from cms.mail.services import queue_email
from cms.reminders import get_due_reminder
from observatory.indicators.services import record_value
from observatory.indicators.sources import SOURCES, boards
from observatory.indicators.sources.year import Year
from observatory.models import Collection, Indicator, IndicatorValue, ObservatorySettings, Return
from observatory.returns.lines import get_submission_lines

if TYPE_CHECKING:
    from association.people.models import User


# The submission link, and the e-mails to the people who fill in the form.


class SubmissionLink(RevocableLink):
    """The link by which an organisation submits its yearly figures."""

    purpose = "observatory.return"
    url_name = "return_page"
    max_age = timedelta(days=400)  # The link must last until the next year's link has arrived.

    @classmethod
    def get_queryset(cls):
        return Return.objects.select_related("collection", "organisation")

    def get_allowed_recipients(self):
        """Yield the address staff chose, then the contacts and representatives of the site or its parent."""
        submission = self.target
        if submission.address:
            yield submission.address
        organisations = [submission.organisation, *filter(None, [submission.organisation.parent])]
        yield from (keeper.person for keeper in _get_directory_contacts(organisations))
        for organisation in organisations:
            yield from get_link_recipients(organisation)


def _get_directory_contacts(organisations: Iterable[Organisation | int]) -> QuerySet[Keeper]:
    contacts = Keeper.objects.active().filter(organisation__in=organisations, person__gone_on=None)
    return contacts.select_related("person")


def get_submission_recipients(organisation_ids: list[int]) -> dict[int, list[Recipient]]:
    """Return the e-mail recipients of each organisation, by primary key.

    They are its directory contacts (the secretaries of its tumour boards), else its usual recipient.
    """
    contact_recipients = defaultdict(list)
    for contact in _get_directory_contacts(organisation_ids).prefetch_related("person__emails"):
        if address := contact.person.preferred_email:
            contact_recipients[contact.organisation_id].append(
                Recipient(address, contact.person.formal_name, contact.person)
            )
    return {
        organisation_id: [recipient]
        for organisation_id, recipient in get_organisation_recipients(organisation_ids).items()
    } | contact_recipients


def send_submission_emails(submissions: Sequence[Return], occasion: str, once: str | int = "") -> None:
    """Queue an e-mail to the recipients of each submission.

    Args:
        occasion: "opening", "reminder", "sent_back" or "validated".
        once: Part of the deduplication key. It distinguishes e-mails sent for the same occasion.
    """
    usual_recipients = get_submission_recipients([submission.organisation_id for submission in submissions])
    for submission in submissions:
        for recipient in (
            [Recipient(submission.address, "", submission.organisation)]
            if submission.address
            else usual_recipients.get(submission.organisation_id, ())
        ):
            queue_email(
                kind="observatory.return",
                to=recipient.address,
                template="observatory/return",
                context={
                    "name": recipient.name,
                    "one": submission,
                    "occasion": occasion,
                    "path": SubmissionLink(submission, recipient.reader).path,
                },
                recipient=recipient.record,
                key=f"observatory.return:{submission.pk}:{occasion}:{once}:{recipient.address}",
            )


# Collections: opening, reminders and closing.

#: Each reminder is named by its number of days after the due date.
REMINDERS = {days: timedelta(days=days) for days in (-15, 0, 7)}


def get_expected_organisations(kind: str) -> QuerySet[Organisation]:
    """Return the open organisations that an Indicator.AskedOf value designates today."""
    organisations = Organisation.objects.open()
    centres = {"type__code": CENTRE_TYPE_CODE}
    return (
        organisations.filter(**centres)
        if kind == Indicator.AskedOf.CENTRES
        else organisations.authorised().exclude(**centres)
    )


@transaction.atomic
def open_collection(
    *, title: str, year: int, due_on: date, indicators: Iterable[Indicator], user: User | None = None
) -> Collection:
    """Open a collection, create a submission for each expected organisation and e-mail the links.

    The list of organisations does not change afterwards.

    Raises:
        BusinessRuleError: The title is already used for that year, or no organisation is concerned.
    """
    ObservatorySettings.locked()
    if Collection.objects.filter(title=title, year=year).exists():
        raise BusinessRuleError("Une collecte de ce nom existe déjà pour cette année.")
    collection, previous_year, submissions = (
        Collection.objects.create(title=title, year=year, due_on=due_on),
        Year(year - 1),
        [],
    )
    for kind, group_by in (
        (Indicator.AskedOf.CENTRES, "centre"),
        (Indicator.AskedOf.FACILITIES, "board__organisation"),
    ):
        if indicator_ids := [record.pk for record in indicators if record.asked_of == kind]:
            weights = boards.get_grouped_totals(previous_year, "cases", group_by)
            submissions += [
                Return(
                    collection=collection,
                    organisation=record,
                    asked=indicator_ids,
                    weight=weights.get(record.pk),
                )
                for record in get_expected_organisations(kind)
            ]
    if not submissions:
        raise BusinessRuleError("Aucun 3C ni établissement autorisé n’est concerné.")
    send_submission_emails(Return.objects.bulk_create(submissions), "opening")
    audit.record(collection, "observatory.open_collection", user=user)
    return collection


def send_reminders(on: date | None = None) -> None:
    """Remind organisations that have not submitted: 15 days before the due date, on it, and a week after.

    Each reminder is sent once.
    """
    on = on or today()
    for collection in Collection.objects.filter(closed_on=None):
        reminder = get_due_reminder(
            REMINDERS, collection.due_on, on, last_sent=collection.opened_on, max_delay=timedelta(weeks=1)
        )
        if reminder is not None:
            awaited = collection.returns.awaited().select_related("organisation", "collection")
            send_submission_emails(list(awaited), "reminder", once=reminder)


@transaction.atomic
def set_closed(*, collection: Collection, closed: bool, user: User | None = None) -> None:
    """Close a collection, which stops submissions and makes its totals final, or reopen it."""
    Collection.objects.filter(pk=collection.pk).update(closed_on=today() if closed else None)
    audit.record(
        collection, "observatory.close_collection" if closed else "observatory.open_collection", user=user
    )


# Submissions: saving, submitting, requesting a correction and validating.

State = Return.State
SUBMISSION_CLOSED_MESSAGE = (
    "Ces données étaient déjà envoyées, ou la collecte close : ce que vous venez de saisir n’est pas gardé."
)
EDIT_CONFLICT_MESSAGE = (
    "Quelqu’un d’autre a enregistré ce formulaire entre-temps. Vos chiffres sont ci-dessous, pas encore "
    "enregistrés : validez à nouveau pour remplacer les siens."
)


def _lock_submission(submission: Return) -> Return:
    return (
        Return.objects.select_for_update(of=("self",))
        .select_related("collection", "organisation")
        .get(pk=submission.pk)
    )


@transaction.atomic
def save_submission(
    *, one: Return, cells: dict[str, dict[str, str]], comment: str, revision: int, sending: bool
) -> None:
    """Save a submission as a draft or, if `sending` is true, submit it for validation.

    Args:
        revision: The revision that the user started from.

    Raises:
        BusinessRuleError: The link was replaced since the submission was loaded, it is already submitted, the
            collection is closed, or someone else saved different values first.
    """
    address, one = one.address, _lock_submission(one)
    if address != one.address:
        raise BusinessRuleError("Ce lien vient d’être remplacé.")
    if not one.is_open:
        raise BusinessRuleError(SUBMISSION_CLOSED_MESSAGE)
    if revision != one.revision and (cells, comment) != (one.cells, one.comment):
        raise BusinessRuleError(EDIT_CONFLICT_MESSAGE)
    one.cells, one.comment, one.revision = cells, comment, one.revision + 1
    if sending:
        one.state, one.submitted_on = State.SUBMITTED, one.submitted_on or today()
    audit.record(one, "observatory.submit" if sending else "observatory.save_return")
    one.save()


@transaction.atomic
def reopen_submission(*, one: Return) -> None:
    """Let an organisation edit its submission again, unless it is validated or the collection is closed."""
    waiting = Return.objects.filter(pk=one.pk, state=State.SUBMITTED, collection__closed_on=None)
    if waiting.update(state=State.TO_FILL):
        audit.record(one, "observatory.take_back_return")


@transaction.atomic
def validate_submission(*, one: Return, revision: int, user: User | None = None) -> None:
    """Validate a submission, record its figures as indicator values and notify the organisation.

    Raises:
        BusinessRuleError: It is not awaiting validation, or it changed since the reviewed revision.
    """
    one = _lock_submission(one)
    if (one.state, one.revision) != (State.SUBMITTED, revision):
        raise BusinessRuleError("Ces données ont changé, ou sont déjà relues : rouvrez-les.")
    for line in get_submission_lines(one):
        if line.indicator.code in SOURCES and line.value and line.value == line.known:
            # No value is stored, so that the computed value keeps following the uploaded tumour board data.
            continue
        record_value(
            indicator=line.indicator, year=line.year, organisation=one.organisation, value=line.value,
            status=line.reason or IndicatorValue.Status.KNOWN, source=str(one.collection), comment=line.why,
            user=user,
        )  # fmt: skip
    one.state, one.objection, one.decided_by = State.VALIDATED, "", user
    one.save()
    audit.record(one, "observatory.validate", user=user)
    send_submission_emails([one], "validated", once=one.revision)


@transaction.atomic
def request_correction(*, one: Return, objection: str, user: User | None = None) -> None:
    """Ask the organisation to correct its submission.

    Values validated earlier stay in place until the next validation.

    Args:
        objection: What to correct. It is sent to the organisation unchanged.

    Raises:
        BusinessRuleError: The organisation can already edit it, or the collection is closed.
    """
    one = _lock_submission(one)
    if one.state in Return.OPEN or one.collection.closed_on:
        raise BusinessRuleError("Ces données sont déjà chez leur structure, ou la collecte est close.")
    one.state, one.objection, one.decided_by = State.SENT_BACK, objection, user
    one.save()
    audit.record(one, "observatory.send_back", user=user)
    send_submission_emails([one], "sent_back", once=one.revision)


@transaction.atomic
def send_link_to_address(*, one: Return, address: str, user: User | None = None) -> None:
    """E-mail the link to this address and use it from now on. A change of address revokes earlier links."""
    one = _lock_submission(one)
    if one.address != address:
        changes = {"address": [one.address, address]}
        SubmissionLink.revoke(one)
        one.address = address
        one.save()
        audit.record(one, "observatory.send_return", user=user, changes=changes)
    # An address that is chosen again on the same day needs its new link too.
    replacements = SubmissionLink.get_revocations(one.pk).count()
    send_submission_emails([one], "opening", once=f"{replacements}:{today()}")
