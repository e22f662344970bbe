"""The base classes of the kinds of request that ask a person, or an organisation."""

from collections.abc import Iterable, Mapping, Sequence, Set
from typing import Any

from django.db.models import Q, QuerySet

from association.organisations.models import Organisation
from association.people.models import Person
from association.people.recipients import Recipient, find_organisation_recipients
from association.people.services.email_verification import get_all_verified_addresses
from cms.requests.kinds import Action, RequestKind
from cms.requests.models import Request


class MemberRequestKind[Row: Request](RequestKind[Row]):
    """A request to the `person` or the `organisation` of its row. An organisation has a usual recipient."""

    subject_fields: tuple[str, ...] = ("person", "organisation")
    name_lookups: tuple[str, ...] = ("person__search_text", "organisation__search_text")
    prefetched: tuple[str, ...] = ("person__emails",)

    def get_expected_filter(self) -> Q:
        if "person" in self.subject_fields:
            return Q(person__departed_on=None)
        return super().get_expected_filter()

    def get_usual_recipients(self, requests: Sequence[Row]) -> Mapping[int, Sequence[Recipient]]:
        """Return the recipients by key of request, whatever its `address`."""
        subjects = {request.pk: self.get_subject(request) for request in requests}
        organisation_ids = [subject.pk for subject in subjects.values() if isinstance(subject, Organisation)]
        usual = find_organisation_recipients(organisation_ids) if organisation_ids else {}
        recipients = {}
        for key, subject in subjects.items():
            if isinstance(subject, Person) and subject.preferred_email:
                recipients[key] = [Recipient(subject.preferred_email, subject.formal_name, subject)]
            elif isinstance(subject, Organisation) and subject.pk in usual:
                recipients[key] = [usual[subject.pk]]
        return recipients

    def get_recipients(self, requests: Sequence[Row]) -> Mapping[int, Sequence[Recipient]]:
        recipients = dict(self.get_usual_recipients(requests))
        for request in requests:
            if request.address:
                subject = self.get_subject(request)
                organisation = subject if isinstance(subject, Organisation) else None
                recipients[request.pk] = [Recipient(request.address, "", organisation)]
        return recipients

    def get_readers(self, request: Row) -> Iterable[Any]:
        """Yield the other address, then the usual recipients, who keep their link if they passed it on."""
        if request.address:
            yield request.address
        subject = self.get_subject(request)
        if isinstance(subject, Person):
            yield subject
        else:
            usual = self.get_usual_recipients([request]).get(request.pk, ())
            yield from (recipient.reader for recipient in usual)

    def filter_by_reader(self, requests: QuerySet[Row], reader: Any) -> QuerySet[Row]:
        is_person = isinstance(reader, Person)
        is_theirs = Q(pk__in=[]) if is_person else Q(address=reader)
        if is_person and "person" in self.subject_fields:
            is_theirs |= Q(person=reader)
        if "organisation" in self.subject_fields:
            is_theirs |= Q(organisation__in=self.get_organisations(reader))
        return requests.filter(is_theirs)

    def get_organisations(self, reader: Person | str) -> QuerySet[Organisation]:
        """Return the organisations whose requests may go to a person or an address."""
        if isinstance(reader, Person):
            return Organisation.objects.filter(representatives__person=reader)
        return Organisation.objects.filter(Q(contacts__email__iexact=reader) | Q(email__iexact=reader))


class PersonRequestKind[Row: Request](MemberRequestKind[Row]):
    """A request that only its `person` can answer, so it goes to no other address.

    Attributes:
        is_confidential: Whether Mon espace keeps its link from an account that could not read its e-mail.
    """

    subject_fields: tuple[str, ...] = ("person",)
    name_lookups: tuple[str, ...] = ("person__search_text",)
    actions: Set[Action] = frozenset(Action) - {Action.CHANGE_RECIPIENT}
    is_confidential = False

    def get_respondents(self, requests: Sequence[Row]) -> Mapping[int, Sequence[Recipient]]:
        if self.is_confidential:
            requests = [request for request in requests if _has_verified_address(self.get_subject(request))]
        return self.get_recipients(requests)


def _has_verified_address(person: Person) -> bool:
    """Return whether a person's account has itself verified the address at which they are written to."""
    account = person.user
    if account is None or account.address_given_at:
        return False
    return person.preferred_email in get_all_verified_addresses(account)


class OrganisationRequestKind[Row: Request](MemberRequestKind[Row]):
    """A request to an `organisation`. Its link and its reminders follow whoever speaks for it today."""

    subject_fields: tuple[str, ...] = ("organisation",)
    name_lookups: tuple[str, ...] = ("organisation__search_text",)
    prefetched: tuple[str, ...] = ()
