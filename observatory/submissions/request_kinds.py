"""The request for an organisation's yearly figures, and the link by which it submits them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.db.models import Q, QuerySet
from django.urls import reverse

from association.correspondence.requests.kinds import OrganisationRequestKind
from association.membership.representatives.models import Representative
from association.membership.representatives.services import get_link_recipients
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.recipients import Recipient
from care.entries.services.contacts import get_contact_recipients, get_current_contacts
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.errors import BusinessRuleError
from cms.requests.kinds import Action, RequestLink, register
from observatory.models import Submission
from observatory.submissions import reviews

if TYPE_CHECKING:
    from association.people.models import User


class SubmissionLink(RequestLink[Submission]):
    model = Submission
    purpose = "observatory.return"
    url_name = "submission_form"


@register
class FiguresRequest(OrganisationRequestKind[Submission]):
    code = "collecte"
    label = "Collecte de données"
    model = Submission
    campaign_field = "collection"
    view_permission = "observatory.view_collection"
    change_permission = "observatory.change_collection"
    schedule = (timedelta(weeks=-1),)
    link_class = SubmissionLink
    button_label = "Ouvrir le formulaire"
    mail_kind = "observatory.submission"
    email_template = "observatory/submissions/emails/submission.html"

    def get_usual_recipients(self, requests: Sequence[Submission]) -> dict[int, Sequence[Recipient]]:
        """Prefer the directory contacts, who are the secretaries of the tumour boards."""
        contacts = get_contact_recipients([request.organisation_id for request in requests])
        recipients = dict(super().get_usual_recipients(requests))
        for request in requests:
            if request.organisation_id in contacts:
                recipients[request.pk] = contacts[request.organisation_id]
        return recipients

    def get_first_recipients(self, recipients: Sequence[Any]) -> list[Recipient]:
        """Write once to a mailbox that several secretaries share."""
        return list({recipient.address: recipient for recipient in recipients}.values())

    def get_respondents(self, requests: Sequence[Submission]) -> dict[int, list[Any]]:
        """Add to the recipients the contacts and representatives of the site or its parent."""
        keys = {key for row in requests for key in (row.organisation_id, row.organisation.parent_id) if key}
        representatives = Representative.objects.authorised().filter(organisation__in=keys)
        managers = defaultdict(list)
        roles: list[Any] = [*get_current_contacts(keys), *representatives.select_related("person")]
        for role in roles:
            managers[role.organisation_id].append(Recipient("", "", role.person))
        recipients = self.get_recipients(requests)
        respondents = {}
        for row in requests:
            own = [*managers[row.organisation_id], *recipients.get(row.pk, ())]
            everybody = [*managers[row.organisation.parent_id], *own]
            respondents[row.pk] = list({recipient.reader: recipient for recipient in everybody}.values())
        return respondents

    def get_readers(self, request: Submission) -> Iterator[Person | str]:
        """Yield the address staff chose, then the contacts and representatives of the site or its parent."""
        if request.address:
            yield request.address
        organisations = [request.organisation]
        if request.organisation.parent:
            organisations.append(request.organisation.parent)
        yield from (contact.person for contact in get_current_contacts(organisations))
        for organisation in organisations:
            yield from get_link_recipients(organisation)

    def get_organisations(self, reader: Person | str) -> QuerySet[Organisation]:
        usual = super().get_organisations(reader)
        if not isinstance(reader, Person):
            return usual
        managed = Organisation.objects.filter(Q(pk__in=usual) | Q(directory_contacts__person=reader))
        return Organisation.objects.filter(Q(pk__in=managed) | Q(parent__in=managed))

    def get_title(self, request: Submission) -> str:
        title = f"{request.collection} : {request.organisation}"
        return f"{title} (à corriger)" if request.state == Submission.State.SENT_BACK else title

    def get_note_url(self, request: Submission) -> str:
        return reverse("collection:fill", args=[request.pk])

    def describe_answer(self, request: Submission) -> str:
        if not request.submitted_on:
            return ""
        return link_if_allowed(request.get_backoffice_url(), request.get_state_display())

    def check_request_action(self, action: Action, request: Submission) -> None:
        # Its figures may have been validated, and would stay in the totals.
        if action == Action.WITHDRAW and request.submitted_on:
            raise BusinessRuleError("Ces données ont déjà été transmises.")

    def after_action(self, action: Action, record: Any, user: User | None) -> None:
        """Release the boards of a withdrawn submission, which another collection may then ask about."""
        if action == Action.WITHDRAW:
            reviews.delete_unanswered_reviews([record], record.collection.year)
            record.board_ids = []
            record.save(update_fields=["board_ids"])

    def before_restore(self, request: Submission) -> None:
        reviews.request_reviews([request], request.collection.year)
        request.save(update_fields=["board_ids", "cells"])
