"""The recipients of a guideline's revision reminders and of its new-version announcements."""

from __future__ import annotations

from datetime import date

from django.db.models import Model, QuerySet

from association.groups.models import GroupRole
from association.membership.representatives.models import Representative
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation, Partnership
from association.people.models import Person
from association.people.models.reference import GENERAL_PRACTICE_CODES
from association.people.recipients import Recipient
from care.entries.models.contacts import CENTRE_TYPE_CODE
from cms.core.dated import active_on_q
from cms.mail import opt_outs
from cms.site.pages.models import NetworkSettings
from knowledge.models import GuidelineDispatch, GuidelinePage

Audience = GuidelineDispatch.Audience


def reminder_recipients(page: GuidelinePage, on: date | None = None) -> dict[str, str]:
    """Return {e-mail address: name} for the page's owner and its working group's leads on a day.

    If there are none, the network's own address is used.
    """
    names_by_email = {}
    if page.owner and page.owner.works_in_back_office:
        names_by_email[page.owner.email.lower()] = page.owner.get_full_name()
    if page.group_id:
        leads = GroupRole.objects.filter(active_on_q(on), group=page.group_id, role=GroupRole.Role.LEAD)
        for role in leads.select_related("person").prefetch_related("person__emails"):
            if email := role.person.preferred_email:
                names_by_email.setdefault(email.lower(), role.person.formal_name)
    if not names_by_email:
        network = NetworkSettings.current()
        if network.email:
            names_by_email[network.email.lower()] = network.name
    return names_by_email


def dispatch_recipients(audience: str) -> dict[str, Recipient]:
    """Return the current recipients in an audience, keyed by lowercase e-mail address.

    General practitioners who opted out of e-mails are excluded.
    """
    if audience == Audience.MEMBERS:
        return _get_person_recipients(
            Person.objects.filter(pk__in=Representative.objects.authorised().values("person"))
        )
    if audience == Audience.PRIVATE_PRACTICE:
        practitioners = _get_person_recipients(
            Person.objects.filter(specialties__code__in=GENERAL_PRACTICE_CODES, departed_on=None)
        )
        opted_out = opt_outs.get_opted_out(
            {email: recipient.record for email, recipient in practitioners.items() if recipient.record}
        )
        return {email: recipient for email, recipient in practitioners.items() if email not in opted_out}
    organisation_ids: QuerySet[Model, int] = Partnership.objects.active().values_list(
        "organisation", flat=True
    )
    if audience == Audience.CENTRES:
        centres = Organisation.objects.filter(
            type__code__in=(CENTRE_TYPE_CODE, "reseau-territorial"), closed_on=None
        )
        organisation_ids = centres.values_list("pk", flat=True)
    return {
        recipient.address.lower(): recipient
        for recipient in get_organisation_recipients(organisation_ids).values()
    }


def _get_person_recipients(people: QuerySet[Person]) -> dict[str, Recipient]:
    by_email: dict[str, Recipient] = {}
    for person in people.prefetch_related("emails").order_by("pk"):
        if email := person.preferred_email:
            by_email.setdefault(email.lower(), Recipient(email, person.formal_name, person))
    return by_email
