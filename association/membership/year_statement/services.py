"""The services that issue a member's statement, and send it beside the call for dues."""

from __future__ import annotations

import logging
from collections.abc import Collection
from datetime import timedelta
from itertools import batched

from django.db import transaction
from django.tasks import task
from django.utils import timezone

from association.involvements.year import Chapter
from association.membership.document_kinds import YEAR_STATEMENT
from association.membership.organisation_page.services import Access, get_access
from association.membership.representatives.services import get_organisation_recipients
from association.membership.year_statement import documents
from association.membership.year_statement.statements import (
    Statement,
    get_members,
    get_offered_years,
    get_statement,
    get_statements,
)
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.organisation_links import OrganisationLink, Role, get_contacts
from association.people.recipients import Recipient
from cms.core.errors import BusinessRuleError
from cms.documents.models import IssuedDocument
from cms.documents.services import issue_if_changed
from cms.mail.services import AttachmentFile, queue_email

logger = logging.getLogger(__name__)

#: Each task reads the regional figures once, and must leave room for the other work of the worker.
MEMBERS_PER_TASK = 50
#: The calls for dues leave first.
SENDING_DELAY = timedelta(seconds=30)


def get_reader_statement(
    organisation: Organisation, year: int, reader: Person | str | None, access: Access
) -> Statement:
    """Return what somebody who sees the training of a member reads of its statement."""
    statement = get_statement(organisation, year)
    if not access.sees_year:
        return statement.keep_only(Chapter.TRAINING)
    terms = organisation.representatives.authorised()
    if isinstance(reader, Person) and terms.for_person(reader).exists():
        return statement.for_representative()
    return statement


def issue_statement(*, statement: Statement) -> IssuedDocument:
    """Return the stored PDF of a statement. Another day, or another fact, gives a new version.

    Raises:
        BusinessRuleError: The organisation is suspended, or was not a member in that year.
    """
    organisation = statement.organisation
    edition = statement.edition
    if not get_members(edition.year).filter(pk=organisation.pk).exists():
        raise BusinessRuleError(f"« {organisation} » n’a pas d’adhésion à attester pour {edition.year}.")
    return issue_if_changed(
        kind=YEAR_STATEMENT,
        record=organisation,
        data=documents.get_statement_data(statement),
        key=edition.key,
        subject=statement.subject,
    )


def get_year_sent_with_call(dues_year: int) -> int:
    """Return the year before that of the dues, or else the closest one that has statements."""
    last_year, this_year = get_offered_years()
    return this_year if dues_year > this_year else last_year


def send_statements_later(*, organisations: Collection[int], year: int) -> None:
    """Leave to the worker the statements of some organisations, given by their primary keys."""
    for keys in batched(sorted(organisations), MEMBERS_PER_TASK, strict=False):
        send_statements.using(run_after=timezone.now() + SENDING_DELAY).enqueue(list(keys), year)


@task(backend="background")
def send_statements(organisations: list[int], year: int) -> None:
    """E-mail members their statement, once even if the task restarts. One that fails holds up no other."""
    members = list(get_members(year).members().filter(pk__in=organisations))
    usual_recipients = get_organisation_recipients(member.pk for member in members)
    for statement in get_statements(members, year):
        member = statement.organisation
        try:
            _send_statement(statement, _get_recipients(member, usual_recipients.get(member.pk)))
        except Exception:
            logger.exception("Le relevé annuel d’un adhérent n’a pas pu être envoyé (%s)", member.pk)


def _get_recipients(organisation: Organisation, usual: Recipient | None) -> list[Recipient]:
    """Return the main representative and the correspondents. The call itself may go to an accounts office."""
    recipients = {usual.address.lower(): usual} if usual else {}
    for contact in get_contacts(organisation, [Role.CORRESPONDENT]):
        address = contact.email.lower()
        recipients.setdefault(address, Recipient(address, contact.name, organisation))
    return [row for row in recipients.values() if get_access(organisation, row.reader).sees_year]


@transaction.atomic
def _send_statement(statement: Statement, recipients: list[Recipient]) -> None:
    """Send the edition without restricted columns, because an e-mail is forwarded and a mailbox is shared."""
    if not recipients:
        return
    organisation = statement.organisation
    year = statement.year.number
    pdf = issue_statement(statement=statement).read()
    for recipient in recipients:
        queue_email(
            kind="membership.year_statement",
            to=recipient.address,
            template="association/membership/year_statement/emails/statement.html",
            context={
                "organisation": organisation,
                "name": recipient.name,
                "year": year,
                "url": f"{OrganisationLink(organisation, recipient.reader).url}?annee={year}#annee",
            },
            recipient=recipient.record,
            related_record=organisation,
            attachments=[AttachmentFile(documents.get_filename(year), "application/pdf", pdf)],
            key=f"membership.year_statement:{organisation.pk}:{statement.year.last_day}:{recipient.address}",
        )
