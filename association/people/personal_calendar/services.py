"""The two links of a person's calendar: who may ask for them, and their revocation."""

from datetime import UTC, datetime, timedelta
from typing import Self

from django.db import transaction
from django.db.models import Exists, Max, Q, QuerySet

from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Person, PersonEmail, User
from cms.core import audit, merged_records
from cms.links.models import Revocation
from cms.links.tokens import RevocableLink
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.services import queue_email

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class CalendarPageLink(RevocableLink[Person]):
    """The link to the page where a person subscribes, follows tumour boards and replaces the feed's URL."""

    purpose = "people.calendar"
    url_name = "personal_calendar"
    own_mail_kinds = ("people.calendar_link",)
    request_url_name = "personal_calendar_request"
    max_age: timedelta | None = timedelta(days=30)

    @classmethod
    def get_queryset(cls) -> QuerySet[Person]:
        return Person.objects.prefetch_related("emails")

    def get_recipient(self) -> Person:
        return self.target


class CalendarFeedLink(CalendarPageLink):
    """The read-only link that is given to a calendar application. It is revoked with the page's link."""

    purpose = "people.calendar_feed"
    url_name = "personal_calendar_feed"
    max_age = None

    def get_required_email(self) -> str:
        """Name only a doubtful address, so that the URL stays the same when the person prefers another."""
        email = self.target.preferred_contact
        if email and (email.is_unverified_third_party or self.target.has_unverified_identity):
            return email.address
        return ""

    def has_lost_mailbox(self, person: object) -> bool:
        """Leave it to revoke_calendar_links(), since `issued_at` is not when this link was given."""
        return False

    @classmethod
    def get_revocations(cls, target_id: int) -> QuerySet[Revocation]:
        return CalendarPageLink.get_revocations(target_id)

    @classmethod
    def get_current(cls, person: Person) -> Self:
        """Return the person's link, dated from the last revocation so that each visit shows the same URL."""
        revoked_at = cls.get_revocations(person.pk).aggregate(last=Max("revoked_at"))["last"]
        link = cls(person)
        link.issued_at = revoked_at or EPOCH
        return link


def can_offer_calendar(person: Person, email: str) -> bool:
    """Return whether an e-mail to this address may carry the link to the person's whole calendar.

    The address must be a reliable one of theirs, and be neither another person's nor an organisation's.
    People known only through an event for the general public are soon erased, so they get no offer.
    """
    other_owners = PersonEmail.objects.trusted().filter(address=email).exclude(person=person)
    is_contact = Q(contacts__email__iexact=email) & Q(contacts__role__in=OrganisationContact.Role.values)
    organisations = Organisation.objects.filter(Q(email__iexact=email) | is_contact)
    general_public = Person.objects.general_public().filter(pk=person.pk)
    own_emails = PersonEmail.objects.reliable().filter(person=person, address=email)
    return own_emails.filter(~Exists(other_owners), ~Exists(organisations), ~Exists(general_public)).exists()


@transaction.atomic
def send_calendar_link(*, address: str) -> None:
    """E-mail a typed address the link to its owner's calendar, if it is one person's own mailbox.

    Raises:
        BusinessRuleError: The mailbox is over its limit, whether or not it is known.
    """
    check_mailbox_limit(purpose=CalendarPageLink.purpose, address=address)
    person = Person.objects.with_email(address).first()
    if person is None or not can_offer_calendar(person, address):
        return
    queue_email(
        kind="people.calendar_link",
        to=address,
        template="association/people/personal_calendar/emails/link.html",
        context={"person": person, "link": CalendarPageLink(person, sent_to=address).url},
        recipient=person,
    )


@transaction.atomic
def revoke_calendar_links(*, person: Person, user: User | None = None) -> Person:
    """End the person's feed URL and the links to its page, including those of records merged into theirs."""
    person = Person.objects.locked(person)
    for pk in (person.pk, *merged_records.get_merged_pks(person)):
        CalendarPageLink.revoke(Person(pk=pk))
    audit.record(person, "people.revoke_calendar", user=user)
    return person
