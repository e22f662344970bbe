"""The personal links of an invoice."""

from collections.abc import Iterator
from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from association.finance.card.models import MAX_READ_DELAY
from association.finance.models import Invoice
from association.finance.successors import get_successors
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.organisation_links import Role, get_contact_emails, get_record_keepers
from cms.links.tokens import PersonalLink, Recipient
from cms.security.keys import matches_any_signature

#: It covers the time to pay and a first reminder, which brings a new link.
MAX_AGE_WITHOUT_READER = timedelta(days=90)


class InvoiceLink(PersonalLink[Invoice]):
    """The link that shows one invoice and lets anybody pay it.

    Made for a representative or a contact of the customer or of its successor, it lasts as long as they are
    one. Without such a reader, it is for the person who is invoiced, or for the address that was given with
    the invoice. If there is neither, nobody can tell when its holder leaves, so it expires.
    """

    purpose = "finance.invoice"
    url_name = "invoice_page"
    ends_with_death = False
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[Invoice]:
        return Invoice.objects.with_balance()

    def get_recipient(self) -> Person | None:
        return self.target.person

    def get_allowed_recipients(self) -> Iterator[Recipient]:
        yield self.get_recipient()
        if organisation := self.target.organisation:
            yield from _get_readers(organisation)
            if successor := get_successors().get(organisation):
                yield from _get_readers(successor)

    def get_required_email(self) -> str:
        """End a link that names no reader once the invoice is sent to another address."""
        return super().get_required_email() if self.recipient else self.target.email

    def get_data(self) -> str | None:
        """Name the address given with a person's invoice, if it is none of theirs, to the same end."""
        email = self.target.email.lower()
        person = self.person
        if email and person and person.pk == self.target.person_id and email not in person.get_emails():
            return self._hash(email)[0]
        return None

    def is_valid(self) -> bool:
        if self.data and not matches_any_signature(self.data, self._hash(self.target.email)):
            return False
        if self.recipient or self.target.email or not self.target.organisation_id:
            return True
        return timezone.now() - self.issued_at <= MAX_AGE_WITHOUT_READER


def _get_readers(organisation: Organisation) -> Iterator[Recipient]:
    # Its desks and its own mailbox receive the invoices for lack of anybody else.
    yield from get_contact_emails(organisation, [Role.BILLING, ""])
    yield organisation.email
    yield from get_record_keepers(organisation)
    if organisation.parent:  # Its representatives see the invoices of its sites in Mon espace.
        terms = organisation.parent.representatives.authorised().select_related("person")
        yield from (term.person for term in terms)


class InvoiceReturnLink(InvoiceLink):
    """The link that HelloAsso sends the payer back to. It only shows and takes what is left to pay."""

    purpose = "finance.invoice_return"
    url_name = "invoice_return"
    max_age = MAX_READ_DELAY
